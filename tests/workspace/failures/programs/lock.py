"""A combination lock on n1. It opens in one of the 362,880 orders of its nine inputs."""
from sim import node, send

COMBINATION = [5, 2, 8, 0, 7, 3, 1, 6, 4]
matched = 0


@node.start
def start():
    for digit in {"n2": [1, 2, 3, 4], "n3": [5, 6, 7, 8]}.get(node.id, []):
        send("n1", {"type": "digit", "digit": digit})


@node.on("digit")
def on_digit(msg):
    global matched
    matched = matched + 1 if msg["body"]["digit"] == COMBINATION[matched] else 0


@node.view
def view():
    return matched
