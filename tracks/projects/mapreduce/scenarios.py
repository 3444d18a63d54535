"""A client runs jobs while workers crash or slow down, and the coordinator restarts."""
from lib.adversary import Adversary
from lib.contracts import Contract
from lib.job_runner import Job, Runner, disjoint_job, falsy_job, random_job
from lib.outside import show_costs, show_recovery
from sim import check, cluster, fault, figure, gather, heal, hunt, net, now, random, scenario, sleep, start, trace
from sim import uniform, wait_for

CHECKS = ["responses", "result", "finishes"]
SMALL_JOB_MS = 10_000


async def begin(count=5):
    runner = Runner(cluster(nodes=count, latency=uniform(1, 10)))
    await sleep(1000)
    return runner


async def small_jobs(runner):
    """Three jobs at once, whose splits have the same names."""
    await gather(*[runner.run(random_job(name, 4, 6, 4), SMALL_JOB_MS) for name in ["index", "links", "visits"]])


# Stage 1


@scenario("A job counts the words of three texts", checks=CHECKS)
async def word_count():
    runner = await begin(1)
    texts = {"fable": "the fox saw the dog", "blank": "", "sequel": "the dog ran"}
    splits = {name: (100, [[word, 1] for word in text.split()]) for name, text in texts.items()}
    await runner.run(Job("words", splits, lambda values: sum([v for v in values if isinstance(v, int)])), SMALL_JOB_MS)


@scenario("A job has no splits, and three jobs run at the same time", checks=CHECKS)
async def several_jobs():
    runner = await begin(1)
    await runner.run(Job("nothing", {}), SMALL_JOB_MS)
    await small_jobs(runner)


@scenario("Some values and results are 0 or empty text", checks=CHECKS)
async def zero_results():
    runner = await begin(1)
    await runner.run(falsy_job("accounts"), SMALL_JOB_MS)


# Stage 2

WORKERS = ["n2", "n3", "n4", "n5"]
# Four workers map for at most 5,000 / 4 + 400 ms. If a hash gives one of them 27 of the 48 keys, it reduces for
# 2,700 ms. That leaves 650 ms for messages. With one phase on a single node, a job takes at least 5,800 ms.
PARALLEL_MS = 5000


def standard_job():
    return random_job("standard", 20, 48, 8)


@scenario("Five nodes run the standard job", checks=CHECKS + ["thrifty"])
async def parallel():
    runner, job = await begin(), standard_job()
    op = await runner.run(job, PARALLEL_MS)
    runner.check_waste(job)
    if op.ok:
        show_costs()


@scenario("Five nodes run three jobs at the same time, and one without splits", checks=CHECKS)
async def parallel_jobs():
    runner = await begin()
    await gather(small_jobs(runner), runner.run(Job("nothing", {}), SMALL_JOB_MS))


# Stage 3

# A node that reduces 27 of the 48 keys and has mapped a quarter itself receives 42% of the pairs.
# A node that collects all pairs receives at least 75%.
RECEIVED_MAX = 200_000 * 60 // 100


@scenario("The standard job has 200 kB of values", checks=CHECKS + ["shuffle"])
async def large_values():
    runner, nodes = await begin(), ["n1"] + WORKERS
    op = await runner.run(random_job("standard", 20, 48, 50, characters=200), PARALLEL_MS)
    received = {
        node: [m for m in trace.messages(dest=node) if m["src"] in nodes and m["src"] != node and m["sent_at"] >= op.sent_at]
        for node in nodes
    }
    sizes = {node: sum([message["bytes"] for message in messages]) for node, messages in received.items()}
    busiest = max(nodes, key=lambda node: sizes[node])
    reason = f"{busiest} received {sizes[busiest]:,} bytes from other nodes during the job (expected: at most {RECEIVED_MAX:,})."
    check("shuffle", sizes[busiest] <= RECEIVED_MAX, reason, sorted(received[busiest], key=lambda m: -m["bytes"])[:3])
    figure("most bytes received by one node", sizes[busiest], at_most=RECEIVED_MAX)


# Stage 4

# Two workers need 4.9 s for the whole job. The rest is for lost work, and for noticing two crashes.
CRASHES_MS = 12_000


