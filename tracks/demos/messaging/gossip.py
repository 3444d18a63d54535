"""Push gossip: tell random peers, round after round.

Try ROUNDS = 2. Does a rumor still reach every node?
"""

import random

from sim import node, now, reply, send, sleep

ROUND_MS = 20
ROUNDS = 8

fanout: int = 1  # peers to tell per round
rumor: int = 0  # a higher rumor replaces a lower one
source: str | None = None
is_spreading: bool = False
copies: int = 0  # how often this node has heard the rumor


def tell_peers() -> None:
    count = min(fanout, len(node.peers))
    for peer in random.sample(node.peers, count):
        send(peer, {"type": "gossip", "rumor": rumor})


@node.on("gossip")
async def learn(msg: dict) -> None:
    global rumor, source, is_spreading, copies
    heard = msg["body"]["rumor"]
    if heard == rumor:
        copies += 1
    if heard <= rumor:
        return
    rumor, source, is_spreading = heard, msg["src"], True
    copies = 1
    for _ in range(ROUNDS):
        await sleep(ROUND_MS - now() % ROUND_MS)
        if rumor != heard:
            return  # a newer rumor has arrived
        tell_peers()
    is_spreading = False


@node.on("spread")
async def spread(msg: dict) -> None:
    reply(msg, {"type": "spread_ok"})
    await learn(msg)


@node.on("set")
def set_fanout(msg: dict) -> None:
    global fanout
    fanout = msg["body"]["fanout"]
    reply(msg, {"type": "set_ok"})


@node.on("read")
def read(msg: dict) -> None:
    reply(msg, {"type": "read_ok", "value": rumor})


def picture() -> dict:
    return {
        "kind": "chart",
        "title": "How often each node has heard the rumor",
        "bars": {node.id: copies},
        "changes": False,
    }


@node.view
def view() -> dict:
    label = "spreads the rumor" if is_spreading else None
    return {
        "rumor": rumor,
        "fanout": fanout,
        "source": source,
        "highlight": label,
        "picture": picture(),
    }
