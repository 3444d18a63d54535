"""A sharded store in which ownership travels with the data. Each group runs Multi-Paxos.

There is no sequence of configurations that every group must go through. A change
only replaces the plan in lin-kv. Each group keeps comparing its shards with the
newest plan that it knows, and hands over those that belong elsewhere. It may skip
plans, and it needs no controller to finish a move.
"""
from collections.abc import Awaitable, Callable
from functools import partial

from paxos import OUTCOME_UNKNOWN, Replica
from plans import GROUPS, OWN_GROUP, SHARDS, TIMEOUT_MS, Plans
from shards import NOT_HERE, Shards
from sim import after, crypto, every, mailbox, node, now, reply, rpc, sleep
from store import PRECONDITION_FAILED, to_command

REQUEST_MS = 450
CHANGE_MS = 2800
RECONCILE_MS = 250
RETRY_MS = 50
MAX_SEEN = 5000

plans = Plans()
shards = Shards()
replica = Replica(shards, GROUPS[OWN_GROUP])

leaders = dict.fromkeys(GROUPS, 0)  # by group, the index of the node that last served a command
idle_sessions: list[dict] = []
seen: dict[tuple[str, int], bool] = {}  # the latest requests of clients, oldest first
handing_over: set[int] = set()


# Commands for groups

def submit(command: dict, respond: Callable[[dict], None]) -> None:
    if command["type"] == "adopt":
        plans.remember(command["plan"])
    replica.submit(command, respond, read_only=command["type"] == "read")


@node.on("command")
def on_command(msg: dict) -> None:
    submit(msg["body"]["command"], lambda result: reply(msg, result))


async def call_node(dest: str, command: dict) -> dict:
    if dest != node.id:
        response = await rpc(dest, {"type": "command", "command": command}, TIMEOUT_MS)
        return {field: response[field] for field in response if field not in ("msg_id", "in_reply_to")}
    results = mailbox()
    submit(command, lambda result: results.put(result))
    return await results.take(TIMEOUT_MS)


async def call_group(group: str, command: dict) -> dict | None:
    """Try each node of the group once. Every command is safe to repeat."""
    members, first = GROUPS[group], leaders[group]
    for attempt in range(len(members)):
        index = (first + attempt) % len(members)
        try:
            result = await call_node(members[index], command)
        except TimeoutError:
            continue
        if result.get("code") not in (0, 11):
            leaders[group] = index
            return result
    return None


# Requests of clients

def serve(kind: str, handler: Callable[[dict], Awaitable[dict]]) -> None:
    """Register a handler that returns its response. A second copy of a message is ignored."""

    @node.on(kind)
    async def on_request(msg: dict) -> None:
        identity = (msg["src"], msg["body"]["msg_id"])
        if identity in seen:
            return
        seen[identity] = True
        if len(seen) > MAX_SEEN:
            del seen[next(iter(seen))]
        try:
            reply(msg, await handler(msg["body"]))
        except TimeoutError:
            reply(msg, OUTCOME_UNKNOWN)


async def access_key(body: dict) -> dict:
    command = to_command(body)
    if command["type"] == "read" or "client" in command:
        return await route(command)
    # The request borrows a session of this node, so that the node can repeat it safely.
    session = idle_sessions.pop() if idle_sessions else {"client": crypto.hex(crypto.random_bytes(6)), "seq": 0}
    session["seq"] += 1
    try:
        return await route({**command, **session})
    finally:
        idle_sessions.append(session)


async def route(command: dict) -> dict:
    deadline = now() + REQUEST_MS
    plan = plans.newest or await plans.fetch(deadline)
    while True:
        result = await call_group(plan["owners"][command["key"] % SHARDS], command)
        if result is not None and result != NOT_HERE:
            return result
        await sleep(RETRY_MS)
        plan = await plans.fetch(deadline)


async def query(_body: dict) -> dict:
    plan = await plans.fetch(now() + REQUEST_MS)
    return {"type": "query_ok", "owners": plan["owners"]}


async def change_members(body: dict) -> dict:
    deadline = now() + CHANGE_MS
    if not await plans.change(body["group"], body["type"] == "join", deadline):
        return PRECONDITION_FAILED
    while not await is_carried_out(await plans.fetch(deadline)):
        await sleep(RETRY_MS)
    return {"type": body["type"] + "_ok"}


async def is_carried_out(plan: dict) -> bool:
    """Return whether all members have their shards, and will ignore older plans."""
    for group in sorted(set(plan["owners"])):
        result = await call_group(group, {"type": "adopt", "plan": plan})
        if result is None or result["version"] != plan["version"] or not result["complete"]:
            return False
    return True


serve("read", access_key)
serve("write", access_key)
serve("cas", access_key)
serve("query", query)
serve("join", change_members)
serve("leave", change_members)


# Moving shards

async def reconcile() -> None:
    if shards.has_garbage:
        shards.has_garbage = False
        await replica.compact()
    try:
        plan = await plans.fetch(now() + RECONCILE_MS)
    except TimeoutError:
        return
    if not replica.is_leader():
        return
    if plan["version"] > shards.plan["version"]:
        await call_group(OWN_GROUP, {"type": "adopt", "plan": plan})
    for shard, handoff in enumerate(shards.handoffs):
        if handoff and shard not in handing_over:
            handing_over.add(shard)
            after(0, partial(hand_over, shard, handoff))


async def hand_over(shard: int, handoff: dict) -> None:
    move = {"shard": shard, "epoch": handoff["epoch"]}
    receive = {"type": "receive", **move, "state": handoff["state"], "plan": shards.plan}
    if await call_group(handoff["to"], receive):
        await call_group(OWN_GROUP, {"type": "forget", **move})
    handing_over.remove(shard)


@node.start
def start_reconciling() -> None:
    every(RECONCILE_MS, reconcile)
