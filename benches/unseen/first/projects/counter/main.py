import json
from typing import Any

from sim import disk, every, node, reply, send

Json = dict[str, Any]

GOSSIP_MS = 800

# A share is the number and the sum of one node's adds. Only synced shares enter this dict.
shares: dict[str, tuple[int, int]] = {}
written = (0, 0)


def learn(name: str, share: tuple[int, int]) -> None:
    if share[0] > shares.get(name, (0, 0))[0]:
        shares[name] = share


@node.on("add")
async def on_add(msg: Json) -> None:
    global written
    share = (written[0] + 1, written[1] + msg["body"]["delta"])
    written = share
    disk.append("journal", json.dumps(share) + "\n")
    await disk.sync("journal")
    learn(node.id, share)
    reply(msg, {"type": "add_ok"})


@node.on("read")
def on_read(msg: Json) -> None:
    reply(msg, {"type": "read_ok", "value": sum(share[1] for share in shares.values())})


@node.on("share")
def on_share(msg: Json) -> None:
    learn(msg["src"], tuple(msg["body"]["share"]))


def gossip() -> None:
    if node.id in shares:
        for peer in node.peers:
            send(peer, {"type": "share", "share": list(shares[node.id])})


@node.start
def start() -> None:
    global written
    lines = disk.read_lines("journal")
    if lines:
        written = tuple(json.loads(lines[-1]))
        learn(node.id, written)
    gossip()
    every(GOSSIP_MS, gossip)
