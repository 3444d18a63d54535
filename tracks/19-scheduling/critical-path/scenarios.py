"""Workflows run on three workers. A workflow is a list of `[name, estimate, children]`, with parents first."""
from lib.evidence import happened
from lib.requests import wrong_type
from lib.scheduler_history import steps
from lib.staged import check_stage
from sim import actor, actor_send, check, client, cluster, figure, now, random, scenario, sleep, uniform, wait_for

CHECKS = ["ranks-right", "highest-first"]
estimates = {}


async def worker(msg):
    await sleep(estimates[msg["body"]["job"]])
    actor_send(msg["dest"], "n1", {"type": "ran", "job": msg["body"]["job"]})


def setup():
    cluster(nodes=1, latency=uniform(2, 5))
    for name in ["w1", "w2", "w3"]:
        actor(name, worker)
    return client()


def chain(names, ms):
    return [[name, ms, names[index + 1:index + 2]] for index, name in enumerate(names)]


def check_ranks(op, jobs, note):
    reason = f"n1 returned no ranks for the {len(jobs)} jobs submitted at {op.sent_at:,.0f} ms.{note}"
    got, ranks = (op.body or {}).get("ranks"), {}
    reason = reason if got is None else wrong_type("`ranks`", got, dict)
    check_stage("ranks-right", isinstance(got, dict), reason, op)
    for name, ms, children in reversed(jobs):
        ranks[name] = ms + max([ranks[child] for child in children], default=0)
        behind = ", ".join(f"{child} ({ranks[child]})" for child in children)
        rule = f"its own {ms} ms plus the highest rank among its children {behind}" if children else "its own estimate"
        if isinstance(got, dict):
            reason = f"n1 gave {name} the rank {got.get(name)} (expected: {ranks[name]}, {rule}).{note}"
            check_stage("ranks-right", got.get(name) == ranks[name], reason, op)
    return ranks


def check_order(jobs, ranks, since):
    parents = {name: {parent for parent, _, children in jobs if name in children} for name in ranks}
    pending, finished = list(ranks), set()
    for message, sent in steps():
        if message["at"] < since:
            continue
        finished.add(message["body"].get("job"))
        for run in [other for other in sent if other["body"]["type"] == "run"]:
            name = run["body"]["job"]
            best = max([other for other in pending if parents[other] <= finished], key=lambda other: ranks[other])
            reason = f"At {run['at']:,} ms, n1 started {name} (rank {ranks[name]}), but {best} (rank {ranks[best]})"
            check_stage("highest-first", ranks[name] == ranks[best], f"{reason} was ready.", run)
            pending.remove(name)
    reason = f"{len(pending)} jobs never started."
    check_stage("highest-first", not pending, reason, None)


async def build(caller, jobs, shuffled=True, note=""):
    """Runs a workflow, and returns its makespan."""
    estimates.update({name: ms for name, ms, _ in jobs})
    since = now()
    op = await caller.call("n1", {"type": "submit", "jobs": random.sample(jobs, len(jobs)) if shuffled else jobs})
    await wait_for(delivered="ran", nth=len(jobs), timeout=max(1500, sum(ms + 10 for _, ms, _ in jobs)))
    makespan = now() - since
    await sleep(10)
    check_order(jobs, check_ranks(op, jobs, note), int(since))
    happened(operations=1)
    return makespan


@scenario("A chain is listed behind eight independent jobs", checks=[*CHECKS, "short-makespan"])
async def late_chain():
    lint = [[f"lint-{number + 1}", 100, []] for number in range(8)]
    ms = await build(setup(), lint + chain(["compile", "link", "test", "package"], 100), shuffled=False)
    figure("makespan", round(ms), "ms", at_most=450, optimum=400)
    # Four rounds of 100 ms, each with two messages of at most 5 ms.
    check("short-makespan", ms <= 450, f"The build took {ms:,.0f} ms (allowed: 450). Its chain needs four rounds.")


@scenario("Many short jobs compete with a few long ones", checks=CHECKS)
async def lengths():
    jobs = [["compile", 30, ["docs", "test"]], ["docs", 40, ["package"]], ["test", 90, ["package"]]]
    jobs += [["package", 20, []], ["scan", 100, []], ["benchmark", 150, []]]
    await build(setup(), jobs + chain([f"fetch-{number + 1}" for number in range(5)], 10))


@scenario("Two random workflows use the same names", checks=CHECKS)
async def two_workflows():
    caller, names = setup(), [f"job-{number + 1}" for number in range(14)]
    for note in ["", " This was the second workflow, with the same names as the first."]:
        jobs = []
        for index, name in enumerate(names):
            children = [later for later in names[index + 1:] if random.randint(1, 6) == 1]
            jobs.append([name, random.randint(10, 80), random.sample(children, len(children))])
        await build(caller, jobs, note=note)


@scenario("A long chain returns unchanged, with other estimates, and reversed", checks=CHECKS)
async def long_chain():
    caller, names, ms = setup(), [f"step-{number + 1}" for number in range(10)], random.randint(70_000, 90_000)
    for jobs in [chain(names, 1), chain(names, 1), chain(names, ms), chain(names[::-1], ms)]:
        await build(caller, jobs + [[f"lint-{number}", ms + number, []] for number in [1, 2, 3, 4]])
