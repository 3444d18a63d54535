"""Two programs. Each returns its writes and the client's response."""
from typing import Callable

from sim import node, reply


@node.on("withdraw")
async def on_withdraw(msg: dict) -> None:
    account, amount = msg["body"]["account"], msg["body"]["amount"]

    async def program(read: Callable) -> tuple[dict, dict]:
        balances = {"cash": await read("cash") or 0}
        balances["savings"] = await read("savings") or 0
        if sum(balances.values()) < amount:
            return {}, error(14)
        return {account: balances[account] - amount}, {"type": "withdraw_ok"}

    reply(msg, await transact(program))


@node.on("txn")
async def on_txn(msg: dict) -> None:
    """The steps read a list ("r"), or "append" an element to it."""

    async def program(read: Callable) -> tuple[dict, dict]:
        writes, results = {}, []
        for kind, key, element in msg["body"]["txn"]:
            value = writes.get(str(key)) or await read(str(key))
            if kind == "append":
                writes[str(key)] = (value or []) + [element]
            results.append([kind, key, value if kind == "r" else element])
        return writes, {"type": "txn_ok", "txn": results}

    reply(msg, await transact(program))
