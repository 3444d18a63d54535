"""Tenants submit and end jobs. Afterwards, each decision about a waiting job is replayed."""
from lib.evidence import happened
from lib.scheduler_history import explain, steps
from lib.staged import check_stage
from sim import actor, client, cluster, random, scenario, sleep, uniform

QUOTAS = {"ads": 4, "search": 5, "video": 3}
CHECKS = ["quota-guaranteed", "idle-gpus-lent", "within-limits", "only-borrowers-lose", "right-victims"]
queue, running = [], []


def job(name, gpus, priority=0):
    return {"type": "submit", "job": name, "tenant": name.split("-")[0], "gpus": gpus, "priority": priority}


def end(name):
    return {"type": "end", "job": name}


def words(jobs):
    return " and ".join(f"{job['job']} (GPUs {job['gpus']}, priority {job['priority']})" for job in jobs) or "nothing"


def used(jobs, tenant=None):
    return sum(job["gpus"] for job in jobs if tenant in (None, job["tenant"]))


def expected_victims(missing):
    """The victims after the first pass, and after the second."""
    first = []
    for job in sorted(running[::-1], key=lambda job: job["priority"]):
        if used(first) < missing and used(running, job["tenant"]) - used(first, job["tenant"]) > QUOTAS[job["tenant"]]:
            first.append(job)
    second = list(first)
    for job in first[::-1]:
        if used(second) - job["gpus"] >= missing:
            second.remove(job)
    return first, second


def check_decision(new, victims, witness):
    """`victims` is None if the job had to wait."""
    borrowed, missing = used([*running, new], new["tenant"]) - QUOTAS[new["tenant"]], used([*running, new]) - 12
    state = ", ".join(f"{tenant} used {used(running, tenant)} (quota {quota})" for tenant, quota in QUOTAS.items())
    state = f"At {witness['at']:,} ms, {state}."
    started, reason = victims is not None, f"{state} n1 let {words([new])} wait, although"
    within = explain(f"{reason} it was within its tenant's quota.", witness)
    check_stage("quota-guaranteed", started or borrowed > 0, within, witness)
    reason = explain(f"{reason} enough GPUs were free. Its tenant would borrow {borrowed} (allowed: 4).", witness)
    check_stage("idle-gpus-lent", started or borrowed > 4 or missing > 0, reason, witness)
    if victims is None:
        return
    did = f"{state} n1 started {words([new])} and preempted {words(victims)}."
    check_stage("within-limits", borrowed <= 4, f"{did} Its tenant now borrows {borrowed} (allowed: 4).", witness)
    first, second = expected_victims(missing)
    reason = f"{did} The jobs now need more than 12 GPUs."
    reason += " The new job borrows, so it must wait." if borrowed > 0 else f" Expected victims: {words(second)}."
    check_stage("within-limits", used(victims) >= missing, reason, witness)
    reason = f"{did} But the new job borrows, so it may not preempt."
    check_stage("only-borrowers-lose", borrowed <= 0 or not victims, reason, witness)
    for tenant, quota in QUOTAS.items():
        if own := [job["gpus"] for job in victims if job["tenant"] == tenant]:
            reason = f"{did} But {tenant} lost a job while it was within its quota. Expected: {words(second)}."
            check_stage("only-borrowers-lose", used(running, tenant) - sum(own) + max(own) > quota, reason, witness)
    why = "The order is the lowest priority first and then the latest start, among the jobs of tenants that borrow."
    if first != second:
        why += f" The first pass takes {', '.join(job['job'] for job in first)}, and the second runs backwards."
    same = len(victims) == len(second) and all(job in second for job in victims)
    check_stage("right-victims", same, f"{did} Expected: {words(second)}. {why}", witness)


def judge():
    for message, sent in steps():
        body, runs = message["body"], {run["body"]["job"]: run for run in sent}
        queue[:] = [job for job in queue if job["job"] != body["job"]] + ([body] if body["type"] == "submit" else [])
        running[:] = [job for job in running if job["job"] != body["job"]]
        for new in list(queue):
            if run := runs.get(new["job"]):
                victims = [job for name in run["body"]["preempt"] for job in running if job["job"] == name]
                check_decision(new, victims, run)
                running[:] = [job for job in running if job not in victims] + [new]
                queue[:] = [job for job in queue if job is not new] + victims
            else:
                check_decision(new, None, message)


async def play(*requests):
    cluster(nodes=1, clients=uniform(2, 8))
    actor("pool", lambda msg: None)
    caller = client()
    for request in requests:
        caller.send("n1", request)
        await sleep(20)
    judge()
    happened(messages=1)


@scenario("A tenant returns to a full cluster", checks=CHECKS)
async def reclaim():
    await play(job("video-1", 3), job("video-2", 2), job("ads-1", 4), job("ads-2", 3), job("search-1", 3))


@scenario("A tenant reaches its borrowing limit, and another wants to borrow too", checks=CHECKS)
async def borrowing():
    first = [job("ads-1", 6), job("ads-2", 2), job("ads-3", 1), job("video-1", 2), job("video-2", 3, 9)]
    await play(*first, job("search-1", 1), end("ads-2"), end("ads-1"))


@scenario("The job with the lowest priority isn't borrowed, and a victim can be spared", checks=CHECKS)
async def spared():
    await play(job("video-1", 3), job("ads-1", 1, 1), job("ads-2", 3, 2), job("ads-3", 4, 3), job("search-1", 4))


@scenario("Only one of two small victims can be spared", checks=CHECKS)
async def spared_once():
    first = [job("ads-1", 1, 1), job("ads-2", 1, 2), job("ads-3", 3, 3), job("ads-4", 3, 4), job("video-1", 3)]
    await play(*first, job("search-1", 5))


@scenario("The latest job of a priority is also the largest, and two victims can be spared", checks=CHECKS)
async def spared_twice():
    first = [job("ads-1", 1), job("ads-2", 1), job("ads-3", 2, 1), job("ads-4", 4, 1), job("video-1", 3)]
    await play(*first, job("search-1", 4))


@scenario("Two tenants borrow, and one stops borrowing with its first victim", checks=CHECKS)
async def two_borrowers():
    first = [job(f"video-{number + 1}", 1) for number in range(4)] + [job(f"ads-{n + 1}", 2, 5) for n in range(4)]
    await play(*first, job("search-1", 3), job("search-2", 2), end("search-1"))


@scenario("Random jobs arrive and end", checks=CHECKS)
async def random_jobs():
    requests, names = [], []
    for number in range(36):
        # One tenant is away in each phase, so that the others borrow its GPUs.
        tenant = random.choice([name for index, name in enumerate(QUOTAS) if index != number // 9 % 3])
        names.append(f"{tenant}-{number + 1}")
        requests.append(job(names[-1], random.randint(1, 3), random.randint(0, 2)))
        if len(names) > 7:
            requests.append(end(names.pop(random.randint(0, 2))))
    await play(*requests)


@scenario("The same small jobs are preempted again and again", checks=CHECKS, seeds=1)
async def repeated_preemption():
    priorities = random.sample([-10, -1, 0, 0, 9, 10, 2**32, 2**32 + 1], 8)
    requests = [job(f"ads-{number + 1}", 1, priority) for number, priority in enumerate(priorities)]
    requests += [job(f"video-{number + 1}", 1, 9) for number in range(4)]
    for gpus in [5, 1, 2, 3, 4, 5] * 2:
        requests += [job("search-1", gpus, -20), end("search-1")]
    await play(*requests)
