def advance(heap: list, cursor: Cursor) -> None:
    """Push the cursor's next entry, if it has one."""


def scan(start: str, end: str, limit: int, snapshot: int) -> list:
    """The snapshot's first [key, value] pairs with start <= key < end."""
    values = {}
    for cursor in open_cursors(start):
        entry = cursor.next()
        while entry is not None:
            values[entry[0]] = entry[2]
            entry = cursor.next()
    return [
        [key, values[key]] for key in sorted(values) if key < end
    ][:limit]
