"""Clients read at fixed timestamps while others write, on nodes with skewed clocks and slow disks."""
from lib.crash_sweep import crash_anywhere
from lib.evidence import happened
from lib.faults import crash, pause
from lib.inputs import numbers
from lib.outages import LONG_MS
from lib.overlap import at_once
from lib.requests import describe, text
from lib.versioned_stores import OWNERS, Store
from lib.walks import take_steps, walk_hunt
from sim import check, client, clock, constant, disks, gather, heal, net, random, scenario, sleep, start, uniform

CHECKS = ["past-readable", "repeatable", "causal", "durable"]


def start_store(latency, skews, sync_ms=5):
    return Store(latency, skews, "durable", "past-readable", sync_ms)


async def put(store, caller, key, value, seen=None, may_fail=False):
    seen = seen or [0, 0]
    op = await store.write(caller, {"type": "put", "key": key, "value": value, "seen": seen}, may_fail)
    if op is None:
        return seen
    reason = f"{describe(op)} got the timestamp {op.body['stamp']}. Expected: one above `seen`."
    check("causal", op.body["stamp"] > seen, reason, witness=op)
    return op.body["stamp"]


async def read_at(store, caller, keys, stamp, node="n3", may_fail=False):
    return await store.read(caller, node, {"type": "read_at", "keys": keys, "stamp": stamp}, may_fail)


def judge(store, missing="past-readable"):
    for op, key, value, write in store.wrong_values():
        got = f"{describe(op)} returned {value} for {key}"
        if write is None:
            check("past-readable", False, f"{got}. Expected: None, because the key had no version yet.", witness=op)
            continue
        source = f"{describe(write)} got the timestamp {write.body['stamp']}"
        if write.done_at > op.sent_at:
            reason = f"{got}. But {source}, which isn't above the read's. So that snapshot changed after it was read."
            check("repeatable", False, reason, witness=[op, write])
        else:
            check(missing, False, f"{got} (expected: {write.request['value']}). {source}.", witness=[write, op])
    for name in CHECKS:
        check(name, True)


@scenario("A report reads the past after the price has changed", checks=CHECKS)
async def past():
    store, writer, reader = start_store(constant(10), [0, 0, 0]), client(), client()
    stamps = []
    for key, value in [("price", 10), ("stock", 5), ("price", 12), ("stock", 0), ("price", 9)]:
        await sleep(20)
        stamps.append(await put(store, writer, key, value, stamps[-1] if stamps else None))
    for stamp in [stamps[1], stamps[0], [stamps[0][0] - 1, 9], stamps[2], stamps[4]]:
        await read_at(store, reader, ["price", "stock", "title"], stamp, "n2")
    judge(store)
    happened(ok_operations=10)


@scenario("n1's wall clock is 300 ms ahead of the others", checks=CHECKS)
async def slow_clocks():
    store, writer, reader = start_store(constant(10), [150, -150, -150]), client(), client()
    seen = await put(store, writer, "price", 8)
    await put(store, writer, "advert", "now 8", [seen[0], seen[1] + 5])
    for value in [5, 4]:
        await read_at(store, reader, ["stock"], [int(clock.read("n1")), 6], "n1")
        await put(store, writer, "stock", value)
    await read_at(store, reader, ["price", "advert", "stock"], seen)
    seen = await put(store, writer, "stock", 3)
    await put(store, writer, "stock", 2, [1, 0])
    for stamp in [seen, [seen[0], seen[1] + 9]]:
        await read_at(store, reader, ["stock"], stamp)
    judge(store)
    happened(ok_operations=11)


