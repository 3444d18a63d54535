"""Transactions with two-phase locking and two-phase commit, over groups that are replicated with Raft.

The node that gets a transaction is its coordinator. It asks each group to prepare: to lock its keys and run its steps.
A group refuses if a key is locked. Nobody waits for a lock, so there is no deadlock.

The coordinator stores nothing. One of the groups is the transaction's home, and the first decision that reaches the
home counts. A group that has waited too long proposes an abort there, and so learns the outcome. That is why the
coordinator can crash for good.
"""
import random
from asyncio import gather

from groups import MY_GROUP, call_group, group_of, raft, shard
from raft import error
from sim import node, reply, sleep

WATCH_MS = 400


@node.on("txn")
async def on_txn(msg: dict) -> None:
    steps = msg["body"]["txn"]
    reply(msg, await coordinate(steps) if steps else {"type": "txn_ok", "txn": []})


async def coordinate(steps: list[list]) -> dict:
    txid = f"{node.id} {random.getrandbits(48)}"
    parts: dict[int, list] = {}
    for step in steps:
        parts.setdefault(group_of(step[1]), []).append(step)
    home = MY_GROUP if MY_GROUP in parts else min(parts)

    prepare = {"type": "prepare", "txid": txid, "home": home}
    votes = await gather(*[call_group(group, {**prepare, "steps": part}) for group, part in parts.items()])
    if any(vote["type"] == "error" for vote in votes):
        # Only the coordinator ever proposes a commit, so it can abort without asking the home.
        await gather(*[decide(group, txid, False) for group in parts])
        return error(30)

    is_committed = await decide(home, txid, True)
    if is_committed is None:
        return error(0)
    await gather(*[decide(group, txid, is_committed) for group in parts if group != home])
    if not is_committed:
        return error(30)
    results = {group: list(vote["results"]) for group, vote in zip(parts, votes)}
    return {"type": "txn_ok", "txn": [results[group_of(step[1])].pop(0) for step in steps]}


async def decide(group: int, txid: str, commit: bool) -> bool | None:
    """Proposes an outcome to a group. Returns the outcome that counts there, or None if the group doesn't respond."""
    response = await call_group(group, {"type": "decide", "txid": txid, "commit": commit})
    return response.get("commit")


@node.start
async def watch() -> None:
    """Ends transactions that are still prepared at two looks in a row, because their coordinator may have crashed."""
    seen = []
    while True:
        await sleep(WATCH_MS)
        if raft.is_leader():
            await gather(*[resolve(txid, shard.prepared[txid]["home"]) for txid in seen if txid in shard.prepared])
        seen = list(shard.prepared)


async def resolve(txid: str, home: int) -> None:
    is_committed = await decide(home, txid, False)
    if is_committed is not None:
        await decide(MY_GROUP, txid, is_committed)
