@node.start
def start():
    """Make `tick` run every ROUND_MS.

    All servers can start at the same time, so begin after a random
    delay.
    """
    every(ROUND_MS, tick)


def tick():
    """Send all values of this node to one random peer:
    {"type": "offer", "messages": [3, 7]}.
    """


@node.on("offer")
def offer(msg):
    """Handle the values of a peer: {"type": "offer", "messages": [3, 7]}.

    Store them, and reply with the values that the peer doesn't have:
    {"type": "rest", "messages": [5]}. The list can be empty.
    """


@node.on("rest")
def rest(msg):
    """Handle the response to an offer:
    {"type": "rest", "messages": [5]}. Store the values, and don't
    reply.
    """
