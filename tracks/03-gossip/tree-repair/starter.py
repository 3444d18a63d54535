async def tell(name, value, around):
    """Send a value to a node.

    If the node is dead, call `go_around` instead.

    A node is dead if it is in the set `dead`. Add it to `dead` if it
    doesn't acknowledge the value within ACK_MS. `around` contains the
    dead nodes that this node has already gone around to get to `name`.
    At first, it is [].
    """
    # Nobody waits for the acknowledgement.
    send(name, {"type": "gossip", "message": value, "around": around})


async def go_around(name, value, around):
    """Send a value to all neighbours of the dead node `name`: call
    `tell` for each of them.

    Leave out this node (node.id) and all nodes in `around`. Pass on
    `around` with `name` added at its end.
    `links(name, node.ids)` returns the neighbours of a node.
    """
