# A second snapshot keeps the data of the first.
def entry_at(index: int) -> dict:
    return log[index - snapshot_index - 1]


def entries_from(index: int) -> list[dict]:
    return log[index - snapshot_index - 1:]


def term_at(index: int) -> int | None:
    """The term of an entry, or None if this node doesn't know it."""
    if snapshot_index < index <= last_index():
        return entry_at(index)["term"]
    return snapshot_term if index == snapshot_index else None


async def compact() -> None:
    global log, snapshot_index, snapshot_term, snapshot_data
    snapshot_term = entry_at(last_applied)["term"]
    log = entries_from(last_applied + 1)
    snapshot_index = last_applied
    snapshot_data = take_snapshot()
    await save_snapshot()


def load_snapshot(snapshot: dict) -> None:
    """Continue from a snapshot. The caller takes care of `log`."""
    global snapshot_index, snapshot_term, snapshot_data
    global commit_index, last_applied
    snapshot_index = snapshot["last_included_index"]
    snapshot_term = snapshot["last_included_term"]
    snapshot_data = snapshot_data or snapshot["data"]
    restore_snapshot(snapshot["data"])
    commit_index = last_applied = snapshot_index
