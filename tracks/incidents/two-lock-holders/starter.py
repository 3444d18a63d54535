"""A shared list, which workers edit under a fair lock."""
from sim import every, log, node, now, reply, rpc, send, sleep

LOCKS, STORE = "n1", "n2"  # All other nodes are workers.
LEASE_MS, RENEW_MS, EDIT_MS = 120, 40, 300

last_ticket = 0
queue: dict[int, dict] = {}  # n1: the lease of each ticket
waiting: list[dict] = []  # n1: lock requests without a response
items: list = []  # n2: the shared list
tickets: dict[int, str] = {}  # worker: "waiting" or "editing"
confirmed: list = []  # worker: the items that it has added


def refuse(msg: dict, code: int, text: str) -> None:
    reply(msg, {"type": "error", "code": code, "text": text})


# The lock server
@node.on("enqueue")
def on_enqueue(msg: dict) -> None:
    global last_ticket
    last_ticket += 1
    queue[last_ticket] = {"owner": msg["src"], "ends": now() + LEASE_MS}
    reply(msg, {"type": "enqueue_ok", "ticket": last_ticket})


@node.on("lock")
def on_lock(msg: dict) -> None:
    waiting.append(msg)
    grant()


@node.on("renew")
def on_renew(msg: dict) -> None:
    if msg["body"]["ticket"] in queue:
        queue[msg["body"]["ticket"]]["ends"] = now() + LEASE_MS


@node.on("unlock")
def on_unlock(msg: dict) -> None:
    queue.pop(msg["body"]["ticket"], None)
    grant()


def grant() -> None:
    """Serve the workers in the order of their tickets."""
    for msg in list(waiting):
        ticket = msg["body"]["ticket"]
        if all(other >= ticket for other in queue):
            waiting.remove(msg)
            reply(msg, {"type": "lock_ok"})


def expire() -> None:
    """Keep a dead worker from blocking the others."""
    for ticket in list(queue):
        if queue[ticket]["ends"] <= now():
            log("lease expired:", queue.pop(ticket)["owner"])
    grant()


# The store
@node.on("read")
def on_read(msg: dict) -> None:
    if node.id != STORE:
        return refuse(msg, 10, "Send this to n2.")
    reply(msg, {"type": "read_ok", "items": items})


@node.on("write")
def on_write(msg: dict) -> None:
    global items
    items = msg["body"]["items"]
    reply(msg, {"type": "write_ok"})


# The workers
async def call(dest: str, body: dict) -> dict:
    response = await rpc(dest, body, timeout=1500)
    if response["type"] == "error":
        raise RuntimeError(response.get("text"))
    return response


async def edit(ticket: int, item: object) -> None:
    tickets[ticket] = "waiting"
    await call(LOCKS, {"type": "lock", "ticket": ticket})
    tickets[ticket] = "editing"
    old = (await call(STORE, {"type": "read"}))["items"]
    await sleep(EDIT_MS)
    new = old if item in old else old + [item]
    await call(STORE, {"type": "write", "items": new})


@node.on("add")
async def on_add(msg: dict) -> None:
    if node.id in (LOCKS, STORE):
        return refuse(msg, 10, "Send this to a worker.")
    ticket = 0
    try:
        ticket = (await call(LOCKS, {"type": "enqueue"}))["ticket"]
        await edit(ticket, msg["body"]["item"])
        confirmed.append(msg["body"]["item"])
        reply(msg, {"type": "add_ok"})
    except (TimeoutError, RuntimeError) as error:
        refuse(msg, 13, str(error))
    tickets.pop(ticket, None)
    send(LOCKS, {"type": "unlock", "ticket": ticket})


def renew() -> None:
    for ticket in tickets:
        send(LOCKS, {"type": "renew", "ticket": ticket})


@node.start
def start() -> None:
    if node.id != STORE:
        every(RENEW_MS, expire if node.id == LOCKS else renew)


@node.view
def view() -> dict:
    rows = {
        "queue": [lease["owner"] for lease in queue.values()],
        "editing": [node.id] if "editing" in tickets.values() else [],
        "confirmed": confirmed,
        "stored": items,
    }
    return {
        "role": {LOCKS: "locks", STORE: "store"}.get(node.id, "worker"),
        "picture": {
            "kind": "cells",
            "title": "Lock and list",
            "rows": rows,
        },
    }
