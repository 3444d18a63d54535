# Clients of a leaderless store on a ring, and what its replicas hold.
from typing import Any

from lib.chord_rings import clockwise, position
from lib.requests import describe, text
from sim import check, client, cluster, disks, now, random, sleep, uniform


def start_store(count: int, latency: Any = None) -> Any:
    """Starts the nodes. Returns their names and a client."""
    nodes = cluster(nodes=count, latency=latency or uniform(5, 20))
    disks.rules(sync_ms=1)
    return nodes, client()


def preference_list(key: str, nodes: list[str]) -> list[str]:
    """All nodes, clockwise from the key. The first three are its replicas."""
    return clockwise(position(key), nodes)


def random_key(prefix: str = "cart") -> str:
    return f"{prefix}-{random.randint(100, 999)}"


def entry(values: list[str], overwritten: Any = ()) -> dict:
    """An entry in which each value is its own id."""
    return {"values": {value: value for value in values}, "overwritten": sorted(overwritten)}


def field(op: Any, name: str, default: Any) -> Any:
    """A field of a response, or `default` if it's missing or has another type."""
    value = (op.body or {}).get(name)
    return value if isinstance(value, type(default)) else default


def values_of(holder: dict | None) -> list[str] | None:
    """The sorted values of an entry or of a response to `get`."""
    values = (holder or {}).get("values")
    return sorted([str(value) for value in values.values()]) if isinstance(values, dict) else None


def outcome(op: Any) -> str:
    """The response to a `get` or `put` in words."""
    if not op.ok or "values" not in op.body:
        return text(op.body)
    values = values_of(op.body)
    return f"{op.body['values']} in place of a dict of values" if values is None else f"the values {values}"


async def put(caller: Any, name: str, key: str, value: str, context: Any = ()) -> Any:
    return await caller.call(name, {"type": "put", "key": key, "value": value, "context": list(context)})


async def get(caller: Any, name: str, key: str) -> Any:
    return await caller.call(name, {"type": "get", "key": key})


async def write(caller: Any, name: str, key: str, new_entry: dict) -> Any:
    """Writes to a single replica, as if the other copies had been lost."""
    return await caller.call(name, {"type": "write", "key": key, "entry": new_entry})


async def expect_held(check_name: str, caller: Any, name: str, key: str, values: list[str], context: str) -> bool:
    """Checks the values that one node's own entry has."""
    op = await caller.call(name, {"type": "read", "key": key})
    held = values_of(field(op, "entry", {}))
    reason = f"{context} At {now():,.0f} ms, {name}'s entry for {key} has the values {held} (expected: {sorted(values)})."
    return check(check_name, held == sorted(values), reason, witness=op)


async def read_and_write(nodes: list[str], keys: list[str], until: int, ops: list) -> None:
    """A client that reads a key, and then overwrites the values that it has read. It adds its operations to `ops`."""
    caller = client()
    while now() < until:
        key = random.choice(keys)
        read = await caller.call(random.choice(nodes), {"type": "get", "key": key}, timeout=300)
        body = {"type": "put", "key": key, "value": f"{caller.name}-{len(ops)}", "context": list(field(read, "values", {}))}
        ops.append(read)
        ops.append(await caller.call(random.choice(nodes), body, timeout=700))
        await sleep(random.randint(0, 80))


def check_read(check_name: str, read: Any, ops: list) -> None:
    """Checks that a `get` reflects all puts that were confirmed before it began."""
    puts = [op for op in ops if op.request["type"] == "put" and op.request["key"] == read.request["key"]]
    overwritten = {id for op in puts if op.sent_at <= read.done_at for id in op.request["context"]}
    values = field(read, "values", {})
    for op in puts:
        if op.ok and op.done_at < read.sent_at:
            id, problem = field(op, "id", ""), None
            if id not in values and id not in overwritten:
                problem = "Its value is missing, although no client overwrote it."
            elif any(old in values for old in op.request["context"]):
                problem = "A value that it overwrote has come back."
            if problem:
                reason = f"{describe(read)} got {outcome(read)}. But {describe(op)} had been confirmed. {problem}"
                check(check_name, False, reason, witness=[op, read])
                return
