def offset_of(index: int) -> int:
    return index - (snapshot_index + 1)


def entry_at(index: int) -> dict:
    return log[offset_of(index)]


def entries_from(index: int) -> list[dict]:
    return log[offset_of(index):]


def term_at(index: int) -> int | None:
    if index < snapshot_index or index > last_index():
        return None
    return snapshot_term if index == snapshot_index else entry_at(index)["term"]


async def compact() -> None:
    global log, snapshot_index, snapshot_term, snapshot_data
    last, rest = entry_at(last_applied), entries_from(last_applied + 1)
    snapshot_index, snapshot_term = last_applied, last["term"]
    log, snapshot_data = rest, take_snapshot()
    await save_snapshot()


def load_snapshot(snapshot: dict) -> None:
    global snapshot_index, snapshot_term, snapshot_data
    global commit_index, last_applied
    restore_snapshot(snapshot["data"])
    snapshot_data = take_snapshot()
    snapshot_term = snapshot["last_included_term"]
    snapshot_index = commit_index = last_applied = snapshot["last_included_index"]
