"""Jobs of different sizes share eight machines. Afterwards, the scheduler's decisions are replayed."""
from lib.evidence import happened
from lib.inputs import large
from lib.scheduler_history import play_script, steps
from lib.staged import check_stage
from sim import actor, actor_send, client, cluster, figure, random, scenario, sleep, uniform, wait_for

MACHINES = 8
CHECKS = ["fits", "head-first", "reservation-kept", "gaps-filled"]
run_ms, queue, running = {}, [], {}


def job(name, machines, limit_ms, takes_ms=None):
    run_ms[name] = takes_ms or limit_ms - 10
    return {"name": name, "machines": machines, "limit_ms": limit_ms}


def words(job):
    return f"{job['name']} (machines {job['machines']}, limit {job['limit_ms']:,} ms)"


def free_at(time):
    return MACHINES - sum(job["machines"] for job in running.values() if job["ends_by"] > time)


def check_decision(at, chosen, witness):
    """Judges one result of `pick`."""
    head, free = queue[0], free_at(-1)
    did = f"At {at:,} ms, with {free} of 8 machines free, n1 started {words(chosen) if chosen else 'nothing more'}."
    check_stage("fits", chosen is None or chosen["machines"] <= free, f"{did} That job doesn't fit.", witness)
    if head["machines"] <= free:
        check_stage("head-first", chosen is head, f"{did} But the head {words(head)} fitted.", witness)
        return
    start = min(job["ends_by"] for job in running.values() if free_at(job["ends_by"]) >= head["machines"])
    spare = free_at(start) - head["machines"]
    did += f" The head {head['name']} needs {head['machines']} and has its reservation at {start:,} ms,"
    did += f" when {free_at(start)} will be free ({spare} spare)."
    harmless = [job for job in queue if at + job["limit_ms"] <= start or job["machines"] <= spare]
    if chosen:
        reason = f"{did} {chosen['name']} may run until {at + chosen['limit_ms']:,} ms, and so delay the head."
        check_stage("reservation-kept", chosen in harmless, reason, witness)
    if best := next((job for job in harmless if job["machines"] <= free), None):
        end = at + best["limit_ms"]
        why = f"ends by {end:,} ms" if end <= start else "needs only spare machines"
        check_stage("gaps-filled", chosen is best, f"{did} Expected: {words(best)}, which {why}.", witness)


def judge():
    for message, sent in steps():
        if message["body"]["type"] == "submit":
            queue.extend(message["body"]["jobs"])
        else:
            del running[message["body"]["job"]]
        for run in sent:
            chosen = next(job for job in queue if job["name"] == run["body"]["job"])
            check_decision(run["at"], chosen, run)
            queue.remove(chosen)
            running[chosen["name"]] = {**chosen, "ends_by": run["at"] + chosen["limit_ms"]}
        if queue:
            check_decision(message["at"], None, message)


async def pool(msg):
    await wait_for(crashed="n1", timeout=run_ms[msg["body"]["job"]])  # A hunt could stretch a `sleep` past the limit.
    actor_send("pool", "n1", {"type": "ran", "job": msg["body"]["job"]})


async def play(*batches):
    """Submits a batch of jobs every 100 ms, and waits until the pool is quiet."""
    cluster(nodes=1, latency=uniform(2, 5))
    actor("pool", pool)
    caller = client()
    for batch in batches:
        caller.send("n1", {"type": "submit", "jobs": batch})
        await sleep(100)
    while await wait_for(delivered="ran", timeout=1000):
        pass
    judge()
    work = sum(job["machines"] * run_ms[job["name"]] for batch in batches for job in batch)
    if not queue:
        figure("idle machines", round(100 - 100 * work / MACHINES / steps()[-1][0]["at"]), "%")
    happened(messages=1)


@scenario("Short jobs wait behind a job that needs all machines", checks=CHECKS)
async def gap():
    await play([job("genome", 4, 400), job("climate", 8, 200), *[job(f"plot-{n + 1}", 2, 120) for n in range(8)]])


@scenario("One job ends exactly in time, and two want the only spare machine", checks=CHECKS)
async def spare_machine():
    first = [job("archive", 1, 900), job("genome", 3, 300), job("climate", 6, 200), job("wide", 5, 100)]
    await play([*first, job("late", 2, 301), job("exact", 2, 300), job("long-1", 1, 800), job("long-2", 1, 700)])


@scenario("The head must wait for the second of three running jobs", checks=CHECKS)
async def second_end():
    first = [job("archive", 2, 900), job("genome", 2, 500), job("index", 2, 200), job("climate", 6, 200)]
    await play(first, [job("late", 1, 450), job("plot", 1, 350), job("chart", 1, 50)])


@scenario("Two running jobs have the same limit, and either is enough for the head", checks=CHECKS)
async def same_end():
    await play([job("genome", 3, 300), job("index", 3, 300), job("climate", 5, 200), job("long", 2, 800)])


@scenario("A job ends early, so the reservation moves to an earlier time", checks=CHECKS)
async def early_end():
    first = [job("archive", 3, 900, takes_ms=50), job("genome", 3, 300), job("climate", 8, 200)]
    await play(first, [job("late", 2, 400), job("plot", 2, 100)])


@scenario("Random jobs arrive, and most end before their limits", checks=CHECKS)
async def random_jobs():
    jobs = []
    for number in range(24):
        # Two messages take at most 10 ms, so n1 learns of each end by the job's limit.
        limit_ms, machines = random.randint(60, 400), random.choice([1, 1, 2, 2, 3, 5, 6, 8])
        jobs.append(job(f"job-{number + 1}", machines, limit_ms, takes_ms=random.randint(20, limit_ms - 10)))
    await play(*[jobs[index:index + 4] for index in range(0, 24, 4)])


@scenario("The only job that may overtake is last in a long queue", checks=CHECKS)
async def long_queue():
    limit_ms = random.randint(70_000, 90_000)
    jobs = [job("genome", 5, limit_ms), job("climate", 8, 200)]
    jobs += [job(f"late-{number + 1}", random.randint(1, 8), limit_ms + 1) for number in range(large())]
    await play_script([(1, "pool", {"type": "submit", "jobs": [*jobs, job("plot", 3, limit_ms)]})])
    judge()
    happened(messages=1)
