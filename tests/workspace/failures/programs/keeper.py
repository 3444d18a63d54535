"""Keeps values in a journal. n1 confirms a value once n2 has a copy."""
import asyncio
from enum import Enum

from sim import disk, node, reply, rpc


class State(Enum):
    IDLE = 1
    USED = 2


kept: list[int] = []
state, has_stored = State.IDLE, asyncio.Event()


@node.start
def load() -> None:
    text = disk.read("kept") if disk.exists("kept") else ""
    for line in text.split("\n")[:-1]:
        if len(line) == 97 and line[:6].isdigit():
            kept.append(int(line[:6]))
    if text:
        disk.truncate("kept", text.rfind("\n") + 1)


async def store(value: int) -> None:
    global state
    state = State.USED
    has_stored.set()
    kept.append(value)
    disk.append("kept", f"{value} {'.' * 90}\n")
    await disk.sync("kept")


@node.on("add")
async def add(msg: dict) -> None:
    value = msg["body"]["value"]
    await store(value)
    for peer in node.peers:
        try:
            await rpc(peer, {"type": "copy", "items": kept}, timeout=200)
        except TimeoutError:
            return reply(msg, {"type": "error", "code": 0})
    reply(msg, {"type": "add_ok"})


@node.on("copy")
def copy(msg: dict) -> None:
    kept.extend([item for item in msg["body"]["items"] if item not in kept])
    reply(msg, {"type": "copy_ok"})


@node.on("read")
def read(msg: dict) -> None:
    reply(msg, {"type": "read_ok", "values": kept})
