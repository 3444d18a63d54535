"""Jobs of different priorities compete for two workers."""
from lib.evidence import happened
from lib.inputs import large
from lib.jobs import JobClient, by_job
from lib.scheduler_history import play_script
from sim import check, figure, random, scenario, sleep, trace, wait_for

ORDER = ["highest-first", "oldest-first"]
# Urgent jobs overtake for 1,000 ms. Those 36 jobs and the 6 reports take 21 rounds of at most 70 ms.
WAIT_MS = 1600


def check_order(jobs, note=""):
    pending = dict(jobs.submitted)
    for run in trace.messages(type="run"):
        job = pending[run["body"]["job"]]
        waiting = [other for other in pending.values() if other["at"] < run["sent_at"] or other is job]
        started = f"n1 started {job['name']} (priority {job['priority']}) at {run['sent_at']:,.0f} ms"
        best = max(waiting, key=lambda other: other["priority"])
        reason = f"{started}, while {best['name']} (priority {best['priority']}) was waiting.{note}"
        check("highest-first", best["priority"] == job["priority"], reason, witness=run)
        oldest = next(other for other in waiting if other["priority"] == job["priority"])
        check("oldest-first", oldest is job, f"{started}, before the older {oldest['name']}.", witness=run)
        del pending[job["name"]]
    check("highest-first", not pending, f"{len(pending)} jobs never started, although the workers were idle.")
    happened(messages=1)


@scenario("An urgent job arrives behind a queue", checks=ORDER)
async def backlog():
    jobs = JobClient(2)
    jobs.submit("report", 50, count=7, priority=0)
    await sleep(60)
    jobs.submit("urgent", 50, priority=5)
    await sleep(350)
    check_order(jobs)


@scenario("Jobs of all priorities arrive in a burst", checks=ORDER)
async def burst():
    jobs = JobClient(2)
    for priority in random.sample(list(range(6)) * 2, 12):
        jobs.submit("job", 50, priority=priority)
        await sleep(8)
    await sleep(450)
    check_order(jobs)


@scenario("A fraction of a point decides between two jobs", checks=ORDER)
async def close_race():
    jobs = JobClient(1)
    # The email is 0.45 points older. The worker returns when rounding down, and then rounding, would make that 1.
    for busy_ms in [250, 150]:
        jobs.submit("report", busy_ms, priority=0)
        await wait_for(delivered="run", timeout=200)
        jobs.submit("email", 10, priority=2)
        await sleep(90)
        jobs.submit("invoice", 10, priority=3)
        await sleep(busy_ms + 50)
    check_order(jobs, " The email had waited only 90 ms longer, which is worth 0.45 points.")


@scenario("Two jobs both age beyond the highest priority", checks=ORDER)
async def long_wait():
    jobs = JobClient(1)
    jobs.submit("report", 1200, priority=0)
    await wait_for(delivered="run", timeout=200)
    for kind, priority in [("email", 2), ("payment", 5)]:
        jobs.submit(kind, 10, priority=priority)
        await sleep(50)
    await sleep(1400)
    check_order(jobs, " Both had aged beyond 5 points. The effective priority has no upper limit.")


@scenario("Urgent jobs keep both workers busy", checks=["no-starvation"])
async def flood():
    jobs = JobClient(2)
    jobs.submit("urgent", 50, count=4, priority=5)
    jobs.submit("report", 50, count=6, priority=0)
    for _ in range(55):
        jobs.submit("urgent", 50, priority=5)
        await sleep(32)
    await sleep(500)
    reports, urgent = jobs.delays("report", "run"), jobs.delays("urgent", "run")
    figure("longest wait of a report", round(max(reports)[0]), "ms", at_most=WAIT_MS)
    figure("mean wait of urgent jobs", round(sum(ms for ms, _ in urgent) / len(urgent)), "ms")
    ms, name = max(reports + urgent)
    reason = f"{name} waited for {ms:,.0f} ms (allowed: {WAIT_MS:,})."
    check("no-starvation", ms <= WAIT_MS, reason, witness=by_job("run").get(name))
    happened(messages=1)


@scenario("Two jobs tie, and then a long queue waits for half an hour", checks=["highest-first", "no-starvation"])
async def long_queue():
    def submit(name, priority):
        return {"type": "submit", "job": name, "priority": priority, "work_ms": 10}

    idle, later = {"type": "idle"}, random.randint(550, 600)
    script = [(1, submit("photo", 0)), (201, submit("chart", 1)), (201, idle), (201, idle), (300, submit("email", 2))]
    script += [(later, submit(f"report-{number}", 0)) for number in range(large(), 0, -1)]
    expected = ["photo", "chart", "payment", "email", "invoice", script[5][1]["job"]]
    script += [(later, submit("invoice", 3)), (later, submit("payment", 5))]
    script += [(1_800_000, body) for body in [submit("urgent", 5), *[idle] * 4]]
    await play_script([(at, "w1", body) for at, body in script])
    runs = trace.messages(type="run")
    order = [run["body"]["job"] for run in runs]
    reason = f"At 201 ms, two jobs had the effective priority 1. n1 started {order[:2]} (expected: photo, the older, first)."
    check("no-starvation", order[:2] == expected[:2], reason, runs[:2])
    reason = f"After half an hour, n1 started {order[2:]} (expected by effective priority: {expected[2:]})."
    check("highest-first", order[2:] == expected[2:], reason, runs[2:])
    happened(messages=1)
