"""The demo: a sloppy quorum, in which fallbacks keep writes for others.

Try `spare = []` in `targets`. Does the write of rice still succeed?
"""
latest: dict[str, dict] = {}  # the last request, as a row of a table
handed_off: list[tuple[tuple[str, str], dict]] = []  # the last two hints


async def store(key: str, entry: dict) -> bool:
    """Try until W targets confirm. `is_up` needs time to see a fault."""
    for _ in range(ATTEMPTS):
        chosen = targets(key)
        body = {"type": "copy", "key": key, "entry": entry, "targets": chosen}
        responses = await ask(list(chosen), body, W)
        result = "confirmed" if len(responses) == W else None
        record(f"put {', '.join(labels(entry))}", responses, result)
        if result:
            return True
    return False


async def load(key: str) -> dict | None:
    """Merge the entries of R replicas, and repair the stale ones."""
    responses = await ask(replicas(key), {"type": "read", "key": key}, R)
    if len(responses) < R:
        record(f"get {key}", responses, None)
        return None
    merged = EMPTY
    for response in responses.values():
        merged = merge(merged, response["entry"])
    for name, response in responses.items():
        if response["entry"] != merged:
            send(name, {"type": "write", "key": key, "entry": merged})
    record(f"get {key}", responses, ", ".join(labels(merged)))
    return merged


async def hand_off(primary: str, key: str) -> None:
    """Send a hint to its primary. Delete it once it's safe there."""
    entry = hints[primary, key]
    write = {"type": "write", "key": key, "entry": entry}
    confirmed = await ask([primary], write, 1)
    if confirmed and hints.get((primary, key)) == entry:
        del hints[primary, key]
        handed_off[:] = [*handed_off[-1:], ((primary, key), entry)]
        await save_hint(primary, key)


def labels(entry: dict) -> list[str]:
    return sorted(str(value) for value in entry["values"].values())


def record(action: str, responses: dict, result: str | None) -> None:
    """`result` is None after a timeout."""
    row: dict = {"result": result}
    if result is None:
        row["result"] = {"label": "timeout", "tone": "bad"}
    if responses:
        row["quorum"] = ", ".join(sorted(responses))
    if down := [peer for peer in node.peers if not is_up(peer)]:
        row["couldn't reach"] = ", ".join(down)
    latest.clear()
    latest[f"{action} at {node.id}"] = row


def draw_values(key: str, entry: dict, style: dict) -> list[dict]:
    return [{"label": f"{key}: {v}", "color": v, **style} for v in labels(entry)]


def picture() -> list[dict]:
    items = []
    for (primary, key), entry in hints.items():
        style = {"note": f"hint for {primary}", "tone": "dashed"}
        items += draw_values(key, entry, style)
    for key, entry in entries.items():
        items += draw_values(key, entry, {})
    for (primary, key), entry in handed_off:
        style = {"note": f"moved to {primary}", "tone": "faded"}
        items += draw_values(key, entry, style)
    values = {
        "kind": "cells",
        "title": "Values on each node",
        "rows": {node.id: items[:12]},
        "slots": 1,
        "notes": {node.id: "primary" if entries else "fallback"} if items else {},
    }
    requests = {
        "kind": "table",
        "title": "Latest requests",
        "columns": ["couldn't reach", "quorum", "result"],
        "rows": latest,
    }
    return [values, requests] if latest else [values]


@node.view
def view() -> dict:
    return {
        "values": sum(len(entry["values"]) for entry in entries.values()),
        "hints_for": [primary for primary, _ in hints],
        "down": len([peer for peer in node.peers if not is_up(peer)]),
        "picture": picture(),
    }
