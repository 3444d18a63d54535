# Responds first, and saves its snapshot in the background.
from sim import after


def find_snapshot(stream: str, until: int | None) -> dict | None:
    usable = [
        snapshot for snapshot in read_snapshots(stream)
        if snapshot["version"] == version
        and (until is None or snapshot["revision"] <= until)
    ]
    return max(usable, key=lambda snapshot: snapshot["revision"], default=None)


async def load(stream: str, until: int | None) -> int:
    snapshot = find_snapshot(stream, until) or {"revision": -1, "balance": 0}
    revision, balance = snapshot["revision"], snapshot["balance"]
    while revision != until:
        page = await read_stream(stream, revision + 1)
        if not page:
            break
        for event in page:
            if until is None or event["revision"] <= until:
                revision, balance = event["revision"], apply(balance, event)
    if revision - snapshot["revision"] >= SNAPSHOT_EVERY:

        async def save() -> None:
            await save_snapshot(stream, revision, balance)

        after(0, save)
    return balance
