"""Clients cancel searches that run on a tree of four nodes."""
from lib.evidence import happened
from lib.inputs import large, numbers
from lib.moments import latest_event
from lib.requests import open_loop, text
from lib.staged import check_stage
from sim import client, cluster, constant, figure, now, random, scenario, sleep, start, trace, uniform, view

CHECKS = ["stops-work", "right-response", "forgets"]
DEPTH = {"n1": 0, "n2": 1, "n3": 1, "n4": 2}
STEPS = 12


def setup(latency=None):
    cluster(nodes=4, latency=latency or constant(10), cores=16)
    return client()


def search(caller, id, word):
    return start(caller.call("n1", {"type": "search", "id": id, "text": word, "steps": STEPS}, timeout=2000))


def cancel(caller, id):
    caller.send("n1", {"type": "cancel", "id": id})
    return now()


def steps_of(node, op):
    return (view(node) or {}).get("steps_at", {}).get(op.request["text"], [])


def check_stopped(op, at, context, hop_ms=10):
    """Requires that a search ended everywhere after its cancel at `at`. A message between nodes takes up to `hop_ms`."""
    where = f"{op.client} cancelled {op.request['text']!r} at {at:,.0f} ms{context}"
    searches = [it for it in trace.messages(type="search") if it["body"]["text"] == op.request["text"]]
    for node, depth in DEPTH.items():
        limit = at + depth * hop_ms + 1
        calls = [it for it in searches if it["src"] == node and it["sent_at"] > limit]
        knew = f"{where}. {node} could know that by {limit:,.0f} ms"
        if calls:
            check_stage("stops-work", False, f"{knew}, but called its children at {calls[-1]['sent_at']:,.0f} ms.", calls)
        late = [step for step in steps_of(node, op) if step > limit]
        reason = f"{knew}, but at {now():,.0f} ms it had started {len(late)} more steps (expected: none)."
        cancels = [it for it in trace.messages(type="cancel", dest=node) if at <= it["sent_at"] <= limit]
        reason += f" It got a `cancel` with ID {cancels[0]['body'].get('id')}." if cancels else " It got no `cancel` in time."
        check_stage("stops-work", not late, reason, [latest_event()] + [it for it in searches if it["dest"] == node] + cancels)
    got = text(op.body) + (f" at {op.done_at:,.0f} ms" if op.body else "")
    check_stage("right-response", op.code == 14, f"{where}, and got {got} (expected: `CANCELLED`).", op)


def check_finished(op):
    where = f"{op.client} didn't cancel its call {op.request['id']} for {op.request['text']!r} at {op.sent_at:,.0f} ms"
    check_stage("right-response", op.ok, f"{where}, but got {text(op.body)} (expected: `DONE`).", op)
    for node in DEPTH:
        done, expected = len(steps_of(node, op)), STEPS if node in ("n2", "n4") else 2
        check_stage("right-response", done == expected, f"{where}, but {node} did {done} steps (expected: {expected}).", op)


async def check_forgotten():
    last = trace.messages(type="cancel")[-1:]
    for field, wait_ms, since in [("running", 0, "All calls should have ended"), ("early_cancels", 1050, "The last cancel is 1,000 ms old")]:
        await sleep(wait_ms)
        for node in DEPTH:
            count = (view(node) or {}).get(field)
            reason = f"{since} at {now():,.0f} ms, but `{field}` on {node} has the size {count} (expected: 0)."
            check_stage("forgets", count == 0, reason, [latest_event(), *last])


async def cancel_after(caller, id, word, ms):
    call = search(caller, id, word)
    await sleep(ms)
    at = cancel(caller, id)
    op = await call
    await sleep(400)
    return op, at


@scenario("A client cancels while the last nodes work", checks=CHECKS)
async def running_search():
    op, at = await cancel_after(setup(), 7, "t", random.randint(125, 165))
    figure("steps after the cancel", len([step for node in DEPTH for step in steps_of(node, op) if step > at]))
    check_stopped(op, at, "")
    await check_forgotten()
    happened(operations=1)


@scenario("Cancels arrive during a node's own steps", checks=CHECKS)
async def own_steps():
    caller = setup()
    # n1 works until 40 ms. n3 works from 50 to 90 ms, and hears of a cancel 10 ms after n1. n4 works until 340 ms.
    for id, ms, step in [(11, 5, "n1's first"), (12, 30, "n1's last"), (13, 70, "n3's last"), (14, 310, "n4's last")]:
        op, at = await cancel_after(caller, id, "teas"[:id - 10], ms)
        check_stopped(op, at, f", during {step} step")
    await check_forgotten()
    happened(operations=4)


@scenario("Two clients use the same IDs", checks=CHECKS)
async def two_clients():
    first, second = setup(), client()
    cancel(second, 1)
    await sleep(5)
    others = [search(first, 1, "tea"), search(first, 3, "milk"), search(second, 2, "rice")]
    await sleep(3)
    op, at = await cancel_after(first, 2, "salt", 150)
    check_stopped(op, at, "")
    for other in others:
        check_finished(await other)
    await check_forgotten()
    happened(operations=4)


@scenario("Cancels come before their calls, or after the end", checks=CHECKS)
async def early_and_late():
    caller = setup()
    check_finished(await search(caller, 20, "tea"))
    cancel(caller, 20)
    await sleep(500)
    times = [cancel(caller, id) for id in [21, 22]]
    for id, at, wait_ms in zip([21, 22], times, [5, 980]):
        await sleep(max(0, at + wait_ms - now()))
        context = f", {wait_ms} ms before its request, so its key should still have been in `early_cancels`"
        check_stopped(await search(caller, id, f"word {id}"), at, context)
    await sleep(50)
    cancel(caller, 20)
    await check_forgotten()
    happened(operations=3)


@scenario("Cancels overtake calls between nodes, and arrive twice", checks=CHECKS)
async def reordered():
    caller = setup(uniform(1, 40))

    async def one(i):
        if i % 3 == 2:
            return await search(caller, 30 + i, f"word {i}"), None
        call = search(caller, 30 + i, f"word {i}")
        await sleep(random.randint(42, 50) if i % 3 else random.randint(5, 200))
        at = cancel(caller, 30 + i)
        await sleep(random.randint(1, 80))
        cancel(caller, 30 + i)
        return await call, at

    results = await open_loop(9, 50, one)
    await sleep(400)
    for op, at in results:
        if at is None:
            check_finished(op)
        else:
            check_stopped(op, at, ", while latencies varied", 40)
    await check_forgotten()
    happened(operations=9)


@scenario("n2 has over 100 running calls and over 100 early cancels", checks=["right-response"], seeds=1)
async def many_calls():
    cluster(nodes=2, cores=200, workers=512)
    caller, ids = client(), numbers(2 * large(110))
    early, running = ids[::2], ids[1::2]

    def ask(id, steps):
        return start(caller.call("n2", {"type": "search", "id": id, "text": f"word {id}", "steps": steps}))

    calls = [ask(id, STEPS if id == running[0] else 1) for id in running]
    await sleep(5)
    for id in early[-1:] + early + running[:1]:
        caller.send("n2", {"type": "cancel", "id": id})
    await sleep(5)
    # A set has no order, so a node that keeps too few keys may have dropped any of them.
    for op in [await call for call in calls[:1] + [ask(id, 1) for id in early]]:
        reason = f"c1 cancelled call {op.request['id']} at 5 ms, but got {text(op.body)} (expected: `CANCELLED`)."
        check_stage("right-response", op.code == 14, reason, op)
    await sleep(1100)
    happened(operations=220)
