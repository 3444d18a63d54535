"""Each node asks the same price server, which needs 5 ms per request. The server crashes, or messages are lost."""
from lib.evidence import exchanges, group, happened, most_within
from lib.faults import crash
from lib.inputs import large
from lib.requests import text
from sim import actor, actor_reply, check, client, cluster, gather, heal, net, now, scenario, service, uniform

NODES, SERVER, OUTAGE_MS = 30, "queue-server", 4000
ATTEMPT_MS, LONGEST_WAIT_MS = 100, 2000
# The server handles 20 requests in 100 ms. More requests than that would wait until their senders give up.
# Without jitter all 30 arrive together. With jitter, about 3 arrive in 100 ms: 30 x 100 / 1,100 (wait and attempt).
PEAK = 20
# An attempt that began just before the restart fails, then the node waits, and the next attempt succeeds.
RECOVERY_MS = ATTEMPT_MS + LONGEST_WAIT_MS + ATTEMPT_MS
# 18 failed attempts take 1,800 of the 4,000 ms, so their 17 waits would fit into 2,200 ms. The last 12 are drawn from
# 0 to 2,000 ms: the chance is below 1.1^12 / 12!, which is 1 in 100 million.
MOST_ATTEMPTS = 18
# `now()` counts whole milliseconds, and a program may look at it every few ms.
LATE_MS = 10
CHECKS = ["peak", "recovers", "attempts", "limit", "jitter"]


def judge_waits(ops):
    """Compares each wait with its limit. Returns pairs: the limit, and how much of it the wait took."""
    attempts_of, waits = group(exchanges(SERVER), lambda attempt: attempt.client), []
    for op in ops:
        attempts = [a for a in attempts_of.get(op.node, []) if op.sent_at <= a.sent_at <= op.done_at]
        ready, limit = op.sent_at, 0
        for number, attempt in enumerate(attempts):
            wait = attempt.sent_at - ready
            reason = f"{op.node} waited {wait:,.0f} ms before attempt {number + 1} of a request"
            right = wait <= limit + LATE_MS
            reason += f" (expected: at most {limit:,} ms)."
            check("limit", right, reason, [op] + attempts[: number + 1])
            if limit:
                waits.append((limit, wait / limit))
            ready, limit = attempt.sent_at + ATTEMPT_MS, min(100 * 2**number, LONGEST_WAIT_MS)
    return waits


def judge_jitter(parts):
    """Random waits use the whole range. A run lacks a short or a long one with a chance of about 0.75^58 + 0.8^80, or 1 in 10 million."""
    if parts:
        reason = f"{len(parts)} waits lasted between {min(parts):.0%} and {max(parts):.0%} of their limit"
        check("jitter", min(parts) < 0.25 and max(parts) > 0.8, f"{reason} (expected: random, from 0% to 100%).")


def judge_longest_waits(parts):
    """Even in steps of 100 ms, only 1 wait in 21 is the limit itself. If long waits are cut off, about half are."""
    full = len([part for part in parts if part > 0.999])
    reason = f"{full} of {len(parts)} waits with a limit of {LONGEST_WAIT_MS:,} ms lasted exactly that long"
    reason += " (expected: random, from 0 to the limit)."
    check("jitter", 4 * full <= len(parts), reason)


async def final_requests(callers, nodes):
    """Ends all faults, and requires that each node gets a response with its first attempt."""
    await heal(500)
    for caller, node in zip(callers, nodes):
        op = await caller.call(node, {"type": "price"})
        check("recovers", op.ok and op.took() < ATTEMPT_MS, f"The server is up, but {node} returned {text(op.body)}.", op)


