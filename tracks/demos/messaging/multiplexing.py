"""Multiplexing: many calls share one connection.

Try `min(channel.calls)` for the id in read_loop().
Which result does the slow call get now?
"""
PING_MS = 150

spans: list[tuple[str, dict]] = []  # the row and item of each call and ping
news: dict[str, str] = {}  # the note under the picture


def tick(channel: Channel) -> None:
    """Ping a silent peer three times, and then reset the connection."""
    silence = now() - channel.heard_at
    if silence >= 4 * PING_MS:
        channel.conn.reset()
    elif silence >= (channel.pings + 1) * PING_MS:
        channel.pings += 1
        send_frame(channel, {"ping": 1})
        if channel.calls:
            spans.append(("pings", {"label": f"ping {channel.pings}", "from": now()}))


@node.on("call")
async def show_call(msg: dict) -> None:
    """Make the call, and keep its times for the picture."""
    body = msg["body"]
    channel = channel_to(body["to"])
    number = channel.last_id + 1
    if number == 1:
        spans.clear()
    news.clear()
    item = {"label": body["args"].get("value", body["method"]), "from": now()}
    item.update(tone="dashed", note="waiting")
    spans.append((f"call {number}", item))
    await on_call(msg)
    if channel not in channels:
        item.update(to=now(), tone="bad", note="failed")
        news["note"] = "The other side has reset the connection."
        if now() - channel.heard_at >= 4 * PING_MS:
            news["note"] = "3 pings got no response, so the connection counts as dead."
        return
    item.update(to=now(), tone="solid", note="done")
    if channel.calls and min(channel.calls) < number:
        news["note"] = f"Call {number} has overtaken call {min(channel.calls)}."


def picture() -> dict | None:
    rows: dict[str, list] = {}
    for row, item in spans[-7:]:
        end = {"to": now()} if item.get("tone") == "dashed" else {}
        rows.setdefault(row, []).append({**item, **end})
    title = f"Calls of {node.id} on one connection"
    return {"kind": "intervals", "title": title, "rows": rows, **news} if rows else None


@node.view
def view() -> dict:
    return {
        "connections": len(channels),
        "calls": sum(len(c.calls) for c in channels),
        "pings": sum(c.pings for c in channels),
        "picture": picture(),
    }
