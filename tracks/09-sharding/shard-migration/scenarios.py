"""The scenario is the controller. Its requests arrive twice or late, and nodes crash as soon as they respond."""
from lib.evidence import happened
from lib.faults import crash
from lib.inputs import large
from lib.requests import text
from lib.shards import ShardedStore, ShardMover, append_during_move, moves_under_load, retry_after_move
from sim import check, disks, gather, heal, random, scenario, sleep, start, view, wait_for

CHECKS = ["linearizable", "available"]
SAVE_FIRST = " Change the record and then save it before every response, also for a duplicate."


async def repeat(mover, old, name, expected, advice=""):
    """Sends an earlier request again. The response must have the expected fields."""
    op = await mover.caller.call(old.node, old.request)
    is_right = op.body is not None and all(op.body.get(field) == value for field, value in expected.items())
    reason = f"The {op.request['type']} with number {op.request['number']} reached {op.node} again at "
    reason += f"{op.sent_at:,.0f} ms, and got {text(op.body)} (expected: {text(expected)})."
    check(name, is_right, reason + advice, op)


async def send_twice_and_crash(mover, node, kind, **fields):
    """The duplicate arrives while the disk is busy with the first request. The node crashes after one response."""
    calls = [start(mover.send(node, kind, 0, **fields)) for _ in range(2)]
    await wait_for(delivered=True, src=node, dest="controller", timeout=500)
    await crash(node, 10)
    first, second = await calls[0], await calls[1]
    return first or second


@scenario("A client appends while the shard moves from n1 to n2", checks=CHECKS, seeds=1)
async def one_move():
    await append_during_move(ShardedStore(3), ShardMover())


@scenario("The old owner's response is lost, and the retry reaches the new owner", checks=CHECKS, seeds=1)
async def lost_response():
    await retry_after_move(ShardedStore(3), ShardMover())


@scenario("Each request of a move arrives a second time", checks=[*CHECKS, "accepts-duplicates"], seeds=1)
async def duplicates():
    store, mover = ShardedStore(3), ShardMover()
    await store.append("n3", 0)
    frozen = await mover.send("n1", "freeze", 0)
    await repeat(mover, mover.ops[0], "accepts-duplicates", {"type": "freeze_ok", "state": frozen.get("state")})
    await mover.move(0, "n2")
    await store.append("n3", 0)
    freeze, install, drop = mover.ops[1:]
    await repeat(mover, freeze, "accepts-duplicates", {"type": "freeze_ok", "state": None})
    await repeat(mover, install, "accepts-duplicates", {"type": "install_ok"})
    await repeat(mover, drop, "accepts-duplicates", {"type": "drop_ok"})
    await store.judge("n3", [0])
    happened(operations=12)


@scenario("The shard moves back to n1, and then the first move arrives again", checks=[*CHECKS, "refuses-old"], seeds=1)
async def late_requests():
    store, mover = ShardedStore(3), ShardMover()
    for target in ["n2", "n1"]:
        await store.append("n3", 0)
        await mover.move(0, target)
    for old in mover.ops[:3]:
        await repeat(mover, old, "refuses-old", {"type": "error", "code": 22})
    reason = "n2 has shard 0 after the drop of move 3 and a late install of move 2 (expected: the shard stays dropped)."
    check("refuses-old", 0 not in (view("n2") or {}).get("stored", []), reason)
    await store.judge("n3", [0])  # A restart would undo changes that were only in memory.
    for node in ["n1", "n2"]:
        await crash(node, 10)
    await sleep(1)
    for old in mover.ops[:3]:
        await repeat(mover, old, "refuses-old", {"type": "error", "code": 22}, " The number must survive a crash.")
    await store.judge("n3", [0])
    happened(operations=17, restarts=2)


@scenario("Each request arrives twice, and the node crashes when it responds", checks=["durable", *CHECKS], seeds=1)
async def crashes():
    store, mover = ShardedStore(3), ShardMover()
    await store.append("n3", 0)
    disks.rules(sync_ms=20)
    frozen = await send_twice_and_crash(mover, "n1", "freeze")
    appending = start(store.append("n3", 0))
    await sleep(50)
    reason = "n1 got the freeze and crashed. After its restart, an append didn't have to wait "
    check("durable", len(store.ops) == 1, reason + "(expected: still frozen)." + SAVE_FIRST, store.ops[-1])
    for node, kind, fields in [("n2", "install", {"state": frozen.get("state")}), ("n1", "drop", {})]:
        await send_twice_and_crash(mover, node, kind, **fields)
        await sleep(1)
        has_shard = 0 in (view(node) or {}).get("stored", [])
        reason = f"{node} got the {kind} of shard 0 and crashed. After its restart, it "
        reason += "still has the shard's state." if has_shard else "doesn't have the shard."
        check("durable", has_shard == (kind == "install"), reason + SAVE_FIRST, mover.ops[-2:])
    await mover.publish(0, "n2")
    await heal(0)
    await appending
    await store.judge("n3", [0])
    happened(restarts=3)


@scenario("Shards keep moving while messages are lost and duplicated", checks=CHECKS)
async def many_moves():
    await moves_under_load(ShardedStore(4), ShardMover())


@scenario("Two shards leave n1 at once, in moves with different numbers", checks=CHECKS, seeds=1)
async def two_shards():
    store, mover, lower = ShardedStore(3), ShardMover(), random.randint(5, 500)

    async def move(shard, number):
        frozen = await mover.send("n1", "freeze", shard, number=number)
        await mover.send("n2", "install", shard, number=number, state=frozen.get("state"))
        await mover.send("n1", "drop", shard, number=number)
        await mover.publish(shard, "n2")

    for shard in (0, 3):
        await store.append("n3", shard)
    await gather(move(0, lower + 1), move(3, lower))
    await store.judge("n3", [0, 3])
    happened(operations=12)


@scenario("A large shard comes and goes, and earlier requests keep arriving", checks=["linearizable", "refuses-old"], seeds=1)
async def large_shard():
    ShardedStore(2)
    mover = ShardMover()
    for number, size in [(9, 0), (255, 1), (65_535, 0), (999_999, large(1030))]:
        keys = [str(index) for index in range(size)]
        state = {"data": dict.fromkeys(keys, ""), "responses": {key: {"type": "put_ok"} for key in keys}}
        await mover.send("n2", "install", 0, number=number, state=state)
        found = (await mover.send("n2", "freeze", 0, number=number + 1)).get("state")
        reason = f"n2 installed {size} keys and {size} responses in move {number}, but the freeze of the next move "
        check("linearizable", found == state, reason + "didn't return them (expected: the same state).", mover.ops[-2:])
        for old in mover.ops[-3:-1] * 2 if size < 2 else []:
            await repeat(mover, old, "refuses-old", {"type": "error", "code": 22}, f" n2 had seen move {number + 1}.")
        await mover.send("n2", "drop", 0, number=number + 1)
    happened(operations=20)
