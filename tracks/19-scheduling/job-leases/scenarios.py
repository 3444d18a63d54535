"""Workers crash and pause while they hold jobs."""
from lib.evidence import happened
from lib.faults import crash
from lib.inputs import large
from lib.jobs import JobClient, by_job
from lib.moments import latest_event
from lib.scheduler_history import play_script
from lib.staged import check_stage
from lib.walks import take_steps, walk_hunt
from sim import actor, actor_send, check, cluster, constant, fault, heal, net, now, random, scenario, sleep, start
from sim import trace, wait_for

# The last `extend` (10), the lease (400), the next sweep (50), and the next `idle` (70).
RERUN_MS = 550


async def next_worker():
    """The worker that gets the next job. If none does, the checks that follow fail."""
    arrived = await wait_for(delivered="run", timeout=RERUN_MS)
    return trace.messages(type="run")[-1]["dest"] if arrived else "n2"


async def crash_holder(worker, situation):
    fault.kill(worker)
    since = now()
    await sleep(RERUN_MS)
    runs = by_job("run").get("video-1", [])
    reason = f"{worker} crashed with video-1 at {since:,.0f} ms. "
    reason += f"At {now():,.0f} ms, the job hadn't started again (expected: within {RERUN_MS} ms)."
    restarted = any(run["sent_at"] > since for run in runs)
    check("rerun-in-time", restarted, f"{reason} {situation}", witness=[*runs, latest_event()])


def check_outcomes(names):
    done, failed = by_job("done"), by_job("failed")
    for name in names:
        outcomes = done.get(name, []) + failed.get(name, [])
        reason = f"The client got {len(outcomes)} `done` or `failed` messages for {name} (expected: 1)."
        check("ends-once", len(outcomes) == 1, reason, witness=outcomes)


@scenario("A worker crashes during a long job", checks=["rerun-in-time", "lease-extended"])
async def worker_crash():
    jobs = JobClient(2)
    jobs.submit("video", 2000)
    worker = await next_worker()
    await sleep(random.randint(550, 650))
    runs = trace.messages(type="run")
    reason = f"video-1 started {len(runs)} times while its worker was healthy (expected: once)."
    check("lease-extended", len(runs) == 1, reason, witness=runs)
    jobs.submit("thumbnail", 50, count=12)
    await crash_holder(worker, "Its lease should end 400 ms after the last `extend`, and it should be first in line.")
    happened(kills=1)


async def replace_paused(work_ms):
    JobClient(3).submit("video", work_ms)
    first = await next_worker()
    await sleep(20)
    fault.pause(first)
    second = await next_worker()
    fault.resume(first)
    happened(pauses=1)
    return first, second


@scenario("A paused worker reports its result late", checks=["old-token-refused", "ends-once"])
async def late_result():
    first, _ = await replace_paused(200)
    await sleep(100)
    done = trace.messages(type="done")
    reason = f"n1 accepted the result of {first}, which had been paused for longer than its lease should last."
    check("old-token-refused", not done, reason, witness=done)
    await sleep(200)
    check_outcomes(["video-1"])


@scenario("A former worker keeps extending its old lease", checks=["rerun-in-time"])
async def late_extend():
    first, second = await replace_paused(2000)
    await crash_holder(second, f"An `extend` from the former worker {first} must not keep the lease alive.")


@scenario("A job crashes every worker that runs it", checks=["poison-job-stopped"])
async def poison():
    JobClient(4).client.send("n1", {"type": "submit", "job": "poison", "work_ms": 50})
    await sleep(3 * RERUN_MS)
    runs, failed = trace.messages(type="run"), trace.messages(type="failed")
    reason = f"The poison job started {len(runs)} times and was given up {len(failed)} times (expected: 3 and 1)."
    check("poison-job-stopped", len(runs) == 3 and len(failed) == 1, reason, [*runs, latest_event()])
    happened(messages=1)


@scenario("A job crashes each worker after its lease was extended", checks=["poison-job-stopped"])
async def slow_poison():
    JobClient(4).submit("video", 2000)
    for _ in range(3):
        worker = await next_worker()
        await sleep(150)
        fault.kill(worker)
    await sleep(RERUN_MS)
    runs, failed = trace.messages(type="run"), trace.messages(type="failed")
    reason = f"Workers crashed 150 ms into the job, after their first `extend`. The job started {len(runs)} times and was given up"
    stopped = len(runs) == 3 and len(failed) == 1
    check("poison-job-stopped", stopped, f"{reason} {len(failed)} times (expected: 3 and 1).", witness=runs)
    happened(kills=3)


