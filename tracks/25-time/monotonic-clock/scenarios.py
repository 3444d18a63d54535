"""Jobs run while wall clocks are set, a node is paused, and another one restarts."""
from lib.evidence import happened
from lib.faults import crash, pause
from lib.requests import describe, text
from sim import check, client, clock, cluster, gather, heal, random, scenario, sleep, start, trace

CHECKS = ["durations", "dates"]


def is_near(value, expected, ms):
    return isinstance(value, (int, float)) and abs(value - expected) <= ms


async def job(caller, node, ms):
    began = clock.read(node)
    op = await caller.call(node, {"type": "job", "ms": ms}, timeout=5000 if ms < 4000 else 2 * ms)
    if not check("durations", op.ok, f"{describe(op)} got {text(op.body)}.", witness=op):
        return
    took, date, wall = op.body.get("took"), op.body.get("finished_at"), clock.read(node)
    # Clients have no latency. Both readings of a clock are rounded to whole ms.
    reason = f"{describe(op)} took {op.took():,.0f} ms, but {node} reported {took} ms."
    moved = wall - began - op.took()
    if abs(moved) > 2:
        reason += f" Its wall clock was set {'back' if moved < 0 else 'forward'} by {abs(moved):,.0f} ms meanwhile."
    if any(op.sent_at < other["sent_at"] < op.done_at for other in trace.messages(dest=node, type="job")[-1:]):
        reason += " Another job began during this one."
    check("durations", is_near(took, op.took(), 2), reason, witness=op)
    reason = f"{describe(op)} ended when {node}'s wall clock showed {int(wall)}, but `finished_at` was {date}."
    check("dates", is_near(date, wall, 1), reason, witness=op)


@scenario("The wall clock is set back during a job", checks=CHECKS)
async def set_back():
    cluster(nodes=1)
    caller = client()
    await job(caller, "n1", 120)
    running = start(job(caller, "n1", 120))
    await sleep(50)
    clock.jump("n1", -600)
    await running
    happened(ok_operations=2, clock_faults=1)


@scenario("Jobs overlap, and the wall clock is set forward", checks=CHECKS)
async def overlap():
    cluster(nodes=1)
    caller = client()
    first = start(job(caller, "n1", 1250))
    await sleep(random.randint(100, 300))
    clock.jump("n1", 2000)
    await job(caller, "n1", 70)
    await first
    await job(caller, "n1", 0)
    happened(ok_operations=3, clock_faults=1)


async def jobs(node, count):
    caller = client()
    for _ in range(count):
        await job(caller, node, random.randint(50, 900))


async def set_clocks(nodes):
    # Jobs end at whole ms, so no clock is set at the moment at which a job ends.
    await sleep(0.5)
    for _ in range(8):
        await sleep(random.randint(100, 300))
        clock.jump(random.choice(nodes), random.choice([-500, -20, 20, 2000]))


@scenario("Clocks are set at random, n3 is paused, and n2 restarts", checks=CHECKS)
async def random_jumps():
    nodes = cluster(nodes=3)
    for node in nodes:
        clock.skew(node, random.randint(-5000, 5000))
    load = [start(jobs(node, 4)) for node in nodes + nodes]
    setting = start(set_clocks(nodes))
    await sleep(150)
    await pause("n3", 1000)
    await gather(setting, *load)
    await crash("n2", 100)
    await heal(100)
    await jobs("n2", 2)
    happened(ok_operations=26, clock_faults=8, kills=1, pauses=1)


@scenario("A job takes over 20 minutes, while many others run and the clock goes back a year", checks=CHECKS, seeds=1)
async def long_job():
    cluster(nodes=1)
    caller = client()
    running = start(job(caller, "n1", random.randint(1_200_000, 1_500_000)))
    for _ in range(3):
        await gather(*[job(caller, "n1", random.randint(0, 9)) for _ in range(45)])
    clock.jump("n1", -365 * 86_400_000)
    await running
    happened(operations=1)
