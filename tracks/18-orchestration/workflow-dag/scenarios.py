"""Workflows run with tasks that fail by plan. Afterwards, the engine's decisions are replayed."""
from lib.evidence import happened
from lib.inputs import names
from lib.requests import text
from lib.scheduler_history import steps
from lib.staged import check_stage
from sim import actor, actor_send, client, cluster, random, scenario, sleep, uniform, wait_for

RULES = ["order-kept", "starts-promptly", "failures-spread", "cycles-refused"]
FAILURES = ["failed", "upstream_failed"]
plans = {}


def task(name, upstream="", rule="all_success", ms=30, errors=0, retries=0):
    """A task whose first `errors` tries fail."""
    return {"name": name, "upstream": upstream.split(), "rule": rule, "ms": ms, "errors": errors, "retries": retries}


async def workers(msg):
    if msg["body"]["type"] != "state":
        plan = plans[msg["body"]["task"]]
        plan["errors"] -= 1
        await sleep(plan["ms"])
        actor_send("workers", "n1", {"type": "result", "task": plan["name"], "ok": plan["errors"] < 0})


def due_state(rule, seen):
    failed = [state in FAILURES for state in seen]
    if rule == "all_done" or not seen:
        return "running" if all(state in ["success", *FAILURES] for state in seen) else "none"
    if rule == "one_success":
        return "running" if "success" in seen else "upstream_failed" if all(failed) else "none"
    return "upstream_failed" if any(failed) else "running" if set(seen) == {"success"} else "none"


def check_step(workflow, states, message, sent):
    def due(name):
        seen = [states[other] for other in workflow["upstream"][name]]
        return due_state(workflow["rules"][name], seen) if states[name] == "none" else None

    def facts(name):
        seen = ", ".join(f"{other} is {states[other]}" for other in workflow["upstream"][name])
        return f"Its rule is {workflow['rules'][name]}, and {seen or 'it has no upstream tasks'}."

    for change in [other for other in sent if "state" in other["body"]]:
        name, state = change["body"]["task"], change["body"]["state"]
        reason = f"At {change['at']:,} ms, n1 changed {name} from {states[name]} to {state}. {facts(name)}"
        ok = state == due(name) or state == states[name] == "none"
        check_stage("order-kept" if state == "running" else "failures-spread", ok, reason, change)
        states[name] = state
    for name in states:
        reason = f"At {message['at']:,} ms, `advance` left {name} waiting (expected: {due(name)}). {facts(name)}"
        check_stage("starts-promptly", due(name) != "running", reason, message)
        check_stage("failures-spread", due(name) != "upstream_failed", reason, message)


def judge():
    workflow, states = {}, {}
    for message, sent in steps():
        body = message["body"]
        if body["type"] == "result":
            name = body["task"]
            workflow["retries"][name] -= 1
            retry = workflow["retries"][name] >= 0
            states[name] = "success" if body["ok"] else "up_for_retry" if retry else "failed"
        elif sent and sent[0]["body"]["type"] == "submit_ok":
            workflow, states = body, {name: "none" for name in body["upstream"]}
        check_step(workflow, states, message, sent)
    happened(operations=1)


def setup():
    cluster(nodes=1, latency=uniform(2, 5))
    actor("workers", workers)
    return client()


async def run(caller, tasks, cycle=None):
    """Submits a workflow, and waits until it's quiet. `cycle` describes its cycle, if it has one."""
    plans.update({task["name"]: task for task in tasks})
    fields = {"upstream": "upstream", "rules": "rule", "retries": "retries"}
    body = {key: {task["name"]: task[field] for task in tasks} for key, field in fields.items()}
    op = await caller.call("n1", {"type": "submit", **body})
    expected = f"error 12, because {cycle}" if cycle else "submit_ok, because it has no cycle"
    reason = f"The workflow {body['upstream']} got {text(op.body)} at {op.done_at:,.0f} ms (expected: {expected})."
    check_stage("cycles-refused", op.code == 12 if cycle else op.ok, reason, op)
    # Each task runs at most twice, and no try takes longer than 300 ms with its delay.
    for _ in range(2 * len(tasks)):
        if not await wait_for(delivered="result", timeout=320):
            break
    await sleep(1)


