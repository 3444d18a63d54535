"""A key's record is an observed-remove set: live values by random version, and tombstones of replaced versions."""

import asyncio
import json
from collections.abc import Callable
from typing import Any

from sim import crypto, disk, every, mailbox, node, now, reply, send, sleep

Json = dict[str, Any]

COPIES = 3
ROUND_MS = 60
PUT_ROUNDS = 12
REPAIR_MS = 500
DROP_DELAY_MS = 300
EMPTY: Json = {"live": {}, "dead": []}

members: list[str] = sorted(node.ids)
heard_at: dict[str, int] = {}
owner_cache: dict[str, list[str]] = {}
# Changes wait in `incoming` and `drops`, so `records` holds only synced data.
records: dict[str, Json] = {}
hashes: dict[str, str] = {}
incoming: list[tuple[str, Json, Callable[[Json], None]]] = []
drops: list[tuple[str, Json]] = []
wakeup = mailbox()
calls: dict[str, Any] = {}


def unique_id() -> str:
    return crypto.hex(crypto.random_bytes(6))


def digest(value: Any) -> str:
    return crypto.hex(crypto.sha256(json.dumps(value)))[:12]


def owners(key: str) -> list[str]:
    if key not in owner_cache:
        ranking = sorted([(digest([key, name]), name) for name in members])
        owner_cache[key] = [name for _, name in ranking[:COPIES]]
    return owner_cache[key]


def meet(name: str) -> None:
    heard_at[name] = now()
    if name not in members:
        members.append(name)
        owner_cache.clear()


def merge(first: Json, second: Json) -> Json:
    dead = set(first["dead"]) | set(second["dead"])
    live = {**first["live"], **second["live"]}
    return {"live": {version: value for version, value in live.items() if version not in dead}, "dead": sorted(dead)}


def difference(new: Json, old: Json) -> Json:
    live = {version: value for version, value in new["live"].items() if version not in old["live"]}
    return {"live": live, "dead": sorted(set(new["dead"]) - set(old["dead"]))}


def remember(key: str, record: Json) -> None:
    records[key] = record
    hashes[key] = digest([sorted(record["live"]), record["dead"]])


async def write_incoming() -> None:
    batch = incoming.copy()
    incoming.clear()
    changed: dict[str, Json] = {}
    for key, record, _ in batch:
        old = changed.get(key, records.get(key, EMPTY))
        new = merge(old, record)
        if new != old:
            changed[key] = new
            disk.append("journal", json.dumps([key, difference(new, old)]) + "\n")
    if changed:
        await disk.sync("journal")
    for key, record in changed.items():
        remember(key, record)
    for _, _, respond in batch:
        respond({})


async def compact() -> None:
    for key, record in drops:
        if records.get(key) == record:
            records.pop(key)
            hashes.pop(key)
    drops.clear()
    disk.write("journal.new", "".join([json.dumps([key, record]) + "\n" for key, record in records.items()]))
    await disk.sync("journal.new")
    disk.rename("journal.new", "journal")


async def write_forever() -> None:
    while True:
        await wakeup.take()
        await write_incoming()
        if drops:
            await compact()


def handle(body: Json, respond: Callable[[Json], None]) -> None:
    if body["type"] == "fetch":
        respond(records.get(body["key"], EMPTY))
    else:
        incoming.append((body["key"], body["record"], respond))
        wakeup.put(True)


@node.on("fetch")
@node.on("store")
def on_call(msg: Json) -> None:
    meet(msg["src"])
    handle(msg["body"], lambda result: send(msg["src"], {"type": "result", "call": msg["body"]["call"], "result": result}))


@node.on("result")
def on_result(msg: Json) -> None:
    if msg["body"]["call"] in calls:
        calls[msg["body"]["call"]].put((msg["src"], msg["body"]["result"]))


async def ask(names: list[str], body: Json, enough: int) -> dict[str, Json]:
    call_id, box = unique_id(), mailbox()
    calls[call_id] = box
    for name in names:
        if name == node.id:
            handle(body, lambda result: box.put((node.id, result)))
        else:
            send(name, {"call": call_id, **body})
    results = await collect(box, enough)
    calls.pop(call_id)
    return results


async def collect(box: Any, enough: int) -> dict[str, Json]:
    results: dict[str, Json] = {}
    deadline = now() + ROUND_MS
    while len(results) < enough:
        try:
            name, result = await box.take(timeout=max(1, deadline - now()))
        except TimeoutError:
            break
        results[name] = result
    return results


@node.on("get")
async def on_get(msg: Json) -> None:
    results = await ask(members, {"type": "fetch", "key": msg["body"]["key"]}, len(members))
    record = EMPTY
    for result in results.values():
        record = merge(record, result)
    reply(msg, {"type": "get_ok", "values": list(record["live"].values()), "context": list(record["live"]) + record["dead"]})


@node.on("put")
async def on_put(msg: Json) -> None:
    body = msg["body"]
    record = {"live": {unique_id(): body["value"]}, "dead": body.get("context") or []}
    quorum = min(2, len(members))
    for attempt in range(PUT_ROUNDS):
        names = members if attempt else owners(body["key"])
        if len(await ask(names, {"type": "store", "key": body["key"], "record": record}, quorum)) >= quorum:
            reply(msg, {"type": "put_ok"})
            return
    reply(msg, {"type": "error", "code": 13})


async def hand_off(key: str, record: Json) -> None:
    names = [name for name in owners(key) if name in heard_at and now() - heard_at[name] < 2 * REPAIR_MS]
    if len(await ask(names, {"type": "store", "key": key, "record": record}, len(names))) == COPIES:
        # A get that reached the owners before the handoff must still find the record here.
        await sleep(DROP_DELAY_MS)
        drops.append((key, record))
        wakeup.put(True)


def shared_hashes(peer: str) -> dict[str, str]:
    return {key: hashes[key] for key in sorted(hashes) if peer in owners(key) and node.id in owners(key)}


def repair() -> None:
    for peer in members:
        if peer != node.id:
            send(peer, {"type": "digest", "digest": digest(shared_hashes(peer))})
    for key, record in records.items():
        if node.id not in owners(key):
            asyncio.create_task(hand_off(key, record))


@node.on("digest")
def on_digest(msg: Json) -> None:
    meet(msg["src"])
    shared = shared_hashes(msg["src"])
    if digest(shared) != msg["body"]["digest"]:
        send(msg["src"], {"type": "hashes", "hashes": shared})


@node.on("hashes")
def on_hashes(msg: Json) -> None:
    for key, value in shared_hashes(msg["src"]).items():
        if msg["body"]["hashes"].get(key) != value:
            send(msg["src"], {"type": "repair", "key": key, "record": records[key]})


@node.on("repair")
def on_repair(msg: Json) -> None:
    handle(msg["body"], lambda _: None)


# The disk's identity shows whether a restart has kept the disk.
disk_id = ""


def identify_disk() -> str:
    for name in disk.list():
        if name.startswith("id-"):
            return name
    name = f"id-{unique_id()}"
    disk.write(name, "")
    return name


@node.start
async def start() -> None:
    global disk_id
    for line in disk.read_lines("journal"):
        key, record = json.loads(line)
        remember(key, merge(records.get(key, EMPTY), record))
    disk_id = identify_disk()
    repair()
    every(REPAIR_MS, repair)
    await write_forever()
