"""This node's records, in memory and in a journal.

A record has `live`, the values by tag, and `dead`, the tags of replaced values.
These tombstones stay for good, so a record grows by one tag per replaced value.
"""
import json

from sim import disk, mailbox

FILE = "journal"
DRAFT = "journal.draft"
EMPTY: dict = {"live": {}, "dead": []}

by_key: dict[str, dict] = {}
changed_at: dict[str, int] = {}  # the number of each key's latest change
changes = 0

unwritten: list[str] = []
journal_lines = 0
must_rewrite = False
idle = mailbox()  # a lock: it is empty while a sync is under way
idle.put(True)


def merge(a: dict, b: dict) -> dict:
    dead = set(a["dead"]) | set(b["dead"])
    live = {tag: value for tag, value in {**a["live"], **b["live"]}.items() if tag not in dead}
    return {"live": live, "dead": sorted(dead)}


def add(key: str, record: dict) -> None:
    global changes
    old = by_key.get(key, EMPTY)
    new = merge(old, record)
    if new != old:
        by_key[key] = new
        changes += 1
        changed_at[key] = changes
        unwritten.append(encode(key, record))


def drop(key: str) -> None:
    global must_rewrite
    del by_key[key]
    del changed_at[key]
    must_rewrite = True


def encode(key: str, record: dict) -> str:
    return json.dumps([key, record]) + "\n"


def recover() -> None:
    global journal_lines
    for line in disk.read_lines(FILE):
        key, record = json.loads(line)
        add(key, record)
        journal_lines += 1
    unwritten.clear()


async def sync() -> None:
    """Wait until all changes so far are durable."""
    global journal_lines, must_rewrite
    await idle.take()
    lines = list(unwritten)
    unwritten.clear()
    journal_lines += len(lines)
    if must_rewrite or journal_lines > 2 * len(by_key):
        must_rewrite = False
        journal_lines = len(by_key)
        disk.write(DRAFT, "".join([encode(key, record) for key, record in by_key.items()]))
        await disk.sync(DRAFT)
        disk.rename(DRAFT, FILE)
    elif lines:
        disk.append(FILE, "".join(lines))
        await disk.sync(FILE)
    idle.put(True)
