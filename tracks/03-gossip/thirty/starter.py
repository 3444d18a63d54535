def depth(servers, fanout):
    """Return the number of links from the root to the last row of a
    tree with so many servers.

    Each server has up to `fanout` children, and the rows are filled
    from the top. depth(7, 2) is 2.
    """
    return 0


def lowest_fanout(servers, max_links):
    """Return the lowest fan-out, from 2 on, with which 2 * depth is at
    most `max_links`.
    """
    return 2


# children per node: the shop may grow to 20 servers, and allows 4 links
FANOUT = lowest_fanout(20, 4)
# how long a node waits for an acknowledgement before it sends a value
# again
TIMEOUT_MS = 100


@node.on("plan")
def plan(msg):
    """A client asks about another cluster. Leave this handler as it is."""
    servers, max_links = msg["body"]["servers"], msg["body"]["max_links"]
    reply(msg, {
        "type": "plan_ok",
        "depth": depth(servers, 2),
        "fanout": lowest_fanout(servers, max_links),
    })
