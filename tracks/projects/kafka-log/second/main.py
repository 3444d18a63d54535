"""A log without a leader: brokers store batches, and lin-kv puts them in order.

Any broker collects sends and commits into a batch, and saves it on two disks
(batches.py). Then it appends the batch's ID to a list in lin-kv (order.py).
Every broker applies the batches in that order, so all compute the same offsets.
There is no failover, because no broker has a special role.
"""
import batches
import order
from sim import mailbox, node, now, reply, sleep

LINGER_MS = 20
REFRESH_MS = 250
MAX_STALENESS_MS = 900
POLL_LIMIT = 32
UNAVAILABLE = 11
OUTCOME_UNKNOWN = 13

logs: dict[str, list[int | str]] = {}
committed: dict[str, int] = {}
applied = 0
fresh_until = 0
waiting: list[dict] = []
wakeup = mailbox()


@node.on("send")
@node.on("commit_offsets")
@node.on("list_committed_offsets")
def enqueue(msg: dict) -> None:
    if not waiting:
        wakeup.put(None)
    waiting.append(msg)


@node.on("poll")
def poll(msg: dict) -> None:
    if now() >= fresh_until:
        refuse([msg], UNAVAILABLE)
        return
    found = {}
    for key, start in msg["body"]["offsets"].items():
        messages = logs.get(key, [])[start : start + POLL_LIMIT]
        found[key] = list(enumerate(messages, start))
    reply(msg, {"type": "poll_ok", "msgs": found})


def refuse(requests: list[dict], code: int) -> None:
    for msg in requests:
        reply(msg, {"type": "error", "code": code})


def execute(body: dict) -> dict:
    """Run a request on this broker's state, and return the response."""
    if body["type"] == "send":
        log = logs.setdefault(body["key"], [])
        log.append(body["msg"])
        return {"type": "send_ok", "offset": len(log) - 1}
    if body["type"] == "commit_offsets":
        for key, offset in body["offsets"].items():
            committed[key] = max(offset, committed.get(key, 0))
        return {"type": "commit_offsets_ok"}
    offsets = {key: committed[key] for key in body["keys"] if key in committed}
    return {"type": "list_committed_offsets_ok", "offsets": offsets}


async def apply_new_batches() -> list[dict]:
    """Return the responses to the requests of the last batch."""
    global applied
    await batches.fetch(order.ids[applied:])
    responses = []
    for batch_id in order.ids[applied:]:
        responses = [execute(body) for body in batches.stored[batch_id]]
        applied += 1
    return responses


async def serve(requests: list[dict]) -> None:
    """Catch up with the other brokers, and respond to the requests."""
    global fresh_until
    started = now()
    reads = [m for m in requests if m["body"]["type"] == "list_committed_offsets"]
    writes = [m for m in requests if m not in reads]
    code = UNAVAILABLE
    try:
        if writes:
            batch_id = await batches.create([msg["body"] for msg in writes])
            # From here on, the batch may count even if this broker sees a timeout.
            code = OUTCOME_UNKNOWN
            await order.append(batch_id)
        else:
            await order.refresh()
        responses = await apply_new_batches()
    except TimeoutError:
        refuse(requests, code)
        return
    fresh_until = started + MAX_STALENESS_MS
    for index, msg in enumerate(writes):
        reply(msg, responses[index])
    for msg in reads:
        reply(msg, execute(msg["body"]))


@node.start
async def run() -> None:
    """Only this loop changes the logs and the order, so they need no lock."""
    while True:
        requests = list(waiting)
        waiting.clear()
        await serve(requests)
        try:
            await wakeup.take(timeout=REFRESH_MS)
        except TimeoutError:
            continue
        await sleep(LINGER_MS)
