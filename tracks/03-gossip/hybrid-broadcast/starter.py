def learn(key, value, sender):
    """Store a new message, and tell every neighbour except the sender.

    Send {"type": "gossip", "id": key, "message": value} to the
    neighbours in `eager`.
    Send only {"type": "have", "id": key} to the others.
    """
    values[key] = value
    for neighbour in node.neighbours:
        if neighbour != sender:
            send(neighbour, {"type": "gossip", "id": key, "message": value})


@node.on("gossip")
def gossip(msg):
    """A neighbour sends a message:
    {"type": "gossip", "id": "n3-4711", "message": 17}.

    If it is new, make the link eager, and call `learn`.
    If it is a duplicate, make the link lazy, and send {"type": "prune"}
    to the neighbour.
    """
    key = msg["body"]["id"]
    if key not in values:
        learn(key, msg["body"]["message"], msg["src"])


@node.on("prune")
def prune(msg):
    """The neighbour got a duplicate from this node. Make the link lazy."""


@node.on("graft")
def graft(msg):
    """The neighbour lacks a message: {"type": "graft", "id": "n3-4711"}.

    Make the link eager, and send the message as `gossip`, if this node
    has it.
    """
