"""Rows {id, city, email} and their index entries, all in one B-tree."""


def get_row(id: str) -> dict | None:
    row = get(f"row/{id}")
    return row if isinstance(row, dict) else None


def scan_prefix(prefix: str) -> list:
    """The [key, value] entries whose keys begin with this text."""
    return scan(root, prefix, prefix + "\U0010ffff")


def remove(key: str) -> None:
    """Remove a key if it exists. Small pages aren't merged."""
    number = path_to(key)[-1]
    leaf = read_page(number)
    if key in leaf["keys"]:
        leaf["values"].pop(leaf["keys"].index(key))
        leaf["keys"].remove(key)
        change_page(number, leaf)


async def write_batch(deletes: list[str], puts: dict) -> None:
    """Apply the deletes, then the puts. A crash keeps all or none."""
    for key in deletes:
        remove(key)
    for key, value in puts.items():
        insert(key, value)
    if changed:
        await save(changed)
        changed.clear()


def entries_of(row: dict) -> dict:
    """The keys and values that a row has in the tree."""
    return {
        f"row/{row['id']}": row,
        f"city/{row['city']}/{row['id']}": row["id"],
        f"email/{row['email']}": row["id"],
    }


async def put_row(row: dict) -> bool:
    """Add or replace a row. False if another row has its email."""
    if get(f"email/{row['email']}") not in (None, row["id"]):
        return False
    old = get_row(row["id"])
    await write_batch(list(entries_of(old)) if old else [], entries_of(row))
    return True


async def delete_row(id: str) -> None:
    """Remove a row and its index entries, if it exists."""
    old = get_row(id)
    if old:
        await write_batch(list(entries_of(old)), {})


def find(city: str) -> list:
    """All rows with this city, in any order."""
    return [get_row(id) for _, id in scan_prefix(f"city/{city}/")]


async def handle(body: dict) -> dict:
    if body["type"] == "find":
        return {"type": "find_ok", "rows": find(body["city"])}
    if body["type"] == "rows":
        rows = [row for _, row in scan_prefix("row/")]
        return {"type": "rows_ok", "rows": rows}
    if body["type"] == "delete_row":
        await delete_row(body["id"])
    elif not await put_row(body["row"]):
        return {"type": "error", "code": 21}
    return {"type": body["type"] + "_ok"}


@node.on("put_row")
@node.on("delete_row")
@node.on("find")
@node.on("rows")
async def on_request(msg: dict) -> None:
    await serve(msg, handle)
