# An event store beside the learner's nodes: starting it, writing and reading events, and finding them in the trace.
from typing import Any

from lib.evidence import exchanges
from sim import client, cluster, constant, disks, service, trace, wait_for

STORE = "store"
NO_STREAM, ANY, STREAM_EXISTS = -1, -2, -4

counter = {"events": 0}


def start_store(nodes: int, latency: Any = None) -> Any:
    """Starts the nodes and the store, which are 10 ms apart by default. Returns a client that is 1 ms away."""
    cluster(nodes=nodes, latency=latency or constant(10), clients=constant(1))
    service("event-store-service", name=STORE)
    disks.rules(sync_ms=2, crash="lost")
    return client()


def event(type: str, **data: Any) -> dict:
    """An event with a new ID."""
    counter["events"] += 1
    return {"id": f"e{counter['events']}", "type": type, "data": data}


async def insist(caller: Any, name: str, body: dict, timeout: int = 100) -> Any:
    """Repeats a request until it gets a response, at most 30 times. Returns the last operation."""
    op = await caller.call(name, body, timeout=timeout)
    for _ in range(29):
        if op.body is not None:
            break
        op = await caller.call(name, body, timeout=timeout)
    return op


async def write(caller: Any, stream: str, events: list, expected: int = ANY) -> Any:
    """Appends events, and returns the position of the last one, or None after a conflict."""
    op = await insist(caller, STORE, {"type": "append", "stream": stream, "expected": expected, "events": events})
    return op.body.get("position")


async def write_many(caller: Any, stream: str, events: list) -> None:
    """Appends any number of events, in batches that the store accepts."""
    for first in range(0, len(events), 100):
        await write(caller, stream, events[first:first + 100])


async def write_first(caller: Any, stream: str, events: list) -> bool:
    """Waits until n1 sends an append, and gets these events to the store before it. False if n1 sends none."""
    if not await wait_for(sent="append", src="n1", timeout=1000):
        return False
    await write(caller, stream, events)
    return True


async def read_log(caller: Any) -> list:
    """The first 500 events of the log. Their `data` is a dict, even if a program has stored something else."""
    op = await insist(caller, STORE, {"type": "read_all", "after": 0, "max_count": 500})
    return [each if isinstance(each["data"], dict) else {**each, "data": {}} for each in op.body["events"]]


def append_of(stored: dict) -> Any:
    """The message that brought an event to the store."""
    for message in trace.messages(dest=STORE, type="append"):
        events = message["body"].get("events")
        if isinstance(events, list) and any([isinstance(e, dict) and e.get("id") == stored["id"] for e in events]):
            return message
    return None


def conflicts_in(stream: str) -> int:
    """How many appends to this stream got a conflict."""
    return len([op for op in exchanges(STORE, "append") if op.code == 22 and op.request.get("stream") == stream])


def gave_up(stream: str) -> str:
    """A sentence for a failure message, if the nodes' last append to this stream got a conflict."""
    appends = [op for op in exchanges(STORE, "append") if op.client[0] == "n" and op.request.get("stream") == stream]
    if not appends or appends[-1].code != 22:
        return ""
    last = appends[-1]
    return f" {last.client}'s append at {last.sent_at:,.0f} ms got a conflict, and no further append followed."


def origin(stored: dict) -> str:
    """An event in words: "Paid (revision 3 of item-1, sent by n2 at 310 ms)"."""
    message = append_of(stored)
    sent = f"sent by {message['src']} at {message['sent_at']:,.0f} ms"
    return f"{stored['type']} (revision {stored['revision']} of {stored['stream']}, {sent})"


def balance_of(events: list, stream: str) -> int:
    """An account's balance after these events."""
    signs = {"Deposited": 1, "Withdrawn": -1, "FeeCharged": -1}
    changes = [(signs.get(each["type"], 0), each["data"].get("amount")) for each in events if each["stream"] == stream]
    return sum([sign * amount for sign, amount in changes if isinstance(amount, int)])


def field(op: Any, name: str) -> Any:
    """A field of a successful response, or None."""
    return op.body.get(name) if op.ok else None


def position_in(op: Any) -> int:
    """The position in a successful response, or -1 if there is none."""
    position = field(op, "position")
    return position if isinstance(position, int) else -1
