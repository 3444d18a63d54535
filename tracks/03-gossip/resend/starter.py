def bring(neighbour, value):
    """Send the value to the neighbour, and again every 500 ms while
    (neighbour, value) is in `unconfirmed`.

    Return at once: `after(500, function)` calls a function later.
    """
    send(neighbour, {"type": "gossip", "message": value})


@node.on("gossip")
def gossip(msg):
    """Handle a value from a neighbour:
    {"type": "gossip", "message": 17}. It may arrive more than once.

    Acknowledge every copy with {"type": "gossip_ok", "message": 17}.
    """
    learn(msg["body"]["message"], msg["src"])


@node.on("gossip_ok")
def confirmed(msg):
    """Handle an acknowledgement: msg["src"] has received the value
    msg["body"]["message"].
    """
