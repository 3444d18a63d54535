"""A machine runs processes that hang, loop or ignore signals. Afterwards, each job's messages are replayed."""
from lib.evidence import group, happened
from lib.inputs import large
from lib.scheduler_history import history
from lib.staged import check_stage, conclude, failed
from sim import actor, actor_send, client, cluster, now, random, scenario, sleep, uniform

CHECKS = ["stopped-in-time", "healthy-jobs-run", "grace-period", "killed-after-grace", "slot-held", "right-outcome"]
FOREVER = 1000
plans = {}


def job(name, counts, limit_ms=5000, code=0, cleanup_ms=60, lost_kills=0):
    """A process that reports one of `counts` every 60 ms and then exits. With no `cleanup_ms`, it ignores SIGTERM."""
    plans[name] = {"counts": counts, "code": code, "cleanup_ms": cleanup_ms, "lost_kills": lost_kills, "alive": True}
    return {"type": "submit", "job": name, "limit_ms": limit_ms}


def growing(reports):
    return list(range(1, reports + 1))


def end(name, code):
    if plans[name]["alive"]:
        plans[name]["alive"] = False
        actor_send("machine", "n1", {"type": "exit", "job": name, "code": code})


async def machine(msg):
    name, signal = msg["body"]["job"], msg["body"].get("signal")
    plan = plans[name]
    if signal is None:
        for count in plan["counts"]:
            await sleep(60)
            if not plan["alive"]:
                return
            if count is not None:
                actor_send("machine", "n1", {"type": "progress", "job": name, "done": count})
        end(name, plan["code"])
    elif signal == "SIGKILL":
        plan["lost_kills"] -= 1
        if plan["lost_kills"] < 0:
            end(name, 137)
    elif plan["cleanup_ms"]:
        await sleep(plan["cleanup_ms"])
        end(name, plan["code"])


class Replay:
    def __init__(self, name, limit_ms, run):
        self.name, self.last, self.limit_at, self.progress_at = name, run, run["at"] + limit_ms, run["at"]
        self.done, self.reason, self.term_at, self.kill_at, self.exit = 0, None, None, None, None
        self.either, self.why = False, "It had got no signal."

    def due_at(self):
        return min(self.limit_at, self.progress_at + 300)

    def facts(self):
        progress = f"its count last grew at {self.progress_at:,} ms, to {self.done}"
        progress = progress if self.done else f"it had made no progress since its start at {self.progress_at:,} ms"
        return f"Its time limit was at {self.limit_at:,} ms, and {progress}."

    def check_overdue(self, at):
        """A sweep comes within 50 ms of any moment."""
        if self.term_at is None:
            reason = f"{self.name} had got no SIGTERM by {self.due_at() + 50:,} ms. {self.facts()}"
            if self.due_at() < self.limit_at:
                reason += " Its progress timeout ended 300 ms later, because only a higher count is progress."
            check_stage("stopped-in-time", at <= self.due_at() + 51, reason, self.last)
        else:
            due = (self.kill_at or self.term_at + 200) + 50
            since = f"lost SIGKILL at {self.kill_at:,} ms" if self.kill_at else f"SIGTERM at {self.term_at:,} ms"
            reason = f"{self.name} still ran after its {since}. n1 had sent no SIGKILL after that by {due:,} ms."
            check_stage("killed-after-grace", at <= due + 1, reason, self.last)

    def on_signal(self, at, signal, message):
        did = f"At {at:,} ms, n1 sent {signal} to {self.name}"
        if self.term_at is None:
            reason = f"{did}, before {self.due_at():,} ms. {self.facts()}"
            check_stage("healthy-jobs-run", at >= self.due_at(), reason, message)
            check_stage("grace-period", signal == "SIGTERM", f"{did} as its first signal (expected: SIGTERM).", message)
            self.term_at, self.reason = at, "TIMEOUT" if at >= self.limit_at else "STALLED"
            # With `>` for `>=`, a program sees only the stall at the exact moment of the limit.
            self.either = at == self.limit_at and at > self.progress_at + 300
            self.why = f"n1 had sent SIGTERM at {at:,} ms. {self.facts()}"
        else:
            reason = f"{did}, {at - self.term_at} ms after its SIGTERM (expected: only SIGKILL, after 200 ms)."
            check_stage("grace-period", signal == "SIGKILL" and at >= self.term_at + 200, reason, message)
            self.kill_at = at

    def on_ended(self, at, outcome, message):
        reason = f"At {at:,} ms, n1 released the slot of {self.name}, before the machine had reported its exit."
        check_stage("slot-held", self.exit is not None, reason, message)
        if self.exit:
            code = self.exit["body"]["code"]
            expected = self.reason or ("COMPLETED" if code == 0 else "FAILED")
            reason = f"{self.name} exited with code {code}, and n1 reported {outcome} (expected: {expected})."
            ok = outcome == expected or (self.either and outcome == "STALLED")
            check_stage("right-outcome", ok, f"{reason} {self.why}", message)

    def play(self, messages):
        for message in messages:
            at, body = message["at"], message["body"]
            if body["type"] == "ended":
                self.on_ended(at, body["outcome"], message)
                return
            if self.exit is None:
                self.check_overdue(at)
                self.last = message
                if body["type"] == "signal":
                    self.on_signal(at, body["signal"], message)
                elif body["type"] == "exit":
                    self.exit = message
                elif body["done"] > self.done:
                    self.done, self.progress_at = body["done"], at
        if self.exit:
            reason = f"{self.name} exited at {self.exit['at']:,} ms, but n1 never released its slot."
            check_stage("slot-held", False, reason, self.exit)
        else:
            self.check_overdue(int(now()))


