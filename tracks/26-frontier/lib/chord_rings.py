# A reference model of a Chord ring, and lookups that are compared with it.
import hashlib
from functools import cache
from typing import Any

from lib.requests import text
from sim import check, client, cluster, gather, uniform

RING_SIZE = 65536


@cache
def position(name: str) -> int:
    """The position of a node or key on the ring."""
    return int(hashlib.sha256(name.encode()).hexdigest()[:4], 16)


def distance(start: int, end: int) -> int:
    """How far `end` lies clockwise from `start`."""
    return (end - start) % RING_SIZE


def clockwise(target: int, nodes: list[str]) -> list[str]:
    """The nodes in the order of the ring, from the first one at or after this position."""
    return sorted(nodes, key=lambda name: (position(name) - target) % RING_SIZE)


def at(name: Any) -> str:
    """A node with its position: "n2 (at 1,152)"."""
    return f"{name} (at {position(name):,})" if isinstance(name, str) else f"{name}"


def tables(nodes: list[str], length: int) -> dict:
    """The right successors and fingers of each node."""
    ring, found = clockwise(0, nodes), {}
    for index, name in enumerate(ring):
        ahead, fingers, step = ring[index + 1:] + ring[: index + 1], [], 0
        for bit in range(16):
            while ahead[step] != name and distance(position(name), position(ahead[step])) < 2**bit:
                step += 1
            fingers.append(ahead[step])
        found[name] = {"successors": ahead[:length], "fingers": fingers}
    return found


def start_nodes(count: int) -> Any:
    """Starts nodes that know no other node. Returns their names and a client."""
    return cluster(nodes=count, latency=uniform(5, 20), without=["node.ids", "node.peers", "node.neighbours"]), client()


async def configure(caller: Any, by_node: dict) -> None:
    """Gives each node its successors and fingers."""
    await gather(*[caller.call(name, {"type": "configure", **table}) for name, table in by_node.items()])


def describe_lookup(op: Any) -> str:
    return f"The lookup for position {op.request['target']:,}, sent to {at(op.node)} at {op.sent_at:,.0f} ms,"


def wrong_hop(path: list, target: int, live: list[str]) -> str:
    """A sentence about the first hop that breaks a rule of the lookup, or no text."""
    for sender, receiver in zip(path, path[1:]):
        if sender in live and receiver in live:
            here, there = position(sender), position(receiver)
            successor = clockwise(here + 1, live)[0]
            if successor == clockwise(target, live)[0]:
                return f". {sender} didn't finish it, although {target} lies after its position {here}, up to its successor's position {position(successor)}"
            if not 0 < distance(here, there) < (distance(here, target) or RING_SIZE):
                return f". {sender} forwarded it to {receiver}, although {there} doesn't lie between its own position {here} and {target}"
    return ""


async def look_up(check_name: str, caller: Any, origin: str, target: int, live: list[str]) -> Any:
    """Sends a lookup, and checks its owner. Returns the operation if the owner is right."""
    op = await caller.call(origin, {"type": "lookup", "target": target}, timeout=3000)
    owner, body = clockwise(target, live)[0], op.body or {}
    if body.get("owner") == owner:
        check(check_name, True)
        return op
    outcome = f"got {text(op.body)}"
    if body.get("owner"):
        outcome = f"returned {at(body['owner'])}"
    elif isinstance(body.get("path"), list):
        last = ", ".join([str(name) for name in body["path"][-4:]])
        outcome = f"found no owner in {len(body['path']) - 1} hops. Its path ended with {last}"
        outcome += wrong_hop(body["path"], target, live)
    place = " exactly at that position" if position(owner) == target else ""
    place += ", the first node after position 0" if owner == clockwise(0, live)[0] else ""
    check(check_name, False, f"{describe_lookup(op)} {outcome}. Expected: {at(owner)}{place}.", witness=op)
    return None
