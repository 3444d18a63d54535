# Events with timestamps: a load that creates them, and the check that causes come before their effects.
from collections.abc import Callable
from typing import Any

from lib.requests import ask_all, describe, text
from sim import check, client, clock, cluster, random, sleep, trace

VERBS = {"event": "event", "send": "sending of", "receive": "receipt of", "refuse": "refusal of"}


def start_nodes(latency: Any, skews: list[int]) -> list[str]:
    """Starts one node for each skew. Wall clocks begin near 60,000, which keeps timestamps short."""
    clock.date("1970-01-01 00:01")
    nodes = cluster(nodes=len(skews), latency=latency)
    for name, ms in zip(nodes, skews):
        clock.skew(name, ms)
    return nodes


def is_hybrid(stamp: Any) -> bool:
    """Whether a value has the form [ms, count]."""
    return isinstance(stamp, list) and len(stamp) == 2 and all(isinstance(part, int) and part >= 0 for part in stamp)


class Talk:
    """A client that makes nodes record events and send notes. Local events are called e1, e2, and notes m3, m4."""

    def __init__(self) -> None:
        self.caller, self.count = client(), 0

    async def request(self, node: str, prefix: str, body: dict) -> None:
        self.count += 1
        op = await self.caller.call(node, {**body, "id": f"{prefix}{self.count}"})
        if not op.ok:
            check("cause-before-effect", False, f"{describe(op)} got {text(op.body)}.", witness=op)

    async def event(self, node: str) -> None:
        await self.request(node, "e", {"type": "event"})

    async def tell(self, node: str, to: str) -> None:
        await self.request(node, "m", {"type": "tell", "to": to})

    async def note(self, node: str, stamp: Any) -> None:
        """Plays a node that sends a note with this timestamp."""
        self.count += 1
        self.caller.send(node, {"type": "note", "id": f"m{self.count}", "stamp": stamp})
        await sleep(1)

    async def at_random(self, nodes: list[str], count: int) -> None:
        for _ in range(count):
            node, to = random.sample(nodes, 2)
            await (self.event(node) if random.randint(1, 3) == 1 else self.tell(node, to))
            await sleep(random.choice([0, 0, 5, 30]))


class Event:
    """An entry of a node's history. `previous` is the node's last event before it, and `note` what it received."""

    def __init__(self, node: str, entry: dict, previous: Any, note: Any) -> None:
        self.node, self.previous, self.note = node, previous, note
        self.sending: Any = None
        self.id, self.kind, self.stamp, self.wall = entry["id"], entry["kind"], entry["stamp"], entry["wall"]

    def causes(self) -> list:
        """The events directly before this one. Happened-before is the transitive closure of this relation."""
        return [cause for cause in (self.previous, self.sending) if cause is not None]

    def message(self) -> dict:
        kind = {"event": "event", "send": "tell"}.get(self.kind)
        return self.note or next(sent for sent in trace.messages(type=kind) if sent["body"]["id"] == self.id)

    def name(self) -> str:
        return f"{self.node}'s {VERBS[self.kind]} {self.id} at {self.message()['delivered'][0]['at']:,.0f} ms"


async def histories(talk: Talk, nodes: list[str], is_valid: Callable, form: str) -> list[Event]:
    """The events of all nodes. It's empty, and a check has failed, if one is missing or has an invalid timestamp."""
    notes = {note["body"].get("id"): note for note in trace.messages(type="note")}
    events = []
    for op in await ask_all(talk.caller, nodes, {"type": "history"}):
        if not op.ok or "events" not in op.body:
            check("cause-before-effect", False, f"{describe(op)} got {text(op.body)} (expected: events).", witness=op)
            return []
        previous = None
        for entry in op.body["events"]:
            event = Event(op.node, entry, previous, None if entry["kind"] == "send" else notes.get(entry["id"]))
            events.append(event)
            previous = previous if event.kind == "refuse" else event
    sendings = {event.id: event for event in events if event.kind == "send"}
    for event in events:
        event.sending = sendings.get(event.id) if event.kind == "receive" else None
        if event.kind != "refuse" and not is_valid(event.stamp):
            reason = f"{event.name()} got the timestamp {event.stamp} (expected: {form})."
            check("cause-before-effect", False, reason, witness=event.message())
            return []
    handled = {event.id for event in events if event.note}
    for name, note in notes.items():
        if note["delivered"] and name not in handled:
            reason = f"{note['dest']} got {name} at {note['delivered'][0]['at']:,.0f} ms, but gave it no timestamp."
            check("cause-before-effect", False, reason, witness=note)
            return []
    return events


def check_causality(events: list[Event]) -> None:
    """Checks that each timestamp is above the node's previous one, and above the one in a received note."""
    for event in events:
        if event.kind == "receive" and event.stamp <= event.note["body"]["stamp"]:
            cause = f"{event.note['src']} had sent it with {event.note['body']['stamp']}"
            witness = [event.note]
        elif event.kind != "refuse" and event.previous and event.stamp <= event.previous.stamp:
            cause = f"before that, {event.previous.name()} got {event.previous.stamp}"
            witness = [event.previous.message(), event.message()]
        else:
            continue
        reason = f"{event.name()} got the timestamp {event.stamp}, but {cause}. Expected: a larger timestamp."
        check("cause-before-effect", False, reason, witness=witness)
        return
    check("cause-before-effect", True)
