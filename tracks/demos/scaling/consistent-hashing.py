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
before: dict[str, str] = {}  # owners before the last resize
servers_before = 0
located: str | None = None  # the key of the last locate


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
    global located
    located = msg["body"]["keys"][0]
    owners = [owner(key) for key in msg["body"]["keys"]]
    reply(msg, {"type": "locate_ok", "owners": owners})


# ---- Moving keys ----


@node.on("members")
async def on_members(msg: dict) -> None:
    await adopt(msg["body"])
    reply(msg, {"type": "members_ok"})


async def adopt(theirs: dict) -> None:
    global layout, before, servers_before, located
    if theirs["version"] > layout["version"]:
        before, servers_before, located = {}, len(members()), None
        if theirs["placement"] == layout["placement"]:
            if sorted(theirs["nodes"]) != members():
                before = {key: owner(key) for key in KEYS}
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


def note() -> str:
    if located:
        return (
            f"{located} has the hash {point(located)},"
            f" so it belongs to {owner(located)}."
        )
    if before:
        moved = len([k for k in KEYS if before[k] != owner(k)])
        return (
            f"Going from {servers_before} to {len(members())}"
            f" servers moves {moved} of {len(KEYS)} keys."
        )
    if layout["placement"] == "ring":
        return "Each key belongs to the next server clockwise."
    return "Each key belongs to the server that its remainder picks."


def draw_key(key: str) -> dict:
    has_moved = key in before and key in new_keys
    tone = "marked" if has_moved else None
    item = {"label": key, "id": key, "tone": tone}
    if layout["placement"] == "ring":
        return {**item, "at": point(key), "color": node.id}
    return {**item, "note": f"from {before[key]}"} if has_moved else item


def picture() -> dict:
    items = [draw_key(key) for key in sorted(keys)]
    if layout["placement"] != "ring":
        return {
            "kind": "cells",
            "title": "Keys placed by hash modulo the number of servers",
            "rows": {node.id: items},
            "notes": {} if node.id in members() else {node.id: "not in use"},
            "note": note(),
        }
    me = {"label": node.id, "at": point(node.id), "color": node.id}
    me["note"] = f"at {point(node.id)}" if keys else "no keys"
    return {
        "kind": "ring",
        "title": "Keys and servers on a hash ring",
        "size": RING_SIZE,
        "nodes": [me] if node.id in members() else [],
        "keys": items,
        "arrows": [[k, owner(k)] for k in KEYS if k == located],
        "note": note(),
    }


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
        "picture": picture(),
    }
