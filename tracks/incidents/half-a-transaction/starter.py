"""A producer writes transfers to a transactional log."""
from sim import disk, log, mailbox, node, reply, rpc, sleep

PRODUCER, BROKERS, LEDGER = "n1", ["n2", "n3"], "n4"
ACCOUNTS = ["rent", "travel"]
TIMEOUT_MS, REVIEW_MS = 100, 200

# The producer counts these two, and the ledger keeps the highest.
epoch = 0  # shuts out the messages of a producer that has crashed
sequence = 0  # lets the ledger recognize a repeated record
broker = BROKERS[0]  # n1: the broker in use
transfers = mailbox()  # n1: requests that wait for their turn
entries: list[dict] = []  # n4: all records, each with its state


def refuse(msg: dict, code: int, text: str) -> None:
    reply(msg, {"type": "error", "code": code, "text": text})


# The producer
async def call(body: dict) -> None:
    """Repeat a request until the ledger has accepted it."""
    global broker
    request = {**body, "epoch": epoch}
    while True:
        try:
            response = await rpc(broker, request, timeout=TIMEOUT_MS)
            if response["type"] != "error":
                return
        except TimeoutError:
            log("no response from", broker)
        broker = BROKERS[1 - BROKERS.index(broker)]


async def append(transfer: int, amount: int) -> None:
    global sequence
    sequence += 1
    record = {"id": transfer, "amount": amount}
    await call({"type": "append", "sequence": sequence, "record": record})


async def transact(body: dict) -> bool:
    await append(body["id"], -body["amount"])
    await sleep(REVIEW_MS)
    is_valid = body.get("to") in ACCOUNTS
    if is_valid:
        await append(body["id"], body["amount"])
    await call({"type": "end", "commit": is_valid})
    return is_valid


@node.on("transfer")
async def on_transfer(msg: dict) -> None:
    if node.id != PRODUCER:
        return refuse(msg, 10, "Send this to n1.")
    body = msg["body"]
    if "id" not in body or not isinstance(body.get("amount"), int):
        return refuse(msg, 12, "A transfer needs an id and an amount.")
    transfers.put(msg)


async def register() -> None:
    global epoch
    disk.append("epoch", "+")
    await disk.sync("epoch")
    epoch = disk.size("epoch")


@node.start
async def produce() -> None:
    if node.id != PRODUCER:
        return
    await register()
    while True:
        msg = await transfers.take()
        if await transact(msg["body"]):
            reply(msg, {"type": "transfer_ok"})
        else:
            refuse(msg, 14, "No such account.")


# The brokers
async def forward(msg: dict) -> None:
    body = {"type": "store", "request": msg["body"]}
    try:
        response = await rpc(LEDGER, body, timeout=TIMEOUT_MS)
        reply(msg, response["result"])
    except TimeoutError:
        log("no response from the ledger")


@node.on("append")
async def on_append(msg: dict) -> None:
    await forward(msg)


@node.on("end")
async def on_end(msg: dict) -> None:
    await forward(msg)


# The ledger
def close(state: str) -> None:
    for entry in entries:
        if entry["state"] == "open":
            entry["state"] = state


def execute(request: dict) -> dict:
    global epoch, sequence
    if request["epoch"] < epoch:
        return {"type": "error", "code": 22, "text": "Old epoch."}
    if request["epoch"] > epoch:
        close("aborted")
        epoch, sequence = request["epoch"], 0
    if request["type"] == "end":
        close("committed" if request["commit"] else "aborted")
    elif request["sequence"] > sequence:
        sequence = request["sequence"]
        entries.append({"record": request["record"], "state": "open"})
    return {"type": request["type"] + "_ok"}


@node.on("store")
def on_store(msg: dict) -> None:
    result = execute(msg["body"]["request"])
    reply(msg, {"type": "store_ok", "result": result})


@node.on("read")
def on_read(msg: dict) -> None:
    if node.id != LEDGER:
        return refuse(msg, 10, "Send this to n4.")
    records = [e["record"] for e in entries if e["state"] == "committed"]
    reply(msg, {"type": "read_ok", "records": records})


@node.view
def view() -> dict:
    if node.id != LEDGER:
        return {"role": "producer" if node.id == PRODUCER else "broker"}
    tones = {"open": "dashed", "committed": "solid", "aborted": "faded"}
    rows: dict[str, list] = {}
    for entry in entries:
        record, state = entry["record"], entry["state"]
        cell = {
            "label": record["amount"],
            "note": state,
            "tone": tones[state],
        }
        rows.setdefault(f"transfer {record['id']}", []).append(cell)
    picture = {"kind": "cells", "title": "Ledger", "rows": rows}
    return {"role": "ledger", "picture": picture}
