"""Requests with deadlines pass through a chain of three nodes whose wall clocks disagree."""
from lib.evidence import happened
from lib.faults import crash, pause
from lib.requests import describe, open_loop, text
from sim import check, client, clock, cluster, constant, figure, heal, net, random, scenario, sleep, start, trace

# Two round trips of 40 ms, twice 15 ms of work and 10 ms of margin, the job of 20 ms, and rounding.
ENOUGH_MS = 155
CHECKS = ["no-wasted-work", "on-time", "goodput"]


def chain():
    """Starts the nodes, and returns a function that sends one request."""
    cluster(nodes=3, latency=constant(20))
    clock.skew("n2", -10000)
    clock.skew("n3", 10000)
    caller = client()
    return lambda id, left_ms: caller.call("n1", {"type": "work", "id": id, "left_ms": left_ms}, timeout=left_ms + 2)


def check_on_time(ops):
    for op in [op for op in ops if op.body is None][:1] or ops[:1]:
        reason = f"{describe(op)} got no response by its deadline. n1 may wait for n2 only as long as it has time left "
        check("on-time", op.body is not None, reason + "after its own work.", witness=op)


def check_result(op):
    check("goodput", op.ok, f"{describe(op)} got {text(op.body)}, although it had enough time.", witness=op)
    if op.ok:
        done = [message["body"].get("id") for message in trace.messages(src="n3", type="work_ok")]
        check("goodput", op.request["id"] in done, f"{describe(op)} got {text(op.body)}, but n3 never ran this job.", witness=op)


def count_wasted(ops):
    useful = [op.request["id"] for op in ops if op.ok]
    results = trace.messages(src="n3", type="work_ok")
    wasted = [message for message in results if message["body"].get("id") not in useful]
    reason = f"n3 ran {len(results)} jobs, and {len(wasted)} of their results didn't reach the client in time."
    for message in wasted[:1]:
        id = message["body"].get("id")
        hops = [hop for hop in trace.messages(type="work") if hop["body"].get("id") == id]
        received = ", ".join([f"{hop['body'].get('left_ms')} at {hop['dest']}" for hop in hops])
        reason += f" Job {id} arrived with `left_ms` {received}. "
        reason += "n3 needs 20 ms after the wait in its queue."
    check("no-wasted-work", not wasted, reason, witness=wasted[:1])
    return len(wasted)


@scenario("Eight requests arrive almost at once", checks=CHECKS)
async def burst():
    request = chain()
    first = await request(0, 200)
    ops = await open_loop(8, 1, lambda i: request(i + 1, 200))
    await sleep(200)
    count_wasted([first] + ops)
    check_on_time(ops)
    check_result(first)
    happened(operations=9)


@scenario("Twice as many requests as n3 can handle", checks=CHECKS)
async def overload():
    request = chain()
    ops = await open_loop(70, 10, lambda i: request(i, 200))
    await sleep(800)
    # The queue needs about 200 ms to fill up, so only the requests of the last 500 ms count.
    goodput = 2 * len([op for op in ops[20:] if op.ok])
    figure("goodput", goodput, "per second", at_least=40, optimum=50)
    figure("wasted jobs", count_wasted(ops), at_most=0, optimum=0)
    reason = f"Under overload, {goodput} results per second arrived in time (expected: at least 40 of n3's 50)."
    check("goodput", goodput >= 40, reason, witness=ops[-1])
    check_on_time(ops)
    happened(operations=70)


@scenario("Short deadlines, a cut link and a crash", checks=CHECKS)
async def faults():
    request = chain()
    ops = [await request(0, 40)]
    forwarded = trace.messages(src="n1", dest="n2")
    reason = "n1 forwarded a job with less time left than the round trip to n2 takes."
    check("no-wasted-work", not forwarded, reason, witness=forwarded)
    net.isolate("n3")
    load = start(open_loop(8, 40, lambda i: request(i + 1, random.randint(100, 400))))
    await sleep(random.randint(100, 200))
    await crash("n2", 100)
    check_on_time(ops + await load)
    await heal(100)
    check_result(await request(9, ENOUGH_MS))
    happened(kills=1)


@scenario("Deadlines are very long or very tight, and n3 fails twice", checks=CHECKS, seeds=1)
async def long_deadline():
    request, left_ms = chain(), random.randint(65_000, 90_000)
    waiting = start(request(0, left_ms))
    await pause("n3", left_ms - ENOUGH_MS)
    op = await waiting
    check_on_time([op])
    check_result(op)
    count_wasted([op])
    for hop in trace.messages(dest="n3", type="work"):
        passed = hop["body"].get("left_ms", 0)
        reason = f"The client allowed {left_ms:,} ms, but n3 got only {passed} (expected: at least {left_ms - ENOUGH_MS:,})."
        check("goodput", passed >= left_ms - ENOUGH_MS, reason, hop)
    cut = net.isolate("n3")
    check_on_time([await request(1, ENOUGH_MS) for _ in range(12)])
    net.heal(cut)
    check_result(await request(1, ENOUGH_MS))
    ops = {ms: await request(ms, ms) for ms in [0, *range(40, 150, 2)]}
    for hop in [hop for hop in trace.messages(src="n1", type="work") if hop["sent_at"] >= ops[0].sent_at]:
        op, passed = ops.get(hop["body"].get("id"), ops[0]), hop["body"].get("left_ms", 0)
        left = round(op.sent_at + op.request["left_ms"] - hop["sent_at"])
        reason = f"At {hop['sent_at']:,.0f} ms, n1 had {left} ms left, and passed on {passed} "
        reason += "(expected: 41 to 50 ms less, and no request if that leaves no time)."
        check("no-wasted-work", 0 < passed <= left - 41, reason, hop)
        check("goodput", passed >= left - 50, reason, hop)
    caller = client()
    for left_ms in [19, 21, 0, 21]:
        op = await caller.call("n3", {"type": "work", "id": 2, "left_ms": left_ms})
        name, expected = ("goodput", "a result") if left_ms > 20 else ("no-wasted-work", "`EXPIRED`")
        check(name, op.ok == (left_ms > 20), f"{describe(op)} got {text(op.body)} (expected: {expected}, because a job takes 20 ms).", op)
    happened(pauses=1)
