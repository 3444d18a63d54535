"""The services that the projects offer. Each runs as one more process, and its data survives a restart."""
import asyncio
import json
from collections import defaultdict
from typing import Any

from . import disk
from .aliases import Body, Message
from .messages import node, reply
from .process import Refusal, sleep

JOURNAL = "journal"
KEY_DOES_NOT_EXIST, PRECONDITION_FAILED = 20, 22
MAP_MS, REDUCE_MS = 250, 100

values: dict[str, Any] = {}
store_lock = asyncio.Lock()
runner_locks: dict[str, asyncio.Lock] = defaultdict(asyncio.Lock)


def recover() -> None:
    disk.append(JOURNAL, "")
    disk.truncate(JOURNAL, disk.read_bytes(JOURNAL).rfind(b"\n") + 1)
    values.update(json.loads(line) for line in disk.read_lines(JOURNAL))


async def save(key: str, value: object) -> None:
    disk.append(JOURNAL, json.dumps([key, value]) + "\n")
    await disk.sync(JOURNAL)
    values[key] = value


async def execute(request: Body) -> Body:
    kind, key = request["type"], json.dumps(request.get("key"), sort_keys=True)
    if kind == "ts":
        await save(key, values.get(key, 0) + 1)
        return {"type": "ts_ok", "ts": values[key]}
    may_create = kind == "write" or (kind == "cas" and request.get("create_if_not_exists"))
    if key not in values and not may_create:
        return {"type": "error", "code": KEY_DOES_NOT_EXIST, "text": "key does not exist"}
    if kind == "read":
        return {"type": "read_ok", "value": values[key]}
    if kind == "cas" and key in values and values[key] != request.get("from"):
        return {"type": "error", "code": PRECONDITION_FAILED, "text": "precondition failed"}
    await save(key, request["value" if kind == "write" else "to"])
    return {"type": f"{kind}_ok"}


async def store(msg: Message) -> None:
    """One request at a time is linearizable, which also keeps the weaker promises of seq-kv and lww-kv."""
    async with store_lock:
        reply(msg, await execute(msg["body"]))


async def count_words(msg: Message) -> None:
    request = msg["body"]
    async with runner_locks[msg["src"]]:
        if request["type"] == "map":
            await sleep(MAP_MS)
            reply(msg, {"type": "map_ok", "pairs": [[word, 1] for word in request["split"].split()]})
        else:
            await sleep(REDUCE_MS)
            reply(msg, {"type": "reduce_ok", "value": sum(request["values"])})


SERVICES = {
    **{name: (store, ["read", "write", "cas"]) for name in ["lin-kv", "seq-kv", "lww-kv"]},
    "lin-tso": (store, ["ts"]),
    "runner": (count_words, ["map", "reduce"]),
}


def load(name: str) -> None:
    if name not in SERVICES:
        raise Refusal(f"There is no service {name}. The services are {', '.join(SERVICES)}.")
    recover()
    handler, kinds = SERVICES[name]
    for kind in kinds:
        node.on(kind)(handler)
