@node.on("broadcast")
def broadcast(msg):
    """Handle a new value from a client:
    {"type": "broadcast", "message": 17}.

    Add the value to `values`, and send it to every neighbour as
    {"type": "gossip", "message": 17}.
    """
    values.append(msg["body"]["message"])
    reply(msg, {"type": "broadcast_ok"})


@node.on("gossip")
def gossip(msg):
    """Handle a value from a neighbour:
    {"type": "gossip", "message": 17}. Don't reply.

    If this node doesn't know the value yet, add it to `values`, and
    send it to every neighbour except msg["src"].
    """