def nightly(errors=0, retries=0):
    loads = [task("orders", errors=errors, retries=retries), task("customers", ms=200)]
    return [*loads, task("join", "orders customers"), task("report", "join"), task("cleanup", "report", "all_done")]


@scenario("A task needs a fast and a slow upstream task", checks=RULES)
async def join():
    await run(setup(), nightly())
    judge()


@scenario("A task fails, and the tasks behind it are listed first", checks=RULES)
async def failure():
    others = [task("newsletter", "customers"), task("archive", "orders customers", "all_done")]
    # In this order, each round of `advance` passes the failure on by only one task of the chain.
    others += [task(f"chart-{number + 1}", f"chart-{number}" if number else "report") for number in range(12)]
    await run(setup(), [*nightly(errors=1), *others][::-1])
    judge()


@scenario("One retry succeeds, and one in the next workflow fails", checks=RULES)
async def retries():
    caller = setup()
    for errors in [1, 2]:
        await run(caller, [*nightly(errors, retries=1), task("unlock", "orders", "all_done")])
    judge()


@scenario("One of several mirrors is enough", checks=RULES)
async def mirrors():
    tasks = [task("eu", rule="one_success", errors=1), task("us", rule="all_done", ms=80), task("asia", ms=160)]
    tasks += [task("unpack", "eu us asia", "one_success"), task("verify", "eu")]
    await run(setup(), [*tasks, task("install", "eu verify", "one_success")])
    judge()


@scenario("Some workflows have a cycle, and others only look like it", checks=RULES)
async def cycles():
    caller = setup()
    await run(caller, [task("a", "a")], "a depends on itself")
    await run(caller, [task("a", "c"), task("b", "a"), task("c", "b")], "a, b and c form a cycle")
    await run(caller, [task("d", "b c"), task("b", "a"), task("c", "a"), task("a"), task("e", "a d")])
    await run(caller, [task("a"), task("b", "a d"), task("c", "b"), task("d", "c")], "b, c and d form a cycle")
    await run(caller, [task("a"), task("b", "a"), task("c", "d"), task("d", "c")], "c and d form a cycle")
    await run(caller, [])
    judge()


@scenario("A random workflow has several failures", checks=RULES)
async def random_workflow():
    tasks = []
    for number in range(20):
        upstream = " ".join(other["name"] for other in random.sample(tasks, min(number, random.randint(0, 3))))
        rule = random.choice(["all_success", "all_success", "one_success", "all_done"])
        errors = random.choice([0, 0, 1, 2])
        tasks.append(task(f"t{number + 1}", upstream, rule, random.randint(10, 90), errors, random.randint(0, 1)))
    await run(setup(), random.sample(tasks, len(tasks)))
    judge()


@scenario("A long ring is refused, and the first task of a long chain fails", checks=RULES, seeds=1)
async def long_chain():
    caller, chain = setup(), names(60, "t")
    tasks = [task(name, before) for name, before in zip(chain, chain[1:])]
    await run(caller, [*tasks, task(chain[-1], chain[0])], "all its tasks form one cycle")
    await run(caller, [*tasks, task(chain[-1], errors=1)])
    judge()


@scenario("Many tasks are ready at once, and a workflow gains and loses a cycle", checks=RULES, seeds=1)
async def wide():
    caller, parts = setup(), [f"t{number}" for number in range(34)]
    tasks = [task(name, ms=90 if name == parts[-1] else 30, errors=int(name != parts[-1])) for name in parts]
    await run(caller, tasks + [task(rule, " ".join(parts), rule) for rule in ["all_success", "one_success", "all_done"]])
    for upstream in ["t1", "t100"] * 2:
        tasks = [task("t1", errors=1, retries=1), task("t10", upstream, "one_success"), task("t100", "t1 t10", "one_success")]
        await run(caller, tasks, "t10 and t100 form a cycle" if upstream == "t100" else None)
    judge()
