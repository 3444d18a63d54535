"""The services that the projects offer. Each runs as one more process, and its data survives a restart."""
import asyncio
import json
from collections import defaultdict
from typing import Any

from . import disk
from .aliases import Body, Message
from .encoding import ErrorCode
from .messages import error_body, node, reply
from .process import Refusal, sleep

JOURNAL = "journal"
MAP_MS, REDUCE_MS = 250, 100
FIELDS = {"read": ["key"], "write": ["key", "value"], "cas": ["key", "from", "to"], "ts": [], "map": ["split"], "reduce": ["values"]}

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


def canonical(value: object) -> str:
    """Unlike `==` on the values, these texts tell `true` from 1 and 1.0."""
    return json.dumps(value, sort_keys=True)


async def execute(request: Body) -> Body:
    kind, key = request["type"], canonical(request.get("key"))
    if kind == "ts":
        await save(key, values.get(key, 0) + 1)
        return {"type": "ts_ok", "ts": values[key]}
    may_create = kind == "write" or (kind == "cas" and request.get("create_if_not_exists"))
    if key not in values and not may_create:
        return error_body(ErrorCode.KEY_DOES_NOT_EXIST, "key does not exist")
    if kind == "read":
        return {"type": "read_ok", "value": values[key]}
    if kind == "cas" and key in values and canonical(values[key]) != canonical(request["from"]):
        return error_body(ErrorCode.PRECONDITION_FAILED, "precondition failed")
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


async def serve(msg: Message) -> None:
    handler, _ = SERVICES[node.id]
    kind = msg["body"]["type"]
    if missing := [field for field in FIELDS[kind] if field not in msg["body"]]:
        return reply(msg, error_body(ErrorCode.MALFORMED_REQUEST, f'a {kind} needs a "{missing[0]}"'))
    await handler(msg)


def load(name: str) -> None:
    if name not in SERVICES:
        raise Refusal(f"There is no service {name}. The services are {', '.join(SERVICES)}.")
    recover()
    _, kinds = SERVICES[name]
    for kind in kinds:
        node.on(kind)(serve)
