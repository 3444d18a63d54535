"""A lock with a lease, and a store with fencing tokens.

Try LEASE_MS = 600 on the lock server. Is the file safe
from a long pause now? How long does n2 have to wait?
"""

import json

from sim import clock, disk, node, now, reply, rpc, send, sleep

LEASE_MS = 150
RETRY_MS = 70
WORK_MS = 50
WRITE_TIMEOUT_MS = 200
SERVER, STORE = node.ids[-2:]  # the others are workers

job: dict = {"role": "idle", "token": None, "write": None}
lock: dict = {"token": 0, "holder": None, "lease": None}
store: dict = {"token": 0, "file": None, "fencing": "off"}
highest_token: int = 0  # that the store has accepted
deadline: int | None = None  # of the lease
spans: list[dict] = []  # this node's row of the picture
note: str | None = None  # under the picture


# ---- The store ----


@node.on("write")
async def write(msg: dict) -> None:
    global highest_token
    token = msg["body"]["token"]
    if store["fencing"] == "on" and token < highest_token:
        fail(msg, 22, "the token is stale")
        show_write(token, "rejected", "marked")
        return
    highest_token = max(highest_token, token)
    store.update(token=token, file=msg["body"]["value"])
    await save()
    reply(msg, {"type": "write_ok"})
    show_write(token, "accepted", "bad" if token < highest_token else "solid")


@node.on("set")
async def set_fencing(msg: dict) -> None:
    global note
    note = None
    is_on = msg["body"]["fencing"]
    store["fencing"] = "on" if is_on else "off"
    await save()
    reply(msg, {"type": "set_ok"})


# ---- The lock server ----


@node.on("acquire")
async def acquire(msg: dict) -> None:
    if lock["holder"]:
        fail(msg, 11, "the lock is taken")
        return
    token = lock["token"] + 1
    lock.update(token=token, holder=msg["src"], lease=None)
    await save()
    reply(msg, {"type": "acquire_ok", "token": token})
    start_span(token, LEASE_MS)["note"] = f"for {msg['src']}"
    await watch_lease(token)


@node.on("release")
async def release(msg: dict) -> None:
    await end_lease(msg["body"]["token"], "released")


async def watch_lease(token: int) -> None:
    global deadline
    deadline = now() + LEASE_MS
    await sleep(LEASE_MS)
    await end_lease(token, "expired")


async def end_lease(token: int, ending: str) -> None:
    global deadline
    if lock["holder"] and token == lock["token"]:
        lock.update(holder=None, lease=ending)
        deadline = None
        for span in spans[-1:]:
            tone = "marked" if ending == "expired" else None
            span.update(to=day_ms(), note=ending, tone=tone)
        await save()


# ---- A worker ----


@node.on("work")
async def start_job(msg: dict) -> None:
    if job["role"] != "idle":
        fail(msg, 11, "this worker is busy")
        return
    reply(msg, {"type": "work_ok"})
    job.update(role="waiting", write=None)
    while job["role"] == "waiting":
        send(SERVER, {"type": "acquire"})
        await sleep(RETRY_MS)


@node.on("error")
def on_refusal(msg: dict) -> None:
    """The lock is taken, so start_job() asks again."""


@node.on("acquire_ok")
async def do_job(msg: dict) -> None:
    if job["role"] != "waiting":
        return
    token = msg["body"]["token"]
    job.update(role="working", token=token)
    span = start_span(token, WORK_MS)
    await sleep(WORK_MS)
    span["tone"], late_ms = None, day_ms() - span["to"]
    if late_ms > 0:
        text = f"{late_ms} ms late after a pause"
        span.update(to=day_ms(), note=text, tone="marked")
    job["role"] = "writing"
    outcome = await write_file(token)
    job.update(role="idle", token=None, write=outcome)
    send(SERVER, {"type": "release", "token": token})


async def write_file(token: int) -> str:
    value = f"by {node.id}"
    body = {"type": "write", "token": token, "value": value}
    try:
        response = await rpc(STORE, body, WRITE_TIMEOUT_MS)
    except TimeoutError:
        return "timed out"
    is_ok = response["type"] == "write_ok"
    return "accepted" if is_ok else "rejected"


# ---- All nodes ----


def fail(msg: dict, code: int, text: str) -> None:
    reply(msg, dict(type="error", code=code, text=text))


async def save() -> None:
    state = [lock, store, highest_token]
    disk.write("state", json.dumps(state))
    await disk.sync("state")


@node.start
async def recover() -> None:
    global lock, store, highest_token
    for text in disk.read_lines("state"):
        lock, store, highest_token = json.loads(text)
    if lock["holder"]:
        await watch_lease(lock["token"])


# ---- The view ----


def day_ms() -> int:
    return clock() % 86_400_000


def start_span(token: int, ms: int) -> dict:
    times = {"from": day_ms(), "to": day_ms() + ms}
    spans.append({"label": f"token {token}", "color": token, "tone": "dashed", **times})
    return spans[-1]


def show_write(token: int, outcome: str, tone: str) -> None:
    global note
    label, note = f"write {token}", None
    look = {"color": token, "tone": tone}
    spans.append({"label": label, "note": outcome, **look, "from": day_ms()})
    if token < highest_token:
        ending = f"after one with token {highest_token}"
        note = f"The store {outcome} a write with token {token} {ending}."


def picture(role: str) -> dict:
    part = {
        "kind": "intervals",
        "title": "Leases, work under the lock, and writes",
        "rows": {node.id: spans[-7:]},
        "notes": {node.id: role},
        "note": note,
    }
    if node.id == SERVER and spans:  # the axis shows the last two leases
        end = max(spans[-1]["to"], day_ms())
        part["span"] = [max(0, spans[-2:][0]["from"] - 15), end + 15]
    return part


@node.view
def view() -> dict:
    if node.id == SERVER:
        timer = {"deadline": deadline, "timeout": LEASE_MS}
        return {**lock, **timer, "picture": picture("leases")}
    if node.id == STORE:
        is_stale = store["token"] < highest_token
        role = "fencing" if store["fencing"] == "on" else "no fencing"
        return {**store, "is_stale": is_stale, "picture": picture(role)}
    label = job["token"] and "acts as the lock holder"
    return {**job, "highlight": label, "picture": picture("worker")}
