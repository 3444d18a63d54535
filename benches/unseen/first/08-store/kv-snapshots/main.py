def take_snapshot() -> dict:
    return {"store": copy.deepcopy(store), "sessions": copy.deepcopy(sessions)}


def restore_snapshot(data: dict) -> None:
    global store, sessions
    store = copy.deepcopy(data["store"])
    sessions = copy.deepcopy(data["sessions"])


def snapshot_due() -> bool:
    used = size(log)
    return used >= 1000 and used >= 1.25 * size(snapshot_data)
