"""What the caller felt."""
import json
import random
from collections import deque

from sim import after, mailbox, node, now, send, sleep, work

RING_MAX = 100
ring = deque(maxlen=RING_MAX)  # the last envelopes that passed this node, the oldest first
outcomes = []  # of each call of the last drive: (ms until it ended, whether it was answered)
driven_s = 0  # for how many seconds that drive was to go on


def record(direction, msg):
    """Put an envelope into the ring; a full ring forgets its oldest."""
    entry = {"time": now(), "direction": direction}
    ring.append({**entry, "src": msg["src"], "dest": msg["dest"], "type": msg["body"]["type"]})


async def arrive(msg):
    """Write a message down when it comes, before anything is done about it, then see to it."""
    record("in", msg)
    await handle(msg)


async def drive(dest, rate, seconds, timeout):
    """Make `rate` calls in every second, for `seconds` s, whatever comes back."""
    global driven_s
    driven_s = seconds
    outcomes.clear()
    begun = now()
    for number in range(rate * seconds):
        # Until a moment reckoned from the beginning: what one call is late by does not make the next ones late.
        await sleep(max(0, begun + number * 1000 / rate - now()))
        after(0, lambda number=number: time_call(dest, number, timeout))


async def time_call(dest, number, timeout):
    """One call, and how long it kept its caller waiting. To give up after `timeout` ms is to have waited so long."""
    body = await prepare(number)
    sent = now()  # the wall clock may jump meanwhile
    try:
        await call(dest, body, timeout)
        outcomes.append((now() - sent, True))
    except TimeoutError:
        outcomes.append((timeout, False))


def report():
    """What the callers of the last drive felt."""
    took = sorted([ms for ms, _ in outcomes])
    answered = len([ms for ms, was_answered in outcomes if was_answered])
    return {"per_second": answered / driven_s, "p50": percentile(took, 50), "p99": percentile(took, 99)}


def percentile(ordered, percent):
    """The smallest of these values that at least `percent` in 100 of them do not exceed."""
    rank = (len(ordered) * percent + 99) // 100
    return ordered[rank - 1]


# Scaffold: every message comes in through `wire` and leaves through `put`.
open_calls = {}  # msg_id of every call under way -> the mailbox its caller waits at


@node.raw
async def wire(text):
    """Every line that reaches this node."""
    await arrive(json.loads(text))


def put(dest, body):
    """Writes a message down as it leaves, and sends it."""
    record("out", {"src": node.id, "dest": dest, "body": body})
    send(dest, body)


async def handle(msg):
    """What this node does about a message."""
    body = msg["body"]
    about = {"in_reply_to": body.get("msg_id")}
    if "in_reply_to" in body:
        if body["in_reply_to"] in open_calls:
            open_calls[body["in_reply_to"]].put(body)
    elif body["type"] == "ask":
        await work(2)
        put(msg["src"], {"type": "ask_ok", "number": body["number"], **about})
    elif body["type"] == "drive":
        put(msg["src"], {"type": "drive_ok", **about})
        await drive(body["to"], body["rate"], body["seconds"], body["timeout"])
    elif body["type"] == "report":
        put(msg["src"], {"type": "report_ok", "report": report(), **about})


async def prepare(number):
    """Makes the question of a call. That takes 1 ms."""
    await work(1)
    return {"type": "ask", "number": number}


async def call(dest, body, timeout):
    """Asks `dest` and returns the answer's body; TimeoutError when none has come after `timeout` ms."""
    msg_id = random.randint(1, 10**15)
    open_calls[msg_id] = mailbox()
    put(dest, {**body, "msg_id": msg_id})
    try:
        return await open_calls[msg_id].take(timeout)
    finally:
        open_calls.pop(msg_id)


@node.view
def shown():
    """What the checks may see of this node."""
    return {"ring": list(ring)}
