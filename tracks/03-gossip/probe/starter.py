turns = []  # names that are still to come in this pass


def next_target():
    """Return the node to ping in this turn.

    Return each of `node.peers` once, in random order. Then start again
    with a new order.
    """
    return node.peers[0]


async def probe():
    """Ping one node, and update `suspects`. This runs once a second.

    If there is no ping_ok within 200 ms, send
    {"type": "ping_req", "target": ...} to 3 random other nodes, and
    wait for the rest of the turn (`TURN - DIRECT` ms). The target is a
    suspect if nobody gets a response from it.
    """
    target = next_target()
    try:
        await rpc(target, {"type": "ping"}, timeout=DIRECT)
    except TimeoutError:
        pass


@node.on("ping_req")
async def ping_for(msg):
    """Ping `msg["body"]["target"]` for another node.

    If it responds within 800 ms, reply
    {"type": "ping_req_ok", "target": ...}. Otherwise don't reply.
    """
