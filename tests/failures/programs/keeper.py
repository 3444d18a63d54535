"""Keeps values on the disk, and gives the other nodes a copy."""
import json
from sim import disk, node, reply, send

kept: list[int] = []


@node.start
def load() -> None:
    if "kept" in disk.list():
        kept.extend(json.loads(disk.read("kept") or "[]"))


@node.on("add")
async def add(msg: dict) -> None:
    value = msg["body"]["value"]
    kept.append(value)
    for peer in node.peers:
        send(peer, {"type": "copy", "item": value})
    disk.write("kept", json.dumps(kept))
    await disk.sync("kept")
    reply(msg, {"type": "add_ok"})


@node.on("copy")
def copy(msg: dict) -> None:
    kept.append(msg["body"]["item"])


@node.on("read")
def read(msg: dict) -> None:
    reply(msg, {"type": "read_ok", "values": kept})
