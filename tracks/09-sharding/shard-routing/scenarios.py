"""The scenario moves shards without telling the nodes that route requests."""
from lib.evidence import happened
from lib.inputs import large
from lib.requests import describe, open_loop, text
from lib.shards import KEYS, ShardedStore, ShardMover, append_during_move, moves_under_load, retry_after_move
from sim import check, fault, gather, heal, scenario, sleep, start, trace

CHECKS = ["available", "linearizable"]
# With a pause of 50 ms, 2,000 ms have room for 41 attempts.
ATTEMPTS_MAX = 41


@scenario("A shard moves from n1 to n2, and n3 still has the old map", checks=CHECKS, seeds=1)
async def old_map():
    store = ShardedStore(3)
    await store.append("n3", 0)
    await ShardMover().move(0, "n2")
    await store.judge("n3", [0])
    happened(operations=6)


@scenario("A client appends while the shard is frozen", checks=CHECKS, seeds=1)
async def frozen():
    await append_during_move(ShardedStore(3), ShardMover())


@scenario("The owner's response is lost, and the shard moves before the retry", checks=CHECKS, seeds=1)
async def lost_response():
    await retry_after_move(ShardedStore(3), ShardMover())


@scenario("The old owner is switched off, and ten requests follow", checks=["available", "uses-the-cache"], seeds=1)
async def switched_off():
    store = ShardedStore(3)
    await ShardMover().move(0, "n2")
    fault.kill("n1")
    for _ in range(10):
        await store.get("n3", 0)
    store.judge_available(store.ops, "the shard had moved to n2, which was running")
    reads = trace.messages(src="n3", dest="lin-kv")
    reason = f"n3 read the map {len(reads)} times after one move (expected: at most 3 times)."
    check("uses-the-cache", len(reads) <= 3, reason, reads)
    happened(kills=1, operations=14)


@scenario("A move gets stuck, so the shard stays frozen", checks=["gives-up", "refuses"], seeds=1)
async def stuck():
    store, mover = ShardedStore(3), ShardMover()
    await mover.move(0, "n2")
    await mover.send("n2", "freeze", 0)
    for node, code, why in [
        ("n1", 22, "has given the shard away"),
        ("n2", 11, "has frozen the shard"),
        ("n3", 22, "never had the shard"),
    ]:
        op = await mover.caller.call(node, {"type": "apply", "id": node, "op": {"type": "get", "key": KEYS[0]}})
        expected = text({"type": "error", "code": code})
        reason = f"{node} {why}, but a get there got {text(op.body)}. It should get {expected}."
        check("refuses", op.code == code, reason, op)
    await store.append("n3", 0)
    op, attempts = store.ops[0], trace.messages(src="n3", type="apply")
    reason = f"{describe(op)} got {text(op.body)} after {op.took():,.0f} ms. The shard stayed frozen, so the client "
    reason += "should get error 0 (outcome unknown) after about 2,000 ms."
    check("gives-up", op.body is not None and op.code == 0 and op.took() >= 1700, reason, op)
    reason = f"n3 made {len(attempts)} attempts for one request (expected: at most {ATTEMPTS_MAX}, one every 50 ms)."
    check("gives-up", len(attempts) <= ATTEMPTS_MAX, reason, attempts[:5])
    happened(operations=8)


@scenario("Shards keep moving while messages are lost and duplicated", checks=CHECKS)
async def many_moves():
    await moves_under_load(ShardedStore(4), ShardMover())


@scenario("One node retries three requests, and a duplicate arrives over 1,000 requests late", checks=CHECKS, seeds=1)
async def late_duplicate():
    store, mover = ShardedStore(3), ShardMover()
    moving = start(mover.move(0, "n2", copy_ms=60))
    await open_loop(3, 10, lambda _: store.append("n3", 0))
    await moving
    store.judge_available(store.ops, "the shard was frozen for only 60 ms")
    first = trace.messages(type="apply")[:1]
    await sleep(65_000)
    # The shard visits another owner, and returns with the responses to many more requests.
    state = (await mover.send("n2", "freeze", 0))["state"]
    state["responses"].update({f"other-{number}": {"type": "put_ok"} for number in range(large(1030))})
    await mover.send("n2", "install", 0, number=4, state=state)
    for _ in range(3):
        await store.append("n3", 0)
    for message in first:
        await mover.caller.call("n2", {field: message["body"].get(field) for field in ("type", "id", "op")})
    await store.judge("n3", [0])
    happened(operations=12)


@scenario("The owner is silent, and later equal requests wait for long moves", checks=["gives-up", *CHECKS], seeds=1)
async def silent_owner():
    store = ShardedStore(3)
    fault.kill("n1")
    await store.append("n3", 0)
    op = store.ops[0]
    reason = f"The owner was down, and {describe(op)} got {text(op.body)} after {op.took():,.0f} ms "
    reason += "(expected: error 0, outcome unknown, after about 2,000 ms)."
    check("gives-up", op.body is not None and op.code == 0 and op.took() >= 1700, reason, op)
    await heal(10)
    store.ops, mover = [], ShardMover()
    for target in ("n2", "n1"):
        moving = start(mover.move(0, target, copy_ms=1600))
        await gather(*[store.call("n3", {"type": "append", "key": KEYS[0], "value": "+"}) for _ in range(2)])
        await moving
    await store.get("n3", 0)
    store.judge_available(store.ops, "all nodes were running, and the shard was frozen for only 1,600 ms")
    op = store.ops[-1]
    reason = f"After four appends of +, {describe(op)} got {text(op.body)} (expected: value ++++)."
    check("linearizable", not all(each.ok for each in store.ops) or op.body.get("value") == "++++", reason, op)
    happened(kills=1)