async def after_calls(kind, count):
    """Waits until the runner has finished so many more calls."""
    await wait_for(sent=f"{kind}_ok", src="runner", nth=count, timeout=6000)


def pick_worker(runner, besides=None):
    """A worker that has made calls, if there is one, because only such a worker has something to lose."""
    candidates = [node for node in WORKERS if node != besides and not trace.crashes(node)]
    active = {call["src"] for call in runner.calls}
    return random.choice([node for node in candidates if node in active] or candidates)


async def crash_worker(victim, restarts):
    fault.kill(victim, disk="erase")
    if restarts:
        # This is too short for a timeout, so the others never see the worker as dead.
        await sleep(20)
        fault.restart(victim)


@scenario("Two workers crash during the map calls, and one of them restarts", checks=CHECKS + ["thrifty"])
async def crashes_in_map():
    runner, job = await begin(), standard_job()
    running = start(runner.run(job, CRASHES_MS))
    for restarts in random.sample([True, False], 2):
        await after_calls("map", random.randint(6, 8))
        await crash_worker(pick_worker(runner), restarts)
    await running
    runner.check_waste(job)


@scenario("One worker crashes before the shuffle, and one during the reduce calls", checks=CHECKS + ["thrifty"])
async def crashes_in_reduce():
    runner, job = await begin(), standard_job()
    running = start(runner.run(job, CRASHES_MS))
    await after_calls("map", 20)
    crashed, restarts = now(), random.random() < 0.5
    await crash_worker(pick_worker(runner, besides=runner.calls[-1]["src"] if runner.calls else None), restarts)
    await after_calls("reduce", random.randint(24, 40))
    await crash_worker(pick_worker(runner), not restarts)
    op = await running
    runner.check_waste(job)
    show_recovery(op.done_at - crashed if op.ok else None)


@scenario("Messages are lost, and a worker is cut off for 2 s", checks=CHECKS)
async def bad_network():
    runner = await begin()
    net.loss(1, 10)
    running = start(runner.run(standard_job(), 20_000))
    # The worker returns with output that others have computed again in the meantime.
    await after_calls("map", random.randint(5, 8))
    victim = pick_worker(runner)
    cut = net.partition([victim], ["n1"] + [node for node in WORKERS if node != victim])
    await sleep(2000)
    net.heal(cut)
    await running
    await heal(0)


def any_job():
    return standard_job() if random.random() < 0.5 else random_job("small", random.choice([2, 4, 6]), random.choice([1, 6, 6]), 4)


async def attack(job, contract):
    await sleep(random.randint(0, 130 * len(job.splits)))
    await Adversary(["n1", *WORKERS], contract.but(recovery_ms=500, crashes_in_handlers=True)).run()


async def run_other_job(runner: Runner) -> None:
    """Its splits have the same names as those of the first job."""
    await sleep(random.randint(0, 2000))
    await runner.run(random_job("other", 4, 6, 4), HUNT_MS)


async def hunt_job(contract):
    runner, job = await begin(), any_job()
    if contract.terms["crashes"] and random.random() < 0.25:
        contract = contract.but(victims=2, faults=1)
    others = [run_other_job(runner)] if random.random() < 0.4 else []
    await gather(runner.run(job, HUNT_MS), attack(job, contract), *others)
    await runner.run(falsy_job("afterwards"), HUNT_MS)


# A hunt looks for jobs that are wrong or stuck, so it allows more time than the budgets.
HUNT_MS = 30_000
CRASHES = Contract(groups=[WORKERS], outages=["down"], tolerated=["down"], crashes=["one"], disk="erase", calm_ms=1, faults=2)
CUT_OFF = Contract(groups=[WORKERS], outages=["partition"], loss=(1, 10), calm_ms=1, faults=1)
hunt("hunt_workers", "Workers crash at any moment", CHECKS, hunt_job, CRASHES, weight=2)
hunt("hunt_network", "A worker is cut off at any moment", CHECKS, hunt_job, CUT_OFF)


# Stage 5

# Three workers need 3.3 s. That leaves 5.7 s to notice the straggler and to repeat its task.
STRAGGLER_JOB_MS = 9000


