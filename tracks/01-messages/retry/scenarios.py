"""Clients read and change orders. Their nodes pass each request on to a versioned store that isn't always reachable."""
from lib.evidence import exchanges, group, happened
from lib.faults import crash, cut_for
from lib.inputs import large
from lib.requests import open_loop, text
from sim import actor, actor_reply, check, client, cluster, constant, gather, heal, net, random, scenario, service
from sim import sleep, start, trace, uniform, watch

ATTEMPT_MS, DEADLINE_MS = 200, 3000
# `now()` counts whole milliseconds, and a program may look at it every few ms.
EARLY_MS, LATE_MS = 1, 10
# Every request is about an order of its own, so the key in a message shows which request it belongs to.
ORDERS = {f"order-{number}": ["paid", 5] for number in range(100)}  # [value, version]
SHIP = {"type": "put", "key": "order-1", "value": "shipped", "version": 5}
CHECKS = ["succeeds", "true-result", "refusal", "stops", "interval", "no-leak"]


def draw(number):
    """A request: half of them change an order, the others read one, or are refused with error 22 or 20."""
    ship = {**SHIP, "key": f"order-{number}"}
    read, missing = {"type": "get", "key": f"order-{number}"}, {"type": "get", "key": f"draft-{number}"}
    return random.choice([ship, ship, ship, {**ship, "version": 4}, read, missing])


async def call(caller, node, ask, deadline=DEADLINE_MS):
    return await caller.call(node, {"type": "errand", "ask": ask, "deadline": deadline}, timeout=deadline + 1000)


def judge(ops):
    """Compares every result with the store's responses to all attempts of its request."""
    attempts_of = group(exchanges("store"), lambda attempt: attempt.request.get("key"))
    for op in ops:
        attempts, end = attempts_of.get(op.request["ask"]["key"], []), op.sent_at + op.request["deadline"]
        # The first response other than error 11 (busy) that arrived before the node returned its result.
        settling = [a for a in attempts if a.body and a.code != 11 and a.done_at <= min(op.done_at, end - EARLY_MS)]
        first = min(settling, key=lambda a: a.done_at, default=None)
        judge_result(op, attempts, first, end)
        judge_attempts(op, attempts, min(op.done_at, end) if first is None else first.done_at)


def require(name, ok, op, attempts, why):
    reason = f"{op.client}'s {text(op.request['ask'])} at {op.node} got {text(op.body)} after {op.took():.0f} ms"
    check(name, ok, f"{reason}{why}", [op] + attempts)


def judge_result(op, attempts, first, end):
    deadline = f". Its deadline was {op.request['deadline']} ms."
    require("stops", op.body and op.done_at <= end + LATE_MS, op, attempts, deadline)
    shipped = [a for a in attempts if a.response and a.response["type"] == "put_ok"]
    known = text(op.body) in [text(a.response) for a in attempts] and (op.ok or not shipped)
    true = op.code == 0 or (known and (op.code != 11 or all([a.code == 11 for a in attempts])))
    why = f", but the store {'had changed the order' if shipped else 'had not confirmed that'}."
    require("true-result", true, op, attempts, why)
    if first is None:
        require("succeeds", op.done_at >= end - EARLY_MS, op, attempts, deadline)
        return
    in_time = op.body and op.done_at <= first.done_at + LATE_MS
    why = f", but the store's {text(first.body)} had arrived after {first.done_at - op.sent_at:.0f} ms."
    require("succeeds", not first.ok or (op.ok and in_time), op, attempts, why)
    unanswered = [a for a in attempts if a.sent_at <= first.done_at and not (a.body and a.took() <= ATTEMPT_MS)]
    require("refusal", first.ok or unanswered or (op.code == first.code and in_time), op, attempts, why)


def judge_attempts(op, attempts, end):
    """Until the call has ended, an attempt leaves every 200 ms. After that, none does."""
    last = max([a.sent_at for a in attempts], default=0)
    why = f". The call was over after {end - op.sent_at:.0f} ms, but an attempt left after {last - op.sent_at:.0f} ms."
    require("stops", last < end, op, attempts, why)
    times = [a.sent_at for a in attempts if a.sent_at < end] + [end]
    for last, following in zip(times, times[1:]):
        # Waiting 200 ms from an error 11 on is right, too.
        idle = following - max([last] + [a.done_at for a in attempts if a.code == 11 and a.done_at < following])
        right = idle <= ATTEMPT_MS + LATE_MS and (following == end or following - last >= ATTEMPT_MS - EARLY_MS)
        why = f". It sent nothing for {following - last:.0f} ms after an attempt (expected: {ATTEMPT_MS} ms)."
        require("interval", right, op, attempts, why)


async def judge_and_heal(ops, nodes):
    """Judges these requests, ends all faults, and requires that every node works again and keeps no old call."""
    judge(ops)
    happened(operations=40)
    for node in nodes:
        net.link("store", node, loss=(0, 1))
    await heal(1000)
    for op in await gather(*[call(client(), node, {"type": "get", "key": "order-99"}) for node in nodes]):
        check("succeeds", op.ok, f"All faults have ended, but {op.node} returned {text(op.body)}.", op)
    watch()
    await sleep(10)
    check.always("no-leak", field="open", at_most=0)


