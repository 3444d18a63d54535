# A log of 600 bytes gets a snapshot.
def take_snapshot() -> dict:
    return copy.deepcopy({"store": store, "sessions": sessions})


def restore_snapshot(data: dict) -> None:
    global store, sessions
    store = copy.deepcopy(data["store"])
    sessions = copy.deepcopy(data["sessions"])


def snapshot_due() -> bool:
    """A large snapshot costs more to write, so it must replace more."""
    return size(log) >= max(600, size(snapshot_data))