async def play(ms, *jobs):
    cluster(nodes=1, latency=uniform(2, 8))
    actor("machine", machine)
    caller = client()
    await sleep(10)
    await play_more(caller, ms, *jobs)


async def play_more(caller, ms, *jobs):
    since = int(now())
    for request in jobs:
        caller.send("n1", request)
    await sleep(ms)
    for name, messages in group([m for m in history() if m["at"] >= since], lambda m: m["body"]["job"]).items():
        if len(messages) > 1:
            Replay(name, messages[0]["body"]["limit_ms"], messages[1]).play(messages[2:])
    conclude(CHECKS)
    happened(messages=1)


@scenario("Two jobs hang, but keep reporting", checks=CHECKS)
async def hang():
    exports = [job(f"export-{number}", growing(2) + [2] * FOREVER) for number in [1, 2]]
    await play(1000, *exports, job("invoices", growing(4)))


@scenario("Jobs run long or wait long, and one never ends", checks=CHECKS)
async def time_limit():
    first = [job("loop", growing(FOREVER), limit_ms=700), job("backup", growing(12), limit_ms=900)]
    failing = [job("broken", growing(2), code=1), job("out-of-memory", [1], code=137)]
    await play(1300, *first, job("invoices", growing(6), limit_ms=500), *failing)


@scenario("Jobs ignore SIGTERM, one wakes up again, and a SIGKILL is lost", checks=CHECKS)
async def stubborn():
    silent = job("silent", [None] * FOREVER, cleanup_ms=None, lost_kills=2)
    await play(1000, silent, job("sleepy", [1] + [None] * 5 + growing(FOREVER)[1:], limit_ms=500, cleanup_ms=None))


@scenario("Old reports arrive again, and one job hits both limits at once", checks=CHECKS)
async def old_reports():
    await play(900, job("export", growing(3) + [1, 2, 3] * FOREVER), job("silent", [None] * FOREVER, 320, code=143))


@scenario("Random jobs hang, loop and fail", checks=CHECKS)
async def random_jobs():
    jobs = []
    for number in range(8):
        ending = random.choice([[], [None, None, None, 7, 8], [1] * FOREVER, growing(FOREVER)])
        counts = growing(random.randint(1, 6)) + ending
        cleanup_ms, code = random.choice([None, 20, 150]), random.choice([0, 0, 1])
        jobs.append(job(f"job-{number + 1}", counts, random.randint(300, 700), code, cleanup_ms, random.randint(0, 1)))
    await play(3000, *jobs)


@scenario("SIGKILL is lost for a long time, while another job keeps working", checks=CHECKS, seeds=1)
async def long_outage():
    lost = large(105)
    stuck = job("stuck", [None] * FOREVER, cleanup_ms=None, lost_kills=lost)
    counts = [number * 10_000 if number % 4 == 0 else None for number in growing(100)]
    await play(50 * lost + 1000, stuck, job("backup", counts, limit_ms=3_600_000))


@scenario("Jobs of the same names run three times, and end differently", checks=CHECKS, seeds=1)
async def same_names():
    def stuck(name, limit_ms):
        return job(name, [2**40] * FOREVER, limit_ms, cleanup_ms=None, lost_kills=2)

    await play(1000, stuck("export", 5000), stuck("backup", 5000))
    if not failed:
        await play_more(client(), 1000, job("export", growing(9)), job("backup", [2**40 + n for n in range(9)], code=-9))
    if not failed:
        await play_more(client(), 1000, job("export", [None, None, 0] * FOREVER), stuck("backup", 1))
