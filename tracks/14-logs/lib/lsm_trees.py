# Filling the LSM tree on n1, and looking at its files.
import json
from typing import Any

from lib.requests import text
from sim import check, disks, sleep

# A table takes 5 ms per entry. This covers a flush of 4 entries, a compaction of 32, and their syncs.
SETTLE_MS = 250


def files_of(kind: str) -> dict:
    """The contents of all files of the kind "log" or "table", by name."""
    return {name: content for name, content in disks.files("n1").items() if name.startswith(f"{kind}-")}


def table_entries() -> dict:
    """The [key, value] entries of each table file, by name."""
    return {name: [json.loads(line) for line in content.splitlines()] for name, content in files_of("table").items()}


def check_sorted(name: str) -> None:
    """Requires that each table has its keys in order, and each key once."""
    check(name, True)
    for file, entries in table_entries().items():
        keys = [entry[0] for entry in entries]
        check(name, keys == sorted(set(keys)), f"{file} has the keys {keys} (expected: sorted, and each key once).")


async def write_and_settle(store: Any, *batches: dict, may_fail: bool = False) -> None:
    """Writes each batch, and waits for the flush and the compaction that it may start."""
    for values in batches:
        await store.write(values, may_fail)
        await sleep(SETTLE_MS)


async def load_table(store: Any, values: dict) -> dict:
    """Stores the values as one table, without a log or a memtable. Returns the response, or {}."""
    entries = [[key, values[key]] for key in sorted(values)]
    op = await store.caller.call("n1", {"type": "load", "entries": entries}, timeout=2000)
    check(store.name, op.ok, f"The request to store a table of {len(values)} keys got {text(op.body)}.", witness=op)
    store.assume(values)
    return op.body if op.ok else {}
