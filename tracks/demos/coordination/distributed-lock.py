"""A lock with a lease, and a store with fencing tokens.

Try LEASE_MS = 600 on the lock server. Is the file safe
from a long pause now? How long does n2 have to wait?
"""

import json

from sim import disk, node, now, reply, rpc, send, sleep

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


# ---- The store ----


@node.on("write")
async def write(msg: dict) -> None:
    global highest_token
    token = msg["body"]["token"]
    if store["fencing"] == "on" and token < highest_token:
        fail(msg, 22, "the token is stale")
        return
    highest_token = max(highest_token, token)
    store.update(token=token, file=msg["body"]["value"])
    await save()
    reply(msg, {"type": "write_ok"})


@node.on("set")
async def set_fencing(msg: dict) -> None:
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
    await sleep(WORK_MS)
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


@node.view
def view() -> dict:
    if node.id == SERVER:
        timer = {"deadline": deadline, "timeout": LEASE_MS}
        return {**lock, **timer}
    if node.id == STORE:
        is_stale = store["token"] < highest_token
        return {**store, "is_stale": is_stale}
    label = job["token"] and "acts as the lock holder"
    return {**job, "highlight": label}
