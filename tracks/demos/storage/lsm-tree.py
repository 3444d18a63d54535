"""An LSM tree that merges its tables only when a client asks for it.

Try MEMTABLE_KEYS = 1. How many tables does a get search now?
"""


def should_compact() -> bool:
    return False


async def compact() -> None:
    """Merge all tables, so no tombstone is needed any more."""
    chosen = list(tables)
    entries = merge([read_table(table) for table in chosen])
    await install(await write_table(purge(entries, [])), replaces=chosen)
    for table in chosen:
        disk.delete(table["name"])


def tables_read(key: str) -> int:
    if key in memtable or key in frozen:
        return 0
    found = [at for at, table in enumerate(tables, 1) if find(table, key)]
    return min(found, default=len(tables))


@node.on("get")
async def on_get(msg: dict) -> None:
    key = msg["body"]["key"]
    result = {"value": get(key), "tables_read": tables_read(key)}
    await respond(msg, {"type": "get_ok", **result})


def describe(entries: list) -> str:
    pairs = [f"{k}={'×' if v is None else v}" for k, v in entries]
    return f"[{' '.join(pairs)}]"


@node.view
def view() -> dict:
    runs = [run for table in tables if (run := read_table(table))]
    return {
        "memtable": describe(sorted({**frozen, **memtable}.items())),
        "tables": len(runs),
        "entries": sum(len(entries) for entries in runs),
        "contents": " ".join(describe(entries) for entries in runs),
    }
