"""An event store with expected revisions and idempotent appends.

Try to make matches() always true. How much can the clients withdraw?
"""
conflicts = 0


@node.on("append")
async def on_append(msg: dict) -> None:
    global conflicts
    body = msg["body"]
    expected = body.get("expected", ANY)
    response = await append(body["stream"], expected, body["events"])
    if response["type"] == "error":
        conflicts += 1
    reply(msg, response)


@node.view
def view() -> dict:
    return {
        "events": len(all_events),
        "conflicts": conflicts,
        "revisions": {name: len(streams[name]) - 1 for name in streams},
    }
