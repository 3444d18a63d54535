"""Four nodes scan a tree of folders. Afterwards, each node's deque is replayed from its messages."""
from lib.evidence import group, happened, limited
from lib.faults import pause
from lib.inputs import large
from lib.scheduler_history import history
from lib.staged import check_stage
from sim import actor, check, client, cluster, figure, heal, net, now, random, scenario, sleep, trace, uniform, wait_for

FOLDERS = 127
RULES = ["each-job-once", "newest-first", "oldest-half"]
# One node needs 1,270 ms. In a model, 8e-4 of fair runs exceed 635 ms. Each 50 ms more divide that by 3.6: 3e-7 here.
SPREAD_MS = 952


def setup():
    actor("monitor", lambda msg: None)
    return cluster(nodes=4, latency=uniform(1, 3)), client()


def check_deque(name):
    jobs, due = [], None
    for message in history(name):
        body, start = message["body"], f"At {message['at']:,} ms, {name} had the jobs {jobs} (oldest first) and"
        if due is not None:
            reason = f"When `ask` returned at {due:,} ms, {name} had been given {jobs}, but it didn't start a job."
            reason += f" Its next message was at {message['at']:,} ms."
            check_stage("newest-first", message["at"] <= due + 1, reason, message)
        if message["incoming"]:
            jobs = jobs + (body["jobs"] if isinstance(body.get("jobs"), list) else [])
            due = message["at"] if body["type"] == "steal_ok" and jobs else due
        elif body["type"] == "steal_ok":
            half = jobs[:(len(jobs) + 1) // 2]
            gave = f"{start} gave {body['jobs']} to {message['dest']}"
            gone = [job for job in body["jobs"] if job not in jobs] if isinstance(body["jobs"], list) else []
            check_stage("each-job-once", not gone, f"{gave}. It had already run or given away {gone}.", message)
            check_stage("oldest-half", body["jobs"] == half, f"{gave} (expected: {half}).", message)
            jobs = jobs[len(half):]
        elif body["type"] == "scan":
            folder, due = body["folder"], None
            reason = f"{start} ran {folder}, which it had already run or given away."
            check_stage("each-job-once", folder in jobs, reason, message)
            reason = f"{start} ran {folder} (expected: the last)."
            check_stage("newest-first", [folder] == jobs[-1:], reason, message)
            jobs = jobs[:-1] + ([2 * folder, 2 * folder + 1] if folder in range(1, 64) else [])
        elif body["type"] == "steal":
            reason = f"{start} still asked {message['dest']} for more."
            check_stage("each-job-once", not jobs, reason, message)


def check_once(folders):
    scans = group(trace.messages(type="scan"), lambda message: message["body"]["folder"])
    for folder in folders:
        runs = scans.get(folder, [])
        reason = f"Job {folder} had run {len(runs)} times by {now():,.0f} ms (expected: once)."
        check_stage("each-job-once", len(runs) == 1, reason, runs)


def check_pauses(name):
    empty, since = 0, None
    for message in history(name):
        kind = message["body"]["type"]
        if kind == "scan":
            empty, since = 0, None
        elif kind == "steal_ok" and message["incoming"]:
            empty, since = empty + 1, message["at"]
        elif kind == "steal" and not message["incoming"] and since is not None:
            ms, expected = message["at"] - since, min(5 * 2 ** min(empty - 1, 3), 40)
            reason = f"At {since:,} ms, {name} got empty response number {empty} since it ran out of jobs."
            reason += f" It asked again at {message['at']:,} ms, after {ms} ms (expected: {expected})."
            check_stage("backs-off", abs(ms - expected) <= 1, reason, message)


async def whole_tree():
    await wait_for(sent="scan", nth=FOLDERS, timeout=1400)


async def add_during_theft(caller):
    """Gives a thief two jobs while the jobs that it has stolen from n2 are on their way."""
    robbed = await wait_for(sent="steal_ok", src="n2", timeout=150)
    thief = trace.messages(src="n2", type="steal_ok")[-1]["dest"] if robbed else "n1"
    caller.send(thief, {"type": "submit", "jobs": [80, 81]})


@scenario("One node starts with the root of the tree", checks=[*RULES, "work-spreads"])
async def tree():
    nodes, caller = setup()
    caller.send("n1", {"type": "submit", "jobs": [1]})
    await limited("work-spreads", whole_tree())
    scans = trace.messages(type="scan")
    ms = scans[-1]["sent_at"] + 10 if len(scans) >= FOLDERS else now()
    shares = ", ".join(f"{name} {len(trace.messages(src=name, type='scan'))}" for name in nodes)
    figure("time for the tree", round(ms), "ms", at_most=SPREAD_MS, optimum=318)
    figure("requests to steal", len(trace.messages(type="steal")))
    reason = f"The scan lasted until {ms:,.0f} ms (allowed: {SPREAD_MS})."
    last = scans[-1:] if len(scans) >= FOLDERS else []
    if last:
        reason += f" Its last job started at {last[0]['sent_at']:,.0f} ms."
    asked = ", ".join(f"{name} {len(trace.messages(dest=name, type='steal'))}" for name in nodes)
    for name in nodes:
        check_deque(name)
    check_once(range(1, FOLDERS + 1))
    check("work-spreads", ms <= SPREAD_MS, f"{reason} Jobs per node: {shares}. Requests per victim: {asked}.", last)
    happened(messages=1)


@scenario("The cluster is idle, gets a few jobs, and is idle again", checks=[*RULES, "random-victim", "backs-off"])
async def mostly_idle():
    nodes, caller = setup()
    await limited("backs-off", sleep(200))
    await wait_for(sent="steal", src="n2", timeout=100)
    caller.send("n2", {"type": "submit", "jobs": list(range(64, 80))})
    await limited("backs-off", add_during_theft(caller))
    await limited("backs-off", sleep(2000))
    for name in nodes:
        check_deque(name)
        check_pauses(name)
        requests = trace.messages(src=name, type="steal")
        victims = [message["dest"] for message in requests]
        check_stage("random-victim", name not in victims, f"{name} asked itself.", requests)
        # A node draws at least 48 times. Fair draws fail these two checks with 4 x (1/3)^14 + 12 x (2/3)^48 < 1e-6.
        reason = f"While idle, {name} asked {victims[-17:]} (expected: random victims)."
        check_stage("random-victim", victims[-17:-3] != victims[-14:] and len(victims) > 16, reason, requests[-6:])
        reason = f"In {len(victims)} requests, {name} asked only {sorted(set(victims))} (expected: all three peers)."
        check_stage("random-victim", len(set(victims)) == 3, reason, None)
    check_once(range(64, 82))
    happened(messages=1)


@scenario("Messages are lost and duplicated, and a node pauses", checks=["each-job-once"])
async def lossy():
    nodes, caller = setup()
    net.loss(1, 8)
    net.duplicate(1, 8)
    caller.send(random.choice(nodes), {"type": "submit", "jobs": [2]})
    await limited("each-job-once", sleep(100))
    await pause(random.choice(nodes), 100)
    # Even one node can run the 63 jobs in 630 ms.
    await limited("each-job-once", heal(700))
    check_once([folder for folder in range(2, FOLDERS + 1) if bin(folder)[3] == "0"])
    happened(pauses=1)


@scenario("After a long idle time, one node gets hundreds of jobs", checks=["oldest-half", "work-spreads"])
async def long_idle():
    actor("monitor", lambda msg: None)
    cluster(nodes=2, latency=uniform(1, 3))
    await limited("work-spreads", sleep(5200))
    count = large(260)
    client().send("n1", {"type": "submit", "jobs": list(range(1000, 1000 + count))})
    spread = await wait_for(sent="scan", src="n2", timeout=150)
    reason = f"After 5 s without work, n1 got {count} jobs. n2 started none of them within 150 ms."
    if check("work-spreads", spread, reason):
        theft = trace.messages(src="n1", type="steal_ok")[-1]
        left = count - sum(scan["event"] < theft["event"] for scan in trace.messages(src="n1", type="scan"))
        given, half = len(theft["body"]["jobs"]), (left + 1) // 2
        check("oldest-half", given == half, f"n1 gave away {given} of its {left} jobs (expected: {half}).", theft)
    happened(messages=1)
