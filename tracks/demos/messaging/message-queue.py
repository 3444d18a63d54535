"""A queue that keeps a message until it is acknowledged.

Try VISIBILITY_MS = 10. Can any consumer finish in time?
"""
from sim import after

spans: list[tuple[str, dict]] = []  # the consumer, and an item of its row
deliveries: dict[str, dict] = {}  # the last item of each message
news: dict[str, str] = {}  # the note under the picture


def add_span(msg: dict, item: dict) -> dict:
    spans.append((msg["src"], {**item, "from": now()}))
    news.clear()
    return spans[-1][1]


def time_out(item: dict) -> None:
    if item["tone"] == "dashed":
        item.update(tone="marked", note="timed out")


@node.on("dequeue")
def on_dequeue(msg: dict) -> None:
    visible = [m for m in messages.values() if m.visible_at <= now()]
    dequeue(msg)
    if not visible:
        add_span(msg, {"label": "gets nothing"})
        return
    message = visible[0]
    message.deliveries += 1
    item = {"label": message.value, "to": message.visible_at, "tone": "dashed"}
    item["note"] = "hidden from others"
    deliveries[message.id] = item = add_span(msg, item)
    after(VISIBILITY_MS, lambda: time_out(item))


@node.on("ack")
async def on_ack(msg: dict) -> None:
    if message := find_delivery(msg["body"]["receipt"]):
        deliveries.pop(message.id).update(to=now(), tone="solid", note="acknowledged")
        if message.deliveries > 1:
            count = message.deliveries
            news["note"] = f"The broker has delivered this message {count} times."
    else:
        add_span(msg, {"label": "ack too late", "tone": "bad"})
    await ack(msg)


def cell(message: Message) -> dict:
    item = {"label": message.value, "id": message.id, "note": "visible"}
    if now() < message.visible_at:
        item.update(note="hidden", tone="dashed")
    return item


def picture() -> list[dict]:
    queue = {"queue": [cell(m) for m in list(messages.values())[:8]]}
    title = "Messages in the broker"
    parts = [{"kind": "cells", "title": title, "rows": queue, "slots": 4}]
    rows: dict[str, list] = {}
    for consumer, item in spans[-7:]:
        rows.setdefault(consumer, []).append(item)
    if rows:
        title = "Deliveries to consumers"
        parts.append({"kind": "intervals", "title": title, "rows": rows, **news})
    return parts


@node.view
def view() -> dict:
    hidden = [m for m in messages.values() if now() < m.visible_at]
    return {
        "visible": len(messages) - len(hidden),
        "hidden": len(hidden),
        "receipt": hidden[0].receipt if hidden else "none",
        "picture": picture(),
    }
