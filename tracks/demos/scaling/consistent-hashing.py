"""Consistent hashing: which server owns a key?

Try another SALT on all nodes. How many keys move now,
and how even are the shares of the servers?
"""

import hashlib
import json

from sim import after, disk, node, reply, send, sleep

KEYS = "ABCDEFGHIJKLMNO"
RING_SIZE = 100
SALT = 3670621  # puts n1 to n5 on the ring in this order
RETRY_MS = 100

layout: dict = {
    "version": 0,
    "nodes": node.ids[:-1] or node.ids,
    "placement": "modulo",
}
keys: set[str] = set()
new_keys: set[str] = set()  # arrived with this layout


def point(text: str) -> int:
    digest = hashlib.sha256(f"{SALT}:{text}".encode())
    return int(digest.hexdigest()[:4], 16) % RING_SIZE


def members() -> list[str]:
    return [n for n in node.ids if n in layout["nodes"]]


def successor(start: int) -> str:
    """Returns the first server at or after a point."""
    ring = sorted((point(n), n) for n in members())
    for position, name in ring:
        if position >= start:
            return name
    return ring[0][1]  # the ring wraps around


def owner(key: str) -> str:
    if layout["placement"] == "ring":
        return successor(point(key))
    return members()[point(key) % len(members())]


@node.on("locate")
def locate(msg: dict) -> None:
    owners = [owner(key) for key in msg["body"]["keys"]]
    reply(msg, {"type": "locate_ok", "owners": owners})


# ---- Moving keys ----


@node.on("members")
async def on_members(msg: dict) -> None:
    await adopt(msg["body"])
    reply(msg, {"type": "members_ok"})


async def adopt(theirs: dict) -> None:
    global layout
    if theirs["version"] > layout["version"]:
        layout = {name: theirs[name] for name in layout}
        new_keys.clear()
        await save()
        after(0, move_keys)


async def move_keys() -> None:
    version = layout["version"]
    while version == layout["version"]:
        leaving = [k for k in keys if owner(k) != node.id]
        if not leaving:
            return
        for key in sorted(leaving):
            tell(owner(key), "move", key)
        await sleep(RETRY_MS)


@node.on("move")
async def on_move(msg: dict) -> None:
    key, theirs = msg["body"]["key"], msg["body"]["layout"]
    await adopt(theirs)
    if theirs["version"] < layout["version"]:
        tell(msg["src"], "sync_ok")
        return
    keys.add(key)
    new_keys.add(key)
    await save()
    send(msg["src"], {**msg["body"], "type": "move_ok"})


@node.on("move_ok")
async def on_move_ok(msg: dict) -> None:
    # With a newer layout, the key may belong here again.
    version = msg["body"]["layout"]["version"]
    if version == layout["version"]:
        keys.discard(msg["body"]["key"])
        await save()


@node.on("sync")
@node.on("sync_ok")
async def on_sync(msg: dict) -> None:
    await adopt(msg["body"]["layout"])
    if msg["body"]["type"] == "sync":
        tell(msg["src"], "sync_ok")


def tell(to: str, kind: str, key: str | None = None) -> None:
    send(to, {"type": kind, "key": key, "layout": layout})


# ---- The disk and the view ----


async def save() -> None:
    disk.write("state", json.dumps([layout, sorted(keys)]))
    await disk.sync("state")


@node.start
async def recover() -> None:
    global layout, keys
    keys = {key for key in KEYS if owner(key) == node.id}
    if not disk.exists("state"):  # the first start
        disk.write("state", "")
        return
    for text in disk.read_lines("state"):
        layout, stored = json.loads(text)
        keys = set(stored)
    for peer in node.peers:
        tell(peer, "sync")
    await move_keys()


@node.view
def view() -> dict:
    is_member = node.id in members()
    own_point, neighbours = None, []
    if is_member and layout["placement"] == "ring":
        own_point = point(node.id)
        neighbours = [successor(own_point + 1)]
    return {
        "point": own_point,
        "keys": "".join(sorted(keys)),
        "new": "".join(sorted(new_keys)),
        "role": None if is_member else "spare",
        "highlight": "got new keys" if new_keys else None,
        "neighbours": neighbours,
        "layout": layout,
    }
