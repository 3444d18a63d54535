"""A bank on a store with snapshots and optimistic transactions."""
from sim import node, reply, rpc, sleep

STORE = "n1"  # All other nodes are bank servers.
TIMEOUT_MS, BACKOFF_MS, FRAUD_CHECK_MS = 100, 20, 100

last_ts = 0  # n1: the last timestamp that it gave out
versions: dict[str, list] = {}  # n1: (timestamp, value) pairs by key
committed: set[int] = set()  # n1: IDs of transactions
receipts: list[dict] = []  # bank server: its confirmed deposits


def refuse(msg: dict, code: int, text: str) -> None:
    reply(msg, {"type": "error", "code": code, "text": text})


# The store
def next_ts() -> int:
    global last_ts
    last_ts += 1
    return last_ts


def value_at(key: str, ts: int) -> int:
    values = [value for at, value in versions.get(key, []) if at <= ts]
    return values[-1] if values else 0


@node.on("timestamp")
def on_timestamp(msg: dict) -> None:
    reply(msg, {"type": "timestamp_ok", "ts": next_ts()})


@node.on("get")
def on_get(msg: dict) -> None:
    value = value_at(msg["body"]["key"], msg["body"]["ts"])
    reply(msg, {"type": "get_ok", "value": value})


@node.on("commit")
def on_commit(msg: dict) -> None:
    """Of two transactions that write one key, the first commit wins."""
    body = msg["body"]
    if body["id"] not in committed:
        for key in body["writes"]:
            if key in versions and versions[key][-1][0] > body["ts"]:
                return refuse(msg, 30, "Write conflict.")
        ts = next_ts()
        for key, value in body["writes"].items():
            versions.setdefault(key, []).append((ts, value))
        committed.add(body["id"])
    reply(msg, {"type": "commit_ok"})


# The transaction library
async def call(body: dict) -> dict:
    """Repeat a request until the store responds."""
    while True:
        try:
            return await rpc(STORE, body, timeout=TIMEOUT_MS)
        except TimeoutError:
            await sleep(BACKOFF_MS)


async def connect(txn: dict) -> None:
    """Wait until the store is ready for this transaction."""
    txn["ts"] = (await call({"type": "timestamp"}))["ts"]


async def begin() -> dict:
    txn: dict = {"writes": {}}
    await connect(txn)
    txn["id"] = txn["ts"]
    return txn


async def get(txn: dict, key: str) -> int:
    response = await call({"type": "get", "key": key, "ts": txn["ts"]})
    return txn["writes"].get(key, response["value"])


async def submit(txn: dict) -> dict:
    while True:
        try:
            body = {"type": "commit", **txn}
            return await rpc(STORE, body, timeout=TIMEOUT_MS)
        except TimeoutError:
            await connect(txn)


async def commit(txn: dict) -> bool:
    """Return whether the transaction has committed."""
    for attempt in range(5):
        if (await submit(txn))["type"] == "commit_ok":
            return True
        await sleep(BACKOFF_MS * 2**attempt)
        await connect(txn)
    return False


# The bank
@node.on("deposit")
async def on_deposit(msg: dict) -> None:
    account, amount = msg["body"]["account"], msg["body"]["amount"]
    txn = await begin()
    balance = await get(txn, account)
    await sleep(FRAUD_CHECK_MS)
    txn["writes"][account] = balance + amount
    if not await commit(txn):
        return refuse(msg, 30, "Please try again.")
    receipts.append({"id": txn["id"], "label": amount, "note": account})
    reply(msg, {"type": "deposit_ok"})


@node.on("balance")
async def on_balance(msg: dict) -> None:
    balance = await get(await begin(), msg["body"]["account"])
    reply(msg, {"type": "balance_ok", "balance": balance})


@node.view
def view() -> dict:
    role, title, rows = "bank", "Confirmed deposits", {node.id: receipts}
    if node.id == STORE:
        role, title = "store", "Versions of each balance"
        rows = {
            key: [
                {"label": value, "note": f"ts {ts}"}
                for ts, value in pairs
            ]
            for key, pairs in versions.items()
        }
    picture = {"kind": "cells", "title": title, "rows": rows}
    return {"role": role, "picture": picture}