@scenario("Reads arrive while a slow disk saves three writes", checks=[*CHECKS, "no-needless-wait"])
async def slow_disk():
    store, writer, reader = start_store(constant(5), [0, 0, 0], sync_ms=100), client(), client()
    await put(store, writer, "price", 10)
    ms, work = int(clock.read("n1")) + 200, []
    # A hybrid clock gives these writes the counts 1, 11 and 21.
    for key, value, count in [("title", "Tea", 0), ("price", 11, 10), ("price", 12, 20)]:
        work.append(start(put(store, writer, key, value, [ms, count])))
        await sleep(2)
    for key, count in [("price", 10), ("price", 11), ("price", 15), ("price", 30), ("title", 30)]:
        work.append(start(read_at(store, reader, [key], [ms, count])))
    await gather(*work)
    judge(store)
    for op in store.reads:
        write = store.newest(op.request["keys"][0], op.request["stamp"])
        # Two messages take 10 ms, and a program that polls gets 25 ms more.
        due = max(op.sent_at, write.done_at if write else 0) + 35
        reason = f"{describe(op)} got its response at {op.done_at:,.0f} ms (expected: by {due:,.0f} ms). "
        reason += "Only writes of the same key, up to the read's timestamp, may delay a read."
        check("no-needless-wait", op.done_at <= due, reason, witness=op)
    happened(ok_operations=9)


@scenario("A write arrives while a read waits", checks=[*CHECKS, "no-needless-wait"])
async def waiting_read():
    store, writer, reader = start_store(constant(5), [0, 0, 0], sync_ms=100), client(), client()
    first = start(put(store, writer, "price", 10))
    reading = start(read_at(store, reader, ["price"], [int(clock.read("n1")) + 300, 0]))
    await sleep(50)
    await gather(first, put(store, writer, "price", 11))
    op = await reading
    judge(store)
    if op:
        # The first save ends at 100 ms, and the second at 200 ms.
        reason = f"{describe(op)} got its response at {op.done_at:,.0f} ms (expected: by 135 ms). It must not wait for a write that "
        reason += "began after it."
        check("no-needless-wait", op.done_at <= 135, reason, witness=op)
    happened(ok_operations=3)


@scenario("n1 crashes during a save, and again just after one", checks=CHECKS)
async def crashes():
    store, writer, reader = start_store(constant(5), [0, 0, 0], sync_ms=100), client(), client()
    await put(store, writer, "price", 10)
    stamp = [int(clock.read("n1")) + 50, 0]
    writing = start(put(store, writer, "price", 11, may_fail=True))
    reading = start(read_at(store, reader, ["price"], stamp, may_fail=True))
    await sleep(50)
    await crash("n1", 20)
    await gather(writing, heal(600))
    before, after = await reading, await read_at(store, reader, ["price"], stamp)
    if before and after:
        reason = f"{describe(before)} returned {before.body['values']}. After n1's crash, the same read returned "
        reason += f"{after.body['values']}."
        check("repeatable", before.body["values"] == after.body["values"], reason, witness=[before, after])
    stamp = await put(store, writer, "price", 12)
    await crash("n1", 20)
    await heal(600)
    await read_at(store, reader, ["price"], stamp)
    judge(store, missing="durable")
    happened(kills=2, ok_operations=4)


async def write_at_random(store, first):
    caller, seen = client(), None
    for value in range(first, first + 10):
        seen = await put(store, caller, random.choice(list(OWNERS)), value, seen)
        await sleep(random.randint(20, 100))


async def read_at_random(store):
    caller = client()
    for _ in range(8):
        node = random.choice(store.nodes)
        stamp = [int(clock.read(node)) - random.choice([0, 0, 30, 100]), random.randint(0, 2)]
        await read_at(store, caller, random.sample(list(OWNERS), 2), stamp, node, may_fail=True)
        await sleep(random.randint(0, 40))


@scenario("Six clients, lost messages and a paused node", checks=CHECKS)
async def random_load():
    store = start_store(uniform(5, 20), [random.randint(-100, 100) for _ in range(3)], sync_ms=15)
    net.loss(1, 20)
    load = [start(write_at_random(store, first)) for first in [100, 200, 300]]
    load += [start(read_at_random(store)) for _ in range(3)]
    await sleep(random.randint(100, 400))
    await pause(random.choice(store.nodes), 150)
    await gather(*load)
    await heal(0)
    await read_at(store, client(), list(OWNERS), [int(clock.true_time()) + 100, 0])
    judge(store)
    happened(ok_operations=36, pauses=1)


