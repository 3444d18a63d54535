"""Quorums: a write waits for W nodes, a read for R.

Try `size = 1` in read(), whatever the client asks for.
What does a node that is cut off return now?
"""

import json
import random

from sim import after, clock, disk, mailbox
from sim import node, reply, send

TIMEOUT_MS = 200
MAJORITY = len(node.ids) // 2 + 1

entry: dict = {"time": 0, "writer": "", "value": None}
pending: dict[int, dict] = {}  # requests by msg_id


def version(of: dict) -> tuple[int, str]:
    return of["time"], of["writer"]


# ---- The coordinator ----


@node.on("write")
async def write(msg: dict) -> None:
    size = msg["body"].get("w", MAJORITY)
    new = {
        "time": max(clock(), entry["time"] + 1),
        "writer": node.id,
        "value": msg["body"]["value"],
    }
    await keep_newest(new)
    body = {"type": "store", "entry": new}
    if await collect("W", size, body) is None:
        fail(msg, 0)  # unknown: some nodes have the value
    else:
        reply(msg, {"type": "write_ok"})


@node.on("read")
async def read(msg: dict) -> None:
    size = msg["body"].get("r", MAJORITY)
    found = {}
    if size > 1:
        found = await collect("R", size, {"type": "load"})
    if found is None:
        fail(msg, 11)  # temporarily unavailable
        return
    for body in found.values():
        await keep_newest(body["entry"])
    for peer, body in found.items():  # read repair
        if version(body["entry"]) < version(entry):
            send(peer, {"type": "store", "entry": entry})
    reply(msg, {"type": "read_ok", "value": entry["value"]})


async def collect(
    name: str, size: int, body: dict
) -> dict[str, dict] | None:
    """Returns the peers' responses, or None on timeout."""
    msg_id = random.randint(1, 10**15)
    inbox, found = mailbox(), {}
    pending[msg_id] = {
        "quorum": f"{name} = {size}",
        "inbox": inbox,
        "found": found,
    }
    for peer in node.peers:
        send(peer, {**body, "msg_id": msg_id})
    after(TIMEOUT_MS, lambda: inbox.put(None))
    try:
        while 1 + len(found) < size:  # this node counts too
            msg = await inbox.take()
            if msg is None:
                return None
            found[msg["src"]] = msg["body"]
        return found
    finally:
        pending.pop(msg_id)


@node.on("store_ok")
@node.on("load_ok")
def on_response(msg: dict) -> None:
    request = pending.get(msg["body"].get("in_reply_to"))
    if request:
        request["inbox"].put(msg)


def fail(msg: dict, code: int) -> None:
    text = "too few replicas responded"
    reply(msg, dict(type="error", code=code, text=text))


# ---- The replica ----


@node.on("store")
async def store(msg: dict) -> None:
    await keep_newest(msg["body"]["entry"])
    if "msg_id" in msg["body"]:
        reply(msg, {"type": "store_ok"})


@node.on("load")
def load(msg: dict) -> None:
    reply(msg, {"type": "load_ok", "entry": entry})


async def keep_newest(other: dict) -> None:
    global entry
    if version(other) > version(entry):
        disk.append("entries", json.dumps(other) + "\n")
        await disk.sync("entries")
        entry = max(entry, other, key=version)


@node.start
def recover() -> None:
    global entry
    for line in disk.read_lines("entries"):
        entry = max(entry, json.loads(line), key=version)


@node.view
def view() -> dict:
    last = list(pending.values())[-1] if pending else {}
    return {
        "value": entry["value"],
        "quorum": last.get("quorum"),
        "role": "coordinator" if last else "replica",
        "votes": [node.id, *last["found"]] if last else [],
    }
