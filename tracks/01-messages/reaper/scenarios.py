"""Clients ask n1 for prices in other shops. Some responses never arrive, so n1 has to expire these requests."""
from lib.evidence import exchanges, group, happened
from lib.inputs import large
from lib.requests import open_loop, text
from sim import check, client, clock, cluster, constant, exponential, fault, gather, heal, net, random, scenario
from sim import sleep, trace, uniform, watch

# A request expires at the first sweep after 2,000 ms, and the next sweep is at most 500 ms away.
EXPIRES_MS, SWEEP_MS = 2000, 500
# `now()` counts whole milliseconds.
EARLY_MS, LATE_MS = 1, 10
CHECKS = ["right-response", "expiry", "oldest-first", "late-response", "no-leak"]
# The only timer is `every`.
WITHOUT = ["rpc", "after", "sleep", "mailbox", "work"]


async def ask(caller, shop, article):
    """Each article is asked for once in a run, so it identifies the request."""
    body = {"type": "relay", "to": shop, "ask": {"type": "price", "article": article}}
    return await caller.call("n1", body, timeout=4000)


def judge(ops):
    """Compares what each client got with the response that the shop sent to n1."""
    sent = group(exchanges(None, "price"), lambda price: price.request.get("article"))
    for op in ops:
        shop, article = op.request["to"], op.request["ask"]["article"]
        answer = op.body.get("answer") if op.ok else None
        got = text(answer if isinstance(answer, dict) else op.body)
        reason = f"{op.client} asked n1 for article {article} in shop {shop} and got {got} after {op.took():,.0f} ms"
        request = sent.get(article, [None])[0]
        arrived = request.done_at - op.sent_at if request and request.body else None
        if op.ok or (arrived and arrived < EXPIRES_MS - EARLY_MS):
            expected = text({"type": "price_ok", "price": 10000 * int(shop[1:]) + article})
            right = got == expected and arrived and op.took() <= arrived + LATE_MS
            reason += f" (expected: {expected} after {arrived or 0:,.0f} ms)."
            check("right-response", right, reason, [op] + ([request] if request else []))
        else:
            in_time = EXPIRES_MS - EARLY_MS <= op.took() <= EXPIRES_MS + SWEEP_MS + LATE_MS
            expected = f"error 0 after {EXPIRES_MS:,} to {EXPIRES_MS + SWEEP_MS:,} ms"
            check("expiry", op.body and op.code == 0 and in_time, f"{reason} (expected: {expected}).", op)
    expired = sorted([op for op in ops if op.body and op.code == 0], key=lambda op: op.events[-1])
    for first, second in zip(expired, expired[1:]):
        reason = f"n1 expired a request from {first.sent_at:,.0f} ms before one from {second.sent_at:,.0f} ms"
        check("oldest-first", first.sent_at <= second.sent_at, f"{reason}.", [first, second])


async def judge_end(callers):
    """No client gets two responses, no late response causes an exception, and n1 keeps no old request."""
    for caller in callers:
        for replies in group(caller.received(), lambda reply: reply["body"].get("in_reply_to")).values():
            reason = f"n1 replied {len(replies)} times to one request of {caller.name}"
            check("late-response", len(replies) == 1, f"{reason}, last at {replies[-1]['at']:,.0f} ms.", replies)
    arrivals = [copy["at"] for message in trace.messages(type="price_ok") for copy in message["delivered"]]
    for error in trace.errors():
        reason = f"A response arrived at {error['process']} at {error['at']:,.0f} ms and caused {error['message']}."
        check("late-response", error["at"] not in arrivals, reason, error)
    watch("n1")
    await sleep(10)
    check.always("no-leak", field="open", at_most=0)


@scenario("n3 is down; n1 sends it three requests, and then there is no more traffic", CHECKS, seeds=1)
async def last_requests():
    cluster(nodes=3, latency=constant(10), without=WITHOUT)
    fault.kill("n3")
    callers, shops = [client() for _ in range(4)], ["n3", "n2", "n3", "n3"]
    ops = await open_loop(4, 300, lambda i: ask(callers[i], shops[i], i))
    judge(ops)
    happened(operations=4, kills=1)
    await judge_end(callers)


@scenario("n3 is down, n4 needs 2 seconds, a third of all messages is lost, and n1's wall clock jumps", CHECKS)
async def bad_network():
    nodes, callers = cluster(nodes=4, latency=exponential(20), without=WITHOUT), [client() for _ in range(4)]
    fault.kill("n3")
    net.loss(1, 3)
    net.link("n4", "n1", uniform(1900, 2600))

    async def jump():
        await sleep(1500)
        clock.jump("n1", 10_000)

    ops, _ = await gather(open_loop(200, 15, lambda i: ask(callers[i % 4], random.choice(nodes[1:]), i)), jump())
    judge(ops)
    happened(operations=200, clock_faults=1, faults=1)
    net.link("n4", "n1", constant(20))
    await heal(3000)
    for op in await gather(*[ask(callers[i], nodes[i + 1], 200 + i) for i in range(3)]):
        reason = f"All faults have ended, but n1 returned {text(op.body)} for a price in shop {op.request['to']}."
        check("right-response", op.ok, reason, op)
    await judge_end(callers)


@scenario("n2 responds with an error, and a client's request already has a msg_id", ["right-response"], seeds=1)
async def unusual_requests():
    cluster(nodes=2, latency=constant(10), without=WITHOUT)
    caller = client()
    for request, expected in [
        ({"type": "discount", "article": 1}, "error 10 (not supported)"),
        ({"type": "price", "article": 2, "msg_id": 7}, "price_ok (price 20002)"),
    ]:
        op = await caller.call("n1", {"type": "relay", "to": "n2", "ask": request}, timeout=4000)
        answer = op.body.get("answer") if op.ok else None
        got = text(answer if isinstance(answer, dict) else op.body)
        reason = f"{op.client} asked n1 to send {request} to n2, and got {got} after {op.took():,.0f} ms "
        check("right-response", op.ok and got == expected, f"{reason}(expected: n2's response, {expected}).", op)
    happened(operations=2)


@scenario("More than 100 requests expire together, and a response arrives twice", CHECKS, seeds=1)
async def burst():
    cluster(nodes=3, latency=constant(10), without=WITHOUT)
    fault.kill("n3")
    net.duplicate(1, 1)
    caller, count = client(), large(110)
    await sleep(random.randint(50, 200))
    judge(await open_loop(count, 1, lambda i: ask(caller, "n3" if i else "n2", i)))
    happened(operations=count, kills=1)
    await judge_end([caller])
