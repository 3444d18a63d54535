# A node that takes no part in the election. It only sends n1 the messages that the scenario hands to it.
import json

from sim import node, send


@node.raw
def on_line(line: str) -> None:
    body = json.loads(line)["body"]
    if body["type"] == "relay":
        send("n1", body["message"])