@scenario("A key has many versions, and a read waits for half of them", checks=CHECKS, seeds=1)
async def many_versions():
    store, writer, reader = start_store(constant(1), [0, 0, 0], sync_ms=1), client(), client()
    values = numbers(110)
    stamps = [await put(store, writer, "price", value) for value in values[:55]]
    await sleep(30 * LONG_MS)
    disks.rules(sync_ms=5)
    writing = start(gather(*[put(store, writer, "price", value) for value in values[55:]]))
    await read_at(store, reader, ["price"], [int(clock.read("n1")) + 100, 0])
    await writing
    await read_at(store, reader, ["price"], stamps[0])
    for value in ["Tea", "", "Tea", "Tea", None, [], False]:
        await read_at(store, reader, ["title"], await put(store, writer, "title", value))
    disks.rules(sync_ms=6000)
    writing = start(store.write(writer, {"type": "put", "key": "title", "value": "Jam"}, timeout=7000))
    await sleep(10)
    op = await reader.call("n1", {"type": "read_version", "key": "title", "stamp": [int(clock.read("n1")) + 200, 0]}, timeout=7000)
    reason = f"n1 needed 6 s to save the earlier value Jam. Meanwhile, {describe(op)} got {text(op.body)} (expected: Jam)."
    check("repeatable", op.ok and op.body.get("value") == "Jam", reason, witness=op)
    await writing
    judge(store)
    happened(operations=100)


def judge_repeats(store):
    """Unlike `judge`, this also covers the values of writes that got no response."""
    first_reads = {}
    for op in store.reads:
        for key in op.request["keys"]:
            first = first_reads.setdefault(f"{key} at {op.request['stamp']}", op)
            before, after = first.body["values"].get(key), op.body["values"].get(key)
            if before != after:
                reason = f"{describe(first)} returned {before} for {key}, but {describe(op)} returned {after}."
                check("repeatable", False, f"{reason} Expected: the same value.", witness=[first, op])


async def walk():
    store, caller, values = start_store(uniform(1, 8), [0, 100, -100]), client(), list(range(200, 0, -1))
    keys = ["price", "title"]  # n1 owns both.
    stamps = [await put(store, caller, "price", values.pop())]

    def random_stamp():
        if random.randrange(2):
            return random.choice(stamps[-4:])
        return [int(clock.read("n1")) + random.choice([-20, 0, 30, 200]), random.randint(0, 2)]

    async def write(may_fail):
        seen = random.choice([None, random_stamp()])
        stamps.append(await put(store, caller, random.choice(keys), values.pop(), seen, may_fail))

    async def read(may_fail):
        stamps.append(random_stamp())
        await read_at(store, caller, random.sample(keys, random.randint(1, 2)), stamps[-1], may_fail=may_fail)

    async def burst(has_crash):
        disks.rules(sync_ms=random.choice([5, 30]), crash=random.choice(["lost", "lost", "kept"]))
        known = len(store.reads)
        work = at_once([random.choice([write, read])(has_crash) for _ in range(random.randint(3, 6))], 40)
        await (crash_anywhere("n1", work, 60) if has_crash else work)
        await heal(600)  # After a restart, n1 refuses requests for 500 ms.
        for op in store.reads[known:]:
            await read_at(store, caller, op.request["keys"], op.request["stamp"])
        await read_at(store, caller, keys, [int(clock.read("n1")), 0])

    await take_steps(10, [lambda: burst(False), lambda: burst(True)])
    judge(store)
    judge_repeats(store)


walk_hunt("Reads race with saves, n1 crashes, and the reads are repeated", CHECKS, walk)