@scenario("The store's first response is lost", checks=["succeeds", "true-result", "stops", "interval"], seeds=1)
async def lost_response():
    cluster(nodes=1, latency=constant(40), without=["rpc"])
    service("store", cells=ORDERS)
    requests = [call(client(), "n1", SHIP), call(client(), "n1", {"type": "get", "key": "order-2"})]
    ops = await gather(*requests, cut_for(150, net.cut_one_way("store", "n1")))
    judge(ops[:2])
    happened(faults=1)


@scenario("The store is slow and sometimes busy, and two in five of its responses are lost", checks=CHECKS)
async def slow_store():
    nodes, callers = cluster(nodes=3, latency=uniform(0, 400), without=["rpc"]), [client() for _ in range(4)]
    service("store", cells=ORDERS)
    for node in nodes:
        net.link("store", node, loss=(2, 5))
    load = open_loop(50, 30, lambda i: call(callers[i % 4], random.choice(nodes), draw(i)))
    busy = open_loop(6, 250, lambda i: callers[0].call("store", {"type": "busy", "busy": i % 2 == 0}))
    ops, _ = await gather(load, busy)
    await judge_and_heal(ops, nodes)


@scenario("The store crashes for 800 ms, and soon after its return it is busy", checks=CHECKS)
async def outage():
    nodes, callers = cluster(nodes=3, latency=uniform(20, 60), without=["rpc"]), [client() for _ in range(4)]
    service("store", cells=ORDERS)
    deadlines = [500, 330, 260] * 4 + [DEADLINE_MS] * 28
    load = open_loop(40, 40, lambda i: call(callers[i % 4], nodes[i % 3], draw(i), deadlines[i]))
    busy = open_loop(3, 900, lambda i: callers[0].call("store", {"type": "busy", "busy": i == 1}))
    ops, _, _ = await gather(load, crash("store", 800), busy)
    await judge_and_heal(ops, nodes)


@scenario("The response to attempt 1 arrives twice, and the response to attempt 2 is lost", ["true-result"], seeds=1)
async def duplicate_response():
    cluster(nodes=1, latency=constant(10), without=["rpc"])
    attempts = []

    async def store(msg):
        attempts.append(msg)
        if len(attempts) == 1:
            for _ in range(2):
                actor_reply(msg, {"type": "error", "code": 11, "text": "busy"})
                await sleep(50)
        elif len(attempts) == 2:
            actor_reply(msg, {"type": "put_ok", "key": "order-1", "version": 6})
            await cut_for(50, net.cut_one_way("store", "n1"))
        else:
            actor_reply(msg, {"type": "error", "code": 22, "text": "it's version 6"})

    actor("store", store)
    op = await call(client(), "n1", SHIP)
    why = " (expected: error 0). Attempt 2 shipped the order, and its response was lost. The response to attempt 1 "
    why += "arrived twice, so track which attempts got a response, not how many responses came."
    require("true-result", op.code == 0, op, exchanges("store"), why)
    happened(operations=1)


@scenario("The store responds after more than 100 attempts, and only the first one succeeded", ["succeeds", "interval"], seeds=1)
async def long_deadline():
    cluster(nodes=1, latency=constant(10), without=["rpc"])
    held, silent_ms = [], large(110) * ATTEMPT_MS + 100
    actor("store", lambda msg: held.append(msg))
    waiting = start(call(client(), "n1", SHIP, silent_ms + 1000))
    await sleep(silent_ms)
    for msg in held[1:]:
        actor_reply(msg, {"type": "error", "code": 11, "text": "busy"})
    await sleep(20)
    for msg in held[:1]:
        actor_reply(msg, {"type": "put_ok", "key": "order-1", "version": 6})
    op = await waiting
    require("succeeds", op.ok, op, [], f". The store confirmed attempt 1 after {silent_ms + 20} ms, before the deadline.")
    times = [message["sent_at"] for message in trace.messages("n1", "store")]
    gaps = [following - last for last, following in zip(times, times[1:])]
    regular = min(gaps, default=0) >= ATTEMPT_MS - EARLY_MS and len(times) >= silent_ms // (ATTEMPT_MS + LATE_MS)
    require("interval", regular, op, [], f". Attempts: {len(times)} (expected: one every {ATTEMPT_MS} ms).")
    happened(operations=1)


@scenario("The same request is refused again and again, after lost attempts or after busy ones", ["true-result", "refusal"], seeds=1)
async def repeated_refusals():
    cluster(nodes=1, latency=constant(10), without=["rpc"])
    caller, script = client(), []

    def store(msg):
        if script and (code := script.pop(0)):
            actor_reply(msg, {"type": "error", "code": code})

    actor("store", store)
    # None stands for an attempt without a response.
    for earlier in [[], [None] + [11] * 12, [11] * 12, [11, None], [11]]:
        for code in [14, 22, random.choice([10, 12, 20, 21, 30])]:
            script.clear()
            script.extend(earlier + [code])
            op = await call(caller, "n1", SHIP, 4000)
            name, expected = ("true-result", 0) if None in earlier else ("refusal", code)
            why = f" (expected: error {expected}). Before the refusal with error {code}, {earlier.count(11)} attempts were to get error 11 (temporarily unavailable)"
            require(name, op.body is not None and op.code == expected, op, [], f"{why}, and {earlier.count(None)} no response.")
    happened(operations=15)
