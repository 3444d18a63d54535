"""Six workers in three racks ask for tasks, freely or by a script. Afterwards, each decision is replayed."""
from lib.evidence import happened
from lib.inputs import large
from lib.scheduler_history import play_script, steps
from lib.staged import check_stage
from sim import actor, actor_send, check, client, cluster, figure, now, random, scenario, sleep, start, trace, uniform

WORKERS = ["x1", "x2", "y1", "y2", "z1", "z2"]
LEVELS, TASK_MS = ["NODE_LOCAL", "RACK_LOCAL", "ANY"], [40, 80, 200]
RULES = ["waits-for-locality", "first-allowed-job", "closest-task"]
hosts, busy_until = {}, {}


def submit(job, *blocks):
    """A job with one task per block. A block is the names of its hosts, such as "x1 y2"."""
    tasks = [[f"{job}-{number + 1}", block.split()] for number, block in enumerate(blocks)]
    hosts.update(dict(tasks))
    return {"type": "submit", "job": job, "tasks": tasks}


def level_of(task, worker):
    return min(0 if host == worker else 1 if host[0] == worker[0] else 2 for host in hosts[task])


def words(task, worker):
    return f"{task} ({LEVELS[level_of(task, worker)]}, data on {' and '.join(hosts[task])})"


def check_offer(jobs, offer, run):
    worker, at, chosen = offer["src"], offer["at"], run["body"]["task"] if run else None
    did, witness = f"At {at:,} ms, n1 gave {worker} {words(chosen, worker) if run else 'nothing'}.", run or offer
    for name, job in jobs.items():
        if not job["tasks"]:
            continue
        best = min(job["tasks"], key=lambda task: level_of(task, worker))
        allowed, wait = job["level"], "hadn't been skipped since"
        if job["skipped_at"] is not None:
            allowed = min(2, allowed + (at - job["skipped_at"]) // 100)
            wait = f"was then first skipped at {job['skipped_at']:,} ms"
        why = f"The job {name} {job['last']} and {wait}, so its allowed level was {LEVELS[allowed]}."
        if chosen in job["tasks"]:
            level = level_of(chosen, worker)
            reason = f"{did} The same job had {words(best, worker)}."
            check_stage("closest-task", level == level_of(best, worker), reason, witness)
            check_stage("waits-for-locality", level <= allowed, f"{did} {why}", witness)
            job["tasks"].remove(chosen)
            job.update(level=level, skipped_at=None, last=f"last started a task at {at:,} ms ({LEVELS[level]})")
            return
        reason = f"{did} Expected: {words(best, worker)}. {why}"
        check_stage("first-allowed-job", level_of(best, worker) > allowed, reason, witness)
        if job["skipped_at"] is None:
            job["skipped_at"] = at


def judge():
    jobs = {}
    for message, sent in steps():
        body = message["body"]
        if body["type"] == "submit":
            tasks, last = [name for name, _ in body["tasks"]], f"arrived at {message['at']:,} ms"
            jobs[body["job"]] = {"tasks": tasks, "level": 0, "skipped_at": None, "last": last}
        else:
            check_offer(jobs, message, sent[0] if sent else None)
    happened(messages=1)


def on_run(msg):
    busy_until[msg["dest"]] = now() + TASK_MS[level_of(msg["body"]["task"], msg["dest"])]


async def ask_for_tasks(worker):
    while True:
        actor_send(worker, "n1", {"type": "idle"})
        await sleep(20)
        await sleep(max(0, busy_until.get(worker, 0) - now()))


async def run_jobs(jobs, ms):
    """Lets the workers run for so many ms, and returns the `run` messages of tasks that weren't node-local."""
    cluster(nodes=1, latency=uniform(2, 4))
    caller = client()
    for job in jobs:
        caller.send("n1", job)
    for worker in WORKERS:
        actor(worker, on_run)
        start(ask_for_tasks(worker))
        await sleep(3)
    await sleep(ms)
    runs = trace.messages(type="run")
    remote = [run for run in runs if level_of(run["body"]["task"], run["dest"]) > 0]
    figure("end of the last task", round(max(busy_until.values(), default=0)), "ms")
    figure("tasks that read over the network", len(remote))
    return remote


async def stage(jobs, offers):
    """Submits the jobs at 1 ms. Then workers ask for a task at the times in `offers`."""
    await play_script([(1, "driver", job) for job in jobs] + [(at, name, {"type": "idle"}) for at, name in offers])
    judge()


@scenario("Each worker has the data for two tasks", checks=[*RULES, "mostly-local"])
async def small_jobs():
    jobs = [submit("report", "z1"), submit("backup", "z2", "y2", "y1"), submit("index", "z2", "z1", "y2", "y1")]
    # Every worker asks twice within 70 ms, so no job waits for 100 ms.
    remote = await run_jobs([*jobs, submit("audit", "x2", "x2", "x1", "x1")], 400)
    judge()
    first = "".join(f" The first was {words(run['body']['task'], run['dest'])} on {run['dest']}." for run in remote[:1])
    reason = f"{len(remote)} of {len(trace.messages(type='run'))} tasks read over the network (expected: 0).{first}"
    check("mostly-local", not remote, reason, witness=remote[:1])


@scenario("The worker with the data stays busy for a long time", checks=RULES)
async def busy_host():
    offers = [(300, "x2"), (350, "y1"), (399, "x2"), (400, "y1"), (400, "x2"), (410, "x2")]
    offers += [(420, "y1"), (519, "y1"), (520, "y1"), (530, "z1")]
    await stage([submit("report", *["x1"] * 6)], offers)


@scenario("A job's first task isn't the closest one, and blocks have copies in two racks", checks=RULES)
async def closest():
    offers = [(10, "y2"), (110, "y2"), (120, "z1"), (130, "x2"), (140, "z1"), (340, "y2")]
    await stage([submit("report", "x1", "x1 y1", "x1 z2", "x2", "y1")], offers)


@scenario("A close start makes a job strict again", checks=RULES)
async def strict_again():
    offers = [(10, "z1"), (209, "z1"), (210, "z1"), (220, "y1"), (230, "z2"), (240, "x1"), (250, "x2")]
    offers += [(330, "x2"), (350, "y1"), (700, "y2"), (710, "x2")]
    await stage([submit("report", *["x1 y2"] * 8)], offers)


@scenario("Each job waits from its own first skip, and keeps its place in line", checks=RULES)
async def three_jobs():
    jobs = [submit("report", "x1", "x1", "x1"), submit("index", "z1", "y1", "y2"), submit("audit", "z1", "x2")]
    offers = [(10, "x1"), (50, "y2"), (120, "z2"), (150, "x2"), (200, "z2"), (220, "z2"), (225, "z2"), (240, "z2")]
    await stage(jobs, offers)


@scenario("Random jobs have most of their data in one rack", checks=RULES)
async def random_blocks():
    blocks = ["x1", "x2", "x1", "x1 x2", "x1 y1", "y2 x2", "z1 y1"]
    names = ["report", "index", "audit", "backup"]
    await run_jobs([submit(name, *random.choices(blocks, k=random.randint(3, 9))) for name in names], 600)
    judge()


@scenario("The only close task is the last one of the last of many jobs", checks=RULES)
async def long_queue():
    jobs = [submit(f"report{number + 1}", "x1") for number in range(large(103))]
    jobs.append(submit("index", *["x2"] * large(), "x1 x2 y1 y2 z1"))
    await stage(jobs, [(10, "z1"), (110, "x2")])


@scenario("A job is skipped many times, and waits anew after each close start", checks=RULES)
async def many_skips():
    at, offers = 70, [(ms, "x1") for ms in range(10, 70)]
    for _ in range(70):
        at += random.choice([0, 1, 50, 99, 100, 200, 65_536])
        offers.append((at, random.choice(["x1", "x10", "y1", "z1"])))
    await stage([submit("report", *["x10"] * 20), submit("index", *["y1", "z10"] * 6)], offers)
