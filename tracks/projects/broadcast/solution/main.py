"""Broadcast through a hub, in batches.

The nodes form a star. Every node sends its new values to the hub, and the hub sends them on to all other nodes. So a
value travels at most two hops, however large the cluster is.

A node doesn't send a value at once. It collects values in an outbox for 80 ms, and then sends them as one batch.
On links of 100 ms, a value therefore arrives within 2 * (80 + 100) = 360 ms. The hub sends each node at most 12.5 batches
per second, however high the load is.

If a batch isn't acknowledged, its values go back into the outbox. A value may arrive twice that way, which a set ignores.

The price of the star: while the hub is cut off, the other nodes respond to clients but don't get each other's values.
"""

from sim import after, node, reply, rpc

BATCH_MS = 80
# A batch and its acknowledgement take 200 ms on the slowest links.
TIMEOUT_MS = 500

values: set[int] = set()
outboxes: dict[str, set[int]] = {}


def neighbours() -> list[str]:
    hub = node.ids[0]
    return node.peers if node.id == hub else [hub]


def learn(received: list[int], sender: str) -> None:
    """Stores the values that are new, and queues them for every neighbour except their sender."""
    new = set(received) - values
    if not new:
        return
    values.update(new)
    for neighbour in neighbours():
        if neighbour != sender:
            queue(neighbour, new)


def queue(neighbour: str, batch: set[int]) -> None:
    if neighbour not in outboxes:
        outboxes[neighbour] = set()
        after(BATCH_MS, lambda: send_batch(neighbour))
    outboxes[neighbour].update(batch)


async def send_batch(neighbour: str) -> None:
    batch = outboxes.pop(neighbour)
    try:
        await rpc(neighbour, {"type": "gossip", "values": list(batch)}, timeout=TIMEOUT_MS)
    except TimeoutError:
        queue(neighbour, batch)


@node.on("topology")
def topology(msg: dict) -> None:
    # The suggested grid is too slow: opposite corners are 8 hops apart.
    reply(msg, {"type": "topology_ok"})


@node.on("broadcast")
def broadcast(msg: dict) -> None:
    learn([msg["body"]["message"]], msg["src"])
    reply(msg, {"type": "broadcast_ok"})


@node.on("gossip")
def gossip(msg: dict) -> None:
    learn(msg["body"]["values"], msg["src"])
    reply(msg, {"type": "gossip_ok"})


@node.on("read")
def read(msg: dict) -> None:
    reply(msg, {"type": "read_ok", "messages": list(values)})
