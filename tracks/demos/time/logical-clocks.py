"""Logical clocks: order events without the time of day.

Try to remove the line that changes `lamport` in receive().
Can an effect now get a smaller number than its cause?
"""

import json

from sim import clock, disk, node, reply, send

lamport: int = 0
vector: dict[str, int] = {name: 0 for name in node.ids}
last: dict = {}  # the stamp of the last event on disk


async def count_event(event: str) -> dict:
    global lamport, last
    lamport += 1
    vector[node.id] += 1
    stamp = make_stamp(event)
    # A clock must not go back, even after a crash.
    disk.write("stamp", json.dumps(stamp))
    await disk.sync("stamp")
    last = stamp
    return stamp


@node.on("chat")
async def receive(msg: dict) -> None:
    global lamport
    lamport = max(lamport, msg["body"]["lamport"])
    for name, count in msg["body"]["vector"].items():
        vector[name] = max(vector[name], count)
    await count_event("receive")


@node.on("tell")
async def tell(msg: dict) -> None:
    stamp = await count_event("send")
    chat = {
        "type": "chat",
        "lamport": stamp["lamport"],
        "vector": stamp["vector"],
    }
    send(msg["body"]["to"], chat)
    reply(msg, {"type": "tell_ok"})


@node.on("note")
async def note(msg: dict) -> None:
    await count_event("note")
    reply(msg, {"type": "note_ok"})


def make_stamp(event: str | None) -> dict:
    return {
        "event": event,
        "lamport": lamport,
        "vector": dict(vector),
        "wall_ms": clock(),
    }


@node.start
def recover() -> None:
    global lamport, last
    last = make_stamp(None)
    for text in disk.read_lines("stamp"):
        last = json.loads(text)
    lamport = last["lamport"]
    vector.update(last["vector"])


def time_of_day(ms: int) -> str:
    minutes, seconds = divmod(ms // 1000, 60)
    hours, minutes = divmod(minutes, 60)
    return f"{hours % 24:02}:{minutes:02}:{seconds:02}"


NOTES = {
    "receive": f"{node.id} takes the larger of each counter, "
    "and then counts the event.",
    "note": f"{node.id} writes a note. No other node knows about this event.",
}


@node.view
def view() -> dict:
    counts = [str(n) for n in last["vector"].values()]
    wall, text = time_of_day(last["wall_ms"]), f"({' '.join(counts)})"
    stamp = {"label": f"{last['lamport']} {text}", "note": wall}
    return {
        **last,
        "wall": wall,
        "vector": text,
        "seen": last["vector"],
        "picture": {
            "kind": "timeline",
            "title": "Lamport clock and (vector clock), over the wall clock",
            "rows": {node.id: []},
            "stamps": {node.id: stamp} if last["lamport"] else {},
            "note": NOTES.get(last["event"]),
        },
    }
