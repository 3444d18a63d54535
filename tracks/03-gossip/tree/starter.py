def links(me, ids):
    """Return the names of the parent and the children of node `me` in a
    spanning tree of all nodes.

    `ids` contains the names of all nodes, with `me`, in a different
    order on each node. Every node calls this function for itself, and
    all results must form the same tree. Use a fan-out of 4 (or 5).
    """
    # every node is linked to all others
    return [name for name in ids if name != me]