@scenario("Eight workers crash at the same moment", checks=["rerun-in-time"])
async def rack_failure():
    JobClient(16).submit("video", 2000, count=8)
    await sleep(90)
    first = trace.messages(type="run")
    fault.power_cut([run["dest"] for run in first])
    await sleep(RERUN_MS)
    again = len(trace.messages(type="run")) - len(first)
    reason = f"{len(first)} workers crashed at 90 ms beside idle ones. "
    reason += f"At {now():,.0f} ms, only {again} jobs had started again (expected: all, within {RERUN_MS} ms)."
    check("rerun-in-time", again >= 8, reason, [latest_event(), *first])
    happened(kills=8)


@scenario("Messages are lost and duplicated", checks=["ends-once"])
async def lossy():
    jobs = JobClient(2)
    net.loss(1, 8)
    net.duplicate(1, 4)
    jobs.submit("thumbnail", random.randint(20, 60), count=10)
    await sleep(200)
    await crash(random.choice(jobs.workers), 200)
    # The last lost lease expires, and then at most five rounds of 80 ms remain.
    await heal(RERUN_MS + 500)
    check_outcomes(jobs.submitted)
    happened(kills=1)


@scenario("Many leases expire, while one is extended again and again", checks=["rerun-in-time", "lease-extended"])
async def many_leases():
    count, idle = large(103), {"type": "idle"}
    submits = [{"type": "submit", "job": f"video-{number + 1}", "work_ms": 90_000} for number in range(count)]
    await play_script([(1, "w1", body) for body in submits + [idle] * count])
    for kept in trace.messages(type="run")[-1:]:
        name = kept["body"]["job"]
        for _ in range(55):
            actor_send("w1", "n1", {"type": "extend", "job": name, "token": kept["body"]["token"]})
            await sleep(350)
        for _ in range(count):
            actor_send("w1", "n1", idle)
        await sleep(5)
        again = [run["body"]["job"] for run in trace.messages(type="run")[count:]]
        check("lease-extended", name not in again, f"{name} started again, although it was extended every 350 ms.")
        reason = f"{count - 1} leases expired, but only {len(again)} jobs started again when a worker asked for them."
        check("rerun-in-time", len(again) >= count - 1, reason)
    happened(messages=1)


@scenario("Old results arrive while jobs wait, run again, and have ended", checks=["old-token-refused", "ends-once"])
async def old_results():
    names = ["video-9", "video-10", "video-1"]
    await play_script([(1, "w1", {"type": "submit", "job": name, "work_ms": 50}) for name in names])
    for attempt in range(4):
        expired = [{**run["body"], "type": kind} for run in trace.messages(type="run") for kind in ["extend", "ran"]]
        before = len(trace.messages(type="done"))
        for body in [*expired, *[{"type": "idle"}] * 3, *expired]:
            actor_send("w1", "n1", body)
        await sleep(5)
        done = trace.messages(type="done")[before:]
        reason = f"At {now() - 4:,.0f} ms, n1 accepted {len(done)} results of leases that had ended (expected: 0)."
        check("old-token-refused", not done, reason, done)
        if attempt == 2:
            await sleep(350)
            for run in trace.messages(type="run")[-1:] * 2:
                actor_send("w1", "n1", {**run["body"], "type": "ran"})
        await sleep(RERUN_MS)
    check_outcomes(names)
    done = trace.messages(type="done")
    reason = f"One job finished within its third lease, but the client got {len(done)} `done` messages (expected: 1)."
    check("ends-once", len(done) == 1, reason, done)
    happened(messages=1)


@scenario("Expired and extended leases lie between each other, while new jobs wait", checks=["rerun-in-time", "lease-extended"])
async def mixed_leases():
    names, idle = [f"video-{number}" for number in range(1, 11)], {"type": "idle"}
    submits = [{"type": "submit", "job": name, "work_ms": 90_000} for name in names]
    await play_script([(1, "w1", body) for body in submits + [idle] * 8])
    # No job loses more than two leases.
    for lost in [names[1:8:2], random.sample(names[:8], 3), names[0:8:2]]:
        runs = trace.messages(type="run")
        tokens = {run["body"]["job"]: run["body"]["token"] for run in runs if run["body"]["job"] not in lost}
        for _ in range(2):
            for name in random.sample(list(tokens), len(tokens)):
                actor_send("w1", "n1", {"type": "extend", "job": name, "token": tokens[name]})
            await sleep(230)
        for _ in lost:
            actor_send("w1", "n1", idle)
        await sleep(5)
        again = trace.messages(type="run")[len(runs):]
        started = sorted([run["body"]["job"] for run in again])
        reason = f"For 460 ms, a worker extended all leases except those of {sorted(lost)}. The next jobs to start were {started}."
        check("lease-extended", not set(started) & set(tokens), reason, again)
        if not check("rerun-in-time", started == sorted(lost), f"{reason} Expected: those whose leases have expired.", again):
            break
    happened(messages=1)


