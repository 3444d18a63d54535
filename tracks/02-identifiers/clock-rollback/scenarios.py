"""Clocks jump while nodes run, while they are down, and while they wait for their disks."""
from lib.evidence import happened
from lib.faults import crash
from lib.identifiers import IdClient, parts, set_clock
from sim import check, clock, cluster, disks, fault, figure, gather, heal, now, random, scenario, sleep, start, trace

CHECKS = ["unique", "increasing", "available"]
# At most four requests overlap. Even if each of them syncs twice, that takes 4 * 2 * 5 = 40 ms.
RESPONSE_MS = 50
SYNCS_MAX, AHEAD_MS = 5, 2000
DAY_MS = 86_400_000

marks = {}  # (node, time of a response) -> the highest durable mark at that time


def set_up(nodes=1):
    ids = IdClient()
    cluster(nodes=nodes)
    disks.rules(sync_ms=5, crash="lost")
    return ids


async def request(ids, after=0, node="n1", name="available", within=RESPONSE_MS):
    await sleep(after)
    found = await ids.request(node, name, within)
    lines = disks.durable(node).get("reserved", "").split()
    marks[node, now()] = max([int(line) for line in lines if line.isdigit()], default=0)
    return found


async def restart_in_the_past(ids):
    fault.kill("n1")
    await sleep(100)
    set_clock("n1", ids.began)
    await heal(0)


def judge(ids, **least):
    def explain(earlier, id, later):
        if not any([earlier.done_at <= at <= later.done_at for at in trace.crashes(earlier.node)]):
            return f"{earlier.node} didn't restart in between."
        mark = marks.get((earlier.node, earlier.done_at), 0)
        found = f"the highest durable mark was {mark - ids.began:,} ms" if mark else "no mark was durable"
        side = "The ID's timestamp is below it." if parts(id)[0] < mark else "Timestamps must stay below a durable mark."
        return f"{earlier.node} restarted in between. At the first ID, {found}. {side}"

    ids.check_unique(explain=explain)
    ids.check_increasing(explain)
    happened(**least)


@scenario("n1's clock jumps back by 300 ms", checks=CHECKS, seeds=1)
async def rollback():
    ids = set_up()
    await ids.repeat(["n1"], 300, 100, "available", RESPONSE_MS)
    clock.jump("n1", -300)
    await ids.repeat(["n1"], 400, 100, "available", RESPONSE_MS)
    judge(ids, clock_faults=1)


@scenario("n1's clock moves back while n1 is down", checks=CHECKS, seeds=1)
async def restart():
    ids = set_up()
    for _ in range(3):
        # The third request comes exactly at the end of a reservation of one second.
        await gather(*[request(ids, after) for after in [0, 500, 1000]])
        await restart_in_the_past(ids)
    judge(ids, restarts=3)


@scenario("Requests, a crash and a clock jump arrive during syncs", checks=CHECKS, seeds=1)
async def during_sync():
    ids = set_up()
    await sleep(100)
    doomed = [start(request(ids, after, name=None)) for after in [0, 1]]
    await sleep(2)
    await restart_in_the_past(ids)
    await gather(*doomed, *[request(ids, after) for after in [0, 1, 2, 7]])
    await sleep(3000)
    waiting = start(request(ids))
    await sleep(2)
    clock.jump("n1", 60_000)
    await waiting
    await restart_in_the_past(ids)
    await request(ids)
    judge(ids, restarts=2)


@scenario("The clock jumps back and forth during a sync, and n1 crashes", checks=CHECKS, seeds=1)
async def marks_out_of_order():
    ids = set_up()
    # Two requests reserve time at once, and the second mark is the lower one.
    clock.jump("n1", 60_000)
    first = start(request(ids))
    await sleep(1)
    clock.jump("n1", -60_000)
    second = start(request(ids, name=None))
    await sleep(1)
    clock.jump("n1", 60_000)
    await first
    await sleep(7)  # The second sync ends after 5 ms. A third one is still under way.
    await restart_in_the_past(ids)
    await second
    await request(ids)
    judge(ids, restarts=1)


@scenario("Clocks are correct: n1 has steady load, and n2 restarts", checks=["few-syncs", "timestamps"], seeds=1)
async def cost():
    ids = set_up(2)
    await request(ids, node="n2", name="timestamps")
    await crash("n2", 1)
    await request(ids, node="n2", name="timestamps")
    await ids.repeat(["n1"], 4000, 50, "timestamps", RESPONSE_MS)
    rate = disks.counters("n1")["syncs"] / 4
    reason = f"n1 synced {rate:.1f} times per second for 20 requests per second (expected: at most {SYNCS_MAX})."
    check("few-syncs", rate <= SYNCS_MAX, reason, trace.disk_ops("n1")[:9])
    figure("syncs per second", rate, at_most=SYNCS_MAX)
    figure("ahead of the clock after a restart", ids.check_timestamps(AHEAD_MS), "ms", at_most=AHEAD_MS, optimum=0)
    happened(operations=40, restarts=1)


@scenario("Two nodes restart, and their clocks jump by up to an hour", checks=CHECKS)
async def random_jumps():
    ids = set_up(2)
    for turn in range(12):
        node = random.choice(["n1", "n2"])
        clock.jump(node, random.choice([-1, 1]) * random.choice([10, 1000, 10_000, 3_600_000]))
        if turn % 3 == 2:
            await crash(node, 10)
        await gather(*[request(ids, random.randint(0, 12), node) for _ in range(4)])
    judge(ids, restarts=4, clock_faults=12)


@scenario("n1 crashes between two syncs, and later its clock jumps during many syncs in a row", checks=CHECKS + ["timestamps"], seeds=1)
async def between_syncs():
    ids = set_up()
    first = start(request(ids, name=None))
    await sleep(3)
    clock.jump("n1", random.randint(10_000, 100_000))
    second = start(request(ids, name=None))
    await sleep(3)  # Only the first sync has ended.
    await restart_in_the_past(ids)
    await gather(first, second)
    await request(ids)
    for jumps in [3, 70]:
        set_clock("n1", ids.began + jumps * 10 * DAY_MS)
        earliest, waiting = int(clock.read("n1")), start(request(ids, within=4 * jumps + RESPONSE_MS))
        for _ in range(jumps):
            await sleep(4)
            clock.jump("n1", DAY_MS)
        for id in await waiting:
            reason = f"n1's clock had jumped to {earliest - ids.began:,} ms, but it issued {ids.show(id)} (expected: no earlier time)."
            check("timestamps", parts(id)[0] >= earliest, reason, ids.issued[-1][0])
        set_clock("n1", ids.began)
        await request(ids)
        for _ in range(2):
            await restart_in_the_past(ids)
        await request(ids)
    judge(ids, restarts=5)


@scenario("The clock jumps ahead during a sync, to before or after the new mark", checks=CHECKS + ["timestamps"], seeds=1)
async def jumps_ahead():
    ids = set_up()
    for jump_ms in [100, 990, 1000, random.randint(2000, DAY_MS)]:
        await sleep(3000)
        waiting = start(request(ids))
        await sleep(2)
        clock.jump("n1", jump_ms)
        jumped_at, earliest = now(), int(clock.read("n1"))
        for id in await waiting:
            op = ids.issued[-1][0]
            reason = f"n1's clock showed {earliest - ids.began:,} ms while the request waited, but it issued {ids.show(id)} "
            check("timestamps", op.done_at <= jumped_at or parts(id)[0] >= earliest, reason + "(expected: no earlier time).", op)
        await restart_in_the_past(ids)
        await request(ids)
        set_clock("n1", earliest + 10_000)
    judge(ids, restarts=4)
