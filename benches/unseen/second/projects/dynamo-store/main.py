"""A Dynamo-style store with sloppy quorums, hinted handoff and anti-entropy.

Each put has a random version. A key's record holds the live values by version, and the replaced versions.
"""
import asyncio
import hashlib
import json

from sim import crypto, disk, every, node, reply, rpc, send

COPIES = 3
QUORUM = 2
ATTEMPTS = 3
TIMEOUT_MS = 100
REPAIR_MS = 1000

members: list[str] = []
records: dict[str, dict] = {}
digests: dict[str, str] = {}
placement: dict[str, list[str]] = {}
fresh_disk: bool = True  # whether this incarnation began without a journal
written: int = 0
synced: int = 0
sync_lock = asyncio.Lock()


def digest(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:12]


def owners(key: str) -> list[str]:
    if key not in placement:
        placement[key] = sorted(members, key=lambda member: digest(f"{member}:{key}"))[:COPIES]
    return placement[key]


def meet(member: str) -> None:
    if member not in members:
        members.append(member)
        placement.clear()


# Storage

def empty() -> dict:
    return {"live": {}, "dead": []}


def merge(a: dict, b: dict) -> dict:
    dead = set(a["dead"]) | set(b["dead"])
    both = {**a["live"], **b["live"]}
    return {"live": {version: both[version] for version in both if version not in dead}, "dead": sorted(dead)}


def remember(key: str, record: dict) -> None:
    records[key] = record
    digests[key] = digest(json.dumps([key, sorted(record["live"]), record["dead"]]))


def journal(key: str, change: dict | None) -> None:
    global written
    disk.append("journal", json.dumps([key, change]) + "\n")
    written += 1


def absorb(key: str, incoming: dict) -> None:
    old = records.get(key, empty())
    new = merge(old, incoming)
    if new != old:
        remember(key, new)
        added = {version: value for version, value in new["live"].items() if version not in old["live"]}
        journal(key, {"live": added, "dead": sorted(set(new["dead"]) - set(old["dead"]))})


async def flush() -> None:
    """Waits until the present journal is durable. Concurrent callers share a sync."""
    global synced
    needed = written
    async with sync_lock:
        if synced < needed:
            target = written
            await disk.sync("journal")
            synced = target


@node.start
def recover() -> None:
    global fresh_disk
    fresh_disk = not disk.exists("journal")
    members.extend(node.ids)
    for line in disk.read_lines("journal"):
        key, change = json.loads(line)
        if change is None:
            records.pop(key, None)
        else:
            remember(key, merge(records.get(key, empty()), change))
    repair()
    every(REPAIR_MS, repair)
    every(REPAIR_MS, hand_off)


@node.on("store")
async def on_store(msg: dict) -> None:
    for key, record in msg["body"]["records"].items():
        absorb(key, record)
    await flush()
    reply(msg, {"type": "store_ok", "node": node.id})


@node.on("fetch")
async def on_fetch(msg: dict) -> None:
    record = records.get(msg["body"]["key"], empty())
    await flush()
    reply(msg, {"type": "fetch_ok", "record": record})


# Clients

async def call(member: str, body: dict) -> dict | None:
    try:
        return await rpc(member, body, timeout=TIMEOUT_MS)
    except TimeoutError:
        return None


async def call_all(targets: list[str], body: dict) -> list[dict]:
    responses = await asyncio.gather(*[call(member, body) for member in targets])
    return [response for response in responses if response is not None]


@node.on("put")
async def on_put(msg: dict) -> None:
    body = msg["body"]
    key = body["key"]
    version = crypto.hex(crypto.random_bytes(6))
    record = {"live": {version: body["value"]}, "dead": body["context"] or []}
    request = {"type": "store", "records": {key: record}}
    stored = {response["node"] for response in await call_all(owners(key), request)}
    for _ in range(ATTEMPTS):
        if len(stored) < COPIES:
            others = [member for member in members if member not in stored]
            stored.update([response["node"] for response in await call_all(others, request)])
        if len(stored) >= min(QUORUM, len(members)):
            reply(msg, {"type": "put_ok"})
            return
    reply(msg, {"type": "error", "code": 13})


@node.on("get")
async def on_get(msg: dict) -> None:
    key = msg["body"]["key"]
    responses = await call_all(members, {"type": "fetch", "key": key})
    record = empty()
    for response in responses:
        record = merge(record, response["record"])
    reply(msg, {"type": "get_ok", "values": list(record["live"].values()),
                "context": list(record["live"]) + record["dead"]})


# Repair

async def hand_off() -> None:
    """Passes on the keys of other owners, and forgets a key once all its owners have it."""
    hints = {key: record for key, record in records.items() if node.id not in owners(key)}
    parcels: dict[str, dict] = {}
    for key, record in hints.items():
        for owner in owners(key):
            parcels.setdefault(owner, {})[key] = record
    responses = await asyncio.gather(*[call(owner, {"type": "store", "records": parcels[owner]}) for owner in parcels])
    reached = [owner for owner, response in zip(parcels, responses) if response is not None]
    for key, record in hints.items():
        if all(owner in reached for owner in owners(key)) and records.get(key) == record:
            del records[key]
            journal(key, None)


def shared_with(peer: str) -> dict[str, str]:
    return {key: digests[key] for key in records if peer in owners(key) and node.id in owners(key)}


def summary(peer: str) -> str:
    return digest("".join(sorted(shared_with(peer).values())))


def repair() -> None:
    for peer in members:
        if peer != node.id:
            send(peer, {"type": "summary", "digest": summary(peer)})


@node.on("summary")
def on_summary(msg: dict) -> None:
    peer = msg["src"]
    meet(peer)
    if msg["body"]["digest"] != summary(peer):
        send(peer, {"type": "inventory", "digests": shared_with(peer)})


@node.on("inventory")
async def on_inventory(msg: dict) -> None:
    peer, theirs = msg["src"], msg["body"]["digests"]
    differing = {key: records[key] for key, mine in shared_with(peer).items() if theirs.get(key) != mine}
    if differing:
        await call(peer, {"type": "store", "records": differing})