class LeaseWalk:
    """Plays the client and the workers. A lease surely lasts until `valid_until`, and is surely lost at `lost_at`."""

    def __init__(self):
        cluster(nodes=1, latency=constant(0))
        actor("w1", lambda msg: None)
        self.jobs, self.leases = {}, []

    async def exchange(self, body):
        """Sends a message to n1, and returns n1's response, if there is one."""
        kind = "run" if body["type"] == "idle" else "done"
        responding = start(wait_for(sent=kind, timeout=2))
        await sleep(1)
        actor_send("w1", "n1", body)
        return trace.messages(type=kind)[-1] if await responding else None

    def renew(self, job, is_sure):
        # The next sweep comes within 50 ms, and n1 counts whole milliseconds.
        job["lost_at"] = now() + 455
        if is_sure:
            job["valid_until"] = now() + 395

    async def submit(self):
        name = f"video-{len(self.jobs) + 1}"
        self.jobs[name] = {"name": name, "tokens": [], "valid_until": 0, "lost_at": 0, "is_done": False}
        actor_send("w1", "n1", {"type": "submit", "job": name, "work_ms": 90_000})

    async def ask_for_job(self):
        run = await self.exchange({"type": "idle"})
        job = self.jobs.get(run["body"]["job"]) if run else None
        said = f"At {now():,.0f} ms, an idle worker got {job['name'] if job else 'no job'}"
        if not job or not job["tokens"]:
            for other in self.jobs.values():
                is_due = not other["is_done"] and 0 < len(other["tokens"]) < 3 and other["lost_at"] < now() - 2
                reason = f"{said}. Expected: a job whose lease has expired, such as {other['name']}."
                check_stage("rerun-in-time", not is_due, reason, run or latest_event())
        if job:
            token = run["body"]["token"]
            check_stage("ends-once", not job["is_done"], f"{said}, which was done already.", run)
            check_stage("lease-extended", now() > job["valid_until"], f"{said}, whose lease hadn't expired.", run)
            check_stage("poison-job-stopped", len(job["tokens"]) < 3, f"{said}, which had lost three leases.", run)
            reason = f"{said} with the token {token}, which an earlier lease had. Expected: a new token."
            check_stage("old-token-refused", token not in job["tokens"], reason, run)
            job["tokens"].append(token)
            self.leases.append({"job": job["name"], "token": token})
            self.renew(job, True)

    async def report(self, kind):
        if not self.leases:
            return
        lease = random.choice(self.leases[-5:])
        job, done = self.jobs[lease["job"]], await self.exchange({"type": kind, **lease})
        may_count = lease["token"] == job["tokens"][-1] and not job["is_done"] and now() < job["lost_at"]
        must_count = may_count and now() < job["valid_until"]
        said = f"At {now():,.0f} ms, n1 got the result of {job['name']} with the token {lease['token']}."
        if kind == "extend" and may_count:
            self.renew(job, must_count)
        elif done:
            check_stage("old-token-refused", may_count, f"{said} It accepted it, although that lease had ended.", done)
            job["is_done"] = True
        else:
            reason = f"{said} It refused it, although that lease hadn't expired."
            check_stage("lease-extended", not must_count, reason, latest_event())

    def judge_failures(self):
        failures = by_job("failed")
        for name, job in self.jobs.items():
            failed, count = failures.get(name, []), len(job["tokens"])
            reason = f"By {now():,.0f} ms, {name} had had {count} lease(s), and was given up {len(failed)} time(s)."
            expected = int(count == 3 and not job["is_done"])
            in_time = all(message["sent_at"] > job["valid_until"] for message in failed)
            reason += f" Expected: {'once, after the third lease has expired' if expected else 'never'}."
            check_stage("poison-job-stopped", len(failed) == expected and in_time, reason, failed or latest_event())


async def walk():
    jobs = LeaseWalk()
    reports = [lambda: jobs.report("extend")] * 3 + [lambda: jobs.report("ran")]
    waits = [lambda: sleep(random.choice([20, 100, 200, 390, 410]))] * 2
    await take_steps(200, [jobs.submit, jobs.ask_for_job, jobs.ask_for_job, jobs.ask_for_job, *reports, *waits])
    await sleep(RERUN_MS)
    jobs.judge_failures()


WALK_CHECKS = ["rerun-in-time", "lease-extended", "old-token-refused", "poison-job-stopped", "ends-once"]
walk_hunt("Workers extend and finish current, expiring and old leases in any order", WALK_CHECKS, walk)