@scenario("30 nodes need the price server, which is down for 4 seconds", CHECKS)
async def outage():
    nodes, callers = cluster(nodes=NODES, latency=uniform(1, 3)), [client() for _ in range(NODES)]
    service(SERVER, work_ms=5)
    requests = [callers[i].call(nodes[i], {"type": "price"}, timeout=OUTAGE_MS + 5000) for i in range(NODES)]
    ops = (await gather(crash(SERVER, OUTAGE_MS), *requests))[1:]
    attempts, restarted = exchanges(SERVER), f"The server restarted at {OUTAGE_MS:,} ms"
    peak, begin = most_within(100, [attempt.sent_at for attempt in attempts if attempt.sent_at >= OUTAGE_MS])
    reason = f"{restarted}. Within 100 ms from {begin:,.0f} ms on, {peak} requests were sent to it"
    crowd = [attempt for attempt in attempts if begin <= attempt.sent_at < begin + 100]
    last = max([attempt.sent_at for attempt in crowd], default=begin)
    reason += f", the last at {last:,.0f} ms (expected: at most {PEAK})."
    check("peak", peak <= PEAK, reason, [attempt.events[0] for attempt in crowd])
    for op in ops:
        in_time = op.ok and op.done_at <= OUTAGE_MS + RECOVERY_MS + LATE_MS
        reason = f"{restarted}, but {op.node} returned {text(op.body)} at {op.done_at:,.0f} ms"
        check("recovers", in_time, f"{reason} (expected: a price within {RECOVERY_MS:,} ms).", op)
    for name, sent in group(attempts, lambda attempt: attempt.client).items():
        reason = f"{name} made {len(sent)} attempts for one request (expected: at most {MOST_ATTEMPTS})."
        check("attempts", len(sent) <= MOST_ATTEMPTS, reason, sent)
    waits = judge_waits(ops)
    judge_jitter([part for limit, part in waits if limit < LONGEST_WAIT_MS])
    longest = [part for limit, part in waits if limit == LONGEST_WAIT_MS]
    judge_jitter(longest)
    judge_longest_waits(longest)
    happened(operations=NODES, kills=1)
    await final_requests(callers, nodes)


@scenario("Half of all requests to the price server are lost", ["recovers", "limit"])
async def lossy_network():
    nodes, callers = cluster(nodes=5, latency=uniform(1, 3)), [client() for _ in range(5)]
    service(SERVER, work_ms=5)
    for node in nodes:
        net.link(node, SERVER, loss=(1, 2))

    async def six_requests(caller, node):
        return [await caller.call(node, {"type": "price"}, timeout=60_000) for _ in range(6)]

    ops = [op for some in await gather(*[six_requests(*pair) for pair in zip(callers, nodes)]) for op in some]
    judge_waits(ops)
    happened(operations=30)
    for node in nodes:
        net.link(node, SERVER, loss=(0, 1))
    await final_requests(callers, nodes)


@scenario("n1 retries 12 requests at once. Later, the server is down for over two minutes", ["recovers", "limit", "jitter"], seeds=1)
async def long_outage():
    cluster(nodes=1, latency=uniform(1, 3))
    service(SERVER, work_ms=5)
    caller, due = client(), ATTEMPT_MS + 100 + LATE_MS
    await gather(crash(SERVER, 250), *[caller.call("n1", {"type": "price"}, timeout=5000) for _ in range(12)])
    sent = [attempt for attempt in exchanges(SERVER) if attempt.sent_at <= due]
    reason = f"n1 got 12 requests at once, and made {len(sent)} attempts within {due} ms (expected: two per request)."
    check("limit", len(sent) >= 24, reason, sent)
    down_ms = 1000 * large()
    _, op = await gather(crash(SERVER, down_ms), caller.call("n1", {"type": "price"}, timeout=down_ms + RECOVERY_MS + LATE_MS))
    reason = f"The server was down for {down_ms:,} ms. n1 returned {text(op.body)} after {op.took():,.0f} ms"
    check("recovers", op.ok, f"{reason} (expected: a price within {RECOVERY_MS:,} ms of the restart).", op)
    judge_jitter([part for _, part in judge_waits([op])[20:]])
    actor("refuser", lambda msg: actor_reply(msg, {"type": "error", "code": 14}))
    net.through("n1", SERVER, "refuser")
    op = await caller.call("n1", {"type": "price"})
    check("recovers", op.code == 14, f"The server responded with error 14 (abort), but n1 returned {text(op.body)} (expected: that error).", op)
    happened(kills=2)
