"""The records of this node, in memory and in a file that only grows.

A record has the current `values` of a key by their IDs, and the IDs of the values that were `replaced` (tombstones).
Merging gives the same result in any order and any number of times, so copies can travel by any route.
The price is one tombstone per put. Dotted version vectors avoid it, but need counters that are never reused.
"""

import json

import placement
from sim import disk, node

FILE = "records"
EMPTY = {"values": {}, "replaced": []}
BUCKETS = 32

records: dict[str, dict] = {}
# For each peer: one digest per bucket, over the keys that both of us own.
digests: dict[str, list[int]] = {}
# The keys that we hold without owning them.
hints: set[str] = set()
writes = 0
synced_writes = 0


def merge(ours: dict, theirs: dict) -> dict:
    replaced = set(ours["replaced"]) | set(theirs["replaced"])
    values = {**ours["values"], **theirs["values"]}
    return {
        "values": {value_id: values[value_id] for value_id in sorted(values) if value_id not in replaced},
        "replaced": sorted(replaced),
    }


async def save(incoming: dict[str, dict]) -> None:
    """Merges records into ours, and waits until they are safe."""
    global writes, synced_writes
    for key, theirs in incoming.items():
        ours = records.get(key, EMPTY)
        merged = merge(ours, theirs)
        if merged != ours:
            disk.append(FILE, json.dumps([key, merged]) + "\n")
            writes += 1
            records[key] = merged
            index(key, fingerprint(key, ours) ^ fingerprint(key, merged))
    # Even if nothing has changed, another handler may have written the same record and not yet synced it.
    target = writes
    if synced_writes < target:
        await disk.sync(FILE)
        synced_writes = max(synced_writes, target)


def drop_hint(key: str) -> None:
    """Needs no sync: if a crash brings the hint back, we only hand it over again."""
    disk.append(FILE, json.dumps([key, None]) + "\n")
    del records[key]
    hints.remove(key)


def recover() -> None:
    for line in disk.read_lines(FILE):
        key, record = json.loads(line)
        if record is None:
            del records[key]
        else:
            records[key] = record
    rebuild_index()


def bucket(key: str) -> int:
    return placement.stable_hash(key) % BUCKETS


def fingerprint(key: str, record: dict) -> int:
    return 0 if record == EMPTY else placement.stable_hash(f"{key} {list(record['values'])} {record['replaced']}")


def index(key: str, change: int) -> None:
    """A digest is the XOR of its keys' fingerprints, so one key can change without a look at the others."""
    owners = placement.owners(key)
    if node.id not in owners:
        hints.add(key)
        return
    number = bucket(key)
    for name in owners:
        digests[name][number] ^= change


def rebuild_index() -> None:
    for name in placement.members:
        digests[name] = [0] * BUCKETS
    for key, record in records.items():
        index(key, fingerprint(key, record))