async def run_with_straggler(kind, calls):
    runner, job = await begin(), standard_job()
    running = start(runner.run(job, STRAGGLER_JOB_MS))
    await after_calls(kind, calls)
    latest = [call["src"] for call in runner.calls if call["src"] in WORKERS]
    runner.stragglers.append(latest[-1] if latest else "n2")
    op = await running
    runner.check_waste(job)
    return op


@scenario("A worker becomes a straggler during the map calls", checks=CHECKS + ["thrifty"])
async def slow_map():
    op = await run_with_straggler("map", random.randint(1, 8))
    if op.ok:
        figure("job time with a straggler", round(op.took()), "ms", at_most=STRAGGLER_JOB_MS)


@scenario("A worker becomes a straggler during the reduce calls", checks=CHECKS + ["thrifty"])
async def slow_reduce():
    await run_with_straggler("reduce", random.randint(4, 12))


async def hunt_straggler():
    runner, job = await begin(), standard_job()
    running = start(runner.run(job, 2 * STRAGGLER_JOB_MS))
    await sleep(random.randint(0, 3000))
    runner.stragglers.append(random.choice(WORKERS))
    await running


hunt("hunt_stragglers", "A worker slows down at any moment", CHECKS, hunt_straggler)


# Stage 6


@scenario("The coordinator crashes twice, once together with a worker", checks=CHECKS + ["thrifty"])
async def coordinator_crashes():
    runner, job = await begin(), standard_job()
    began, with_worker = now(), random.choice(["map", "reduce"])
    for kind, calls in [("map", random.randint(13, 16)), ("reduce", random.randint(26, 34))]:
        start(runner.request(job, CRASHES_MS))
        await after_calls(kind, calls)
        fault.kill("n1")
        if kind == with_worker:
            await crash_worker(pick_worker(runner), restarts=False)
        await sleep(500)
        fault.restart("n1")
    await runner.run(job, CRASHES_MS, since=began)
    runner.check_waste(job)


@scenario("The client repeats its request during the job and after it", checks=CHECKS + ["thrifty"])
async def repeated_request():
    runner, job = await begin(), standard_job()
    began, first = now(), start(runner.run(job, CRASHES_MS))
    await after_calls("map", 12)
    await runner.run(job, CRASHES_MS, since=began)
    await first
    await sleep(500)
    await runner.run(job, CRASHES_MS, since=began)
    runner.check_waste(job)


@scenario("The coordinator crashes at the end of small jobs, whose splits share no keys", checks=CHECKS)
async def late_crashes():
    runner = await begin()
    jobs = [disjoint_job(f"job-{index}", split_count) for index, split_count in enumerate([2, 3, 4, 4])]
    for job in [*jobs, falsy_job("accounts")]:
        began = now()
        start(runner.request(job, CRASHES_MS))
        await after_calls("reduce", len(job.values) - random.randint(0, 1))
        fault.kill("n1")
        await sleep(500)
        fault.restart("n1")
        await runner.run(job, CRASHES_MS, since=began)


async def crash_with_coordinator() -> None:
    worker = random.choice(WORKERS)
    if await wait_for(crashed="n1"):
        await crash_worker(worker, restarts=random.random() < 0.5)


async def hunt_restarts():
    runner, job = await begin(), any_job()
    jobs = [job, random_job("other", 4, 6, 4)] if random.random() < 0.3 else [job]
    for _ in range(random.randint(1, 2)):
        for each in jobs:
            start(runner.request(each, HUNT_MS))
        if random.random() < 0.4:
            start(crash_with_coordinator())
        await attack(job, Contract(groups=[["n1"]], crashes=["one"], down_ms=500, faults=1))
    first = start(gather(*[runner.run(each, HUNT_MS) for each in jobs]))
    await sleep(random.randint(0, 130 * len(job.splits)))
    await runner.run(job, HUNT_MS)
    await first
    await runner.run(job, HUNT_MS)
    await runner.run(falsy_job("afterwards"), HUNT_MS)


hunt("hunt_coordinator", "The coordinator crashes at any moment", CHECKS, hunt_restarts, weight=2)
