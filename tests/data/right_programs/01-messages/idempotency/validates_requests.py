# Refuses an empty key and an amount below 1, and has a lock per key.
import asyncio
import uuid

charges = {}
locks = {}


@node.on("buy")
async def buy(msg: dict) -> None:
    request = {"type": "charge", "amount": msg["body"]["amount"], "key": str(uuid.uuid4())}
    deadline = now() + 10_000
    while now() < deadline:
        try:
            answer = await rpc(LEDGER, request, timeout=200)
        except TimeoutError:
            continue
        return reply(msg, {"type": "buy_ok", "receipt": answer["receipt"]} if answer["type"] == "charge_ok" else answer)
    reply(msg, {"type": "error", "code": 0, "text": "outcome unknown"})


@node.on("charge")
async def charge(msg: dict) -> None:
    key, amount = msg["body"].get("key"), msg["body"]["amount"]
    if not isinstance(key, str) or not key or amount < 1:
        return reply(msg, {"type": "error", "code": 12, "text": "malformed request"})
    async with locks.setdefault(key, asyncio.Lock()):
        if key not in charges:
            await ask_bank(amount)
            record = {"receipt": next_receipt(), "key": key, "amount": amount}
            disk.append("journal", json.dumps(record, sort_keys=True) + "\n")
            await disk.sync("journal")
            charges[key] = record
    if charges[key]["amount"] == amount:
        reply(msg, {"type": "charge_ok", "receipt": charges[key]["receipt"]})
    else:
        reply(msg, {"type": "error", "code": 22, "text": "key reused with another amount"})


@node.start
def recover() -> None:
    charges.update({r["key"]: r for r in map(json.loads, disk.read_lines("journal"))})
