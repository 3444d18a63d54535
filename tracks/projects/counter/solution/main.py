"""A counter in which every node owns one share of the total.

A node's share is the sum of the adds that it got from clients, with a version that counts those adds. Only the owner changes
a share, so of two copies, the one with the higher version is newer. The total is the sum of all shares.

Every second, each node sends its own share to all others. There are no acknowledgements: the next message replaces
a lost one, and the version exposes a late or repeated one. A message stays small, however many nodes and adds there are.

A node writes each add to its journal, and syncs it before anybody learns of the add. So a crash never takes back a version
that another node has seen. The other nodes' shares need no disk, because they arrive again within a second.
"""

from sim import disk, every, node, reply, send

GOSSIP_MS = 1000

# For each node: the version of its share, and the sum of its adds.
shares: dict[str, tuple[int, int]] = {}


def count(delta: int) -> None:
    version, amount = shares[node.id]
    shares[node.id] = (version + 1, amount + delta)


@node.start
def recover() -> None:
    shares[node.id] = (0, 0)
    for line in disk.read_lines("journal"):
        count(int(line))
    every(GOSSIP_MS, gossip)


@node.on("add")
async def add(msg: dict) -> None:
    delta = msg["body"]["delta"]
    disk.append("journal", f"{delta}\n")
    await disk.sync("journal")
    count(delta)
    reply(msg, {"type": "add_ok"})


@node.on("read")
def read(msg: dict) -> None:
    reply(msg, {"type": "read_ok", "value": sum(amount for _, amount in shares.values())})


def gossip() -> None:
    for peer in node.peers:
        send(peer, {"type": "share", "share": shares[node.id]})


@node.on("share")
def merge(msg: dict) -> None:
    version, amount = msg["body"]["share"]
    known_version, _ = shares.get(msg["src"], (0, 0))
    if version > known_version:
        shares[msg["src"]] = (version, amount)
