"""Sums in windows of event time, closed by a watermark.

Try LATENESS_MS = 0. What happens to the first forgotten sale?
"""
result: int | None = None  # the sum that fired last
events: list[dict] = []  # the last 12, as items of the picture


def send_result(key: str, start: int, total: int) -> None:
    """This cluster has no output, so the view shows the result."""
    global result
    result = total


@node.on("event")
def confirm_event(msg: dict) -> None:
    at, dropped_before = msg["body"]["at"], dropped
    receive_event(msg)
    item = {"label": f"{msg['body']['value']:+}", "from": at, "source": msg["src"]}
    item["id"] = events[-1]["id"] + 1 if events else 1
    if dropped > dropped_before:
        item.update({"note": "dropped", "tone": "bad"})
    elif has_fired(at - at % WINDOW_MS):
        item.update({"note": "late", "tone": "marked"})
    events[:] = [*events[-11:], item]
    reply(msg, {"type": "event_ok"})


def has_fired(start: int) -> bool:
    return start + WINDOW_MS - 1 <= watermark


def draw_window(start: int) -> dict:
    return {
        "label": sum(windows[start].values()),
        "id": f"window {start}",
        "from": start,
        "to": start + WINDOW_MS,
        "note": "fired" if has_fired(start) else "open",
        "tone": "solid" if has_fired(start) else "dashed",
    }


def note(event: dict) -> str:
    if event.get("note") == "dropped":
        return f"The event at {event['from']} came too late: its window is gone."
    if event.get("note") == "late":
        return f"The event at {event['from']} came late, so its window fired again."
    slowest = min(SOURCES, key=lambda source: newest[source])
    return f"The watermark stays behind the slowest source, {slowest}."


def picture() -> dict:
    rows = {s: [e for e in events if e["source"] == s] for s in SOURCES}
    rows["window sums"] = [draw_window(start) for start in sorted(windows)]
    return {
        "kind": "intervals",
        "title": "Events and windows in event time",
        "rows": rows,
        "lines": {"watermark": max(watermark, 0)},
        "note": note(events[-1]) if events else None,
    }


@node.view
def view() -> dict:
    return {
        "watermark": watermark,
        "dropped": dropped,
        "windows": sorted(windows),
        "result": result,
        "picture": picture(),
    }
