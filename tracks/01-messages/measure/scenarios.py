"""n1 runs load tests against n2, which is paused or crashes meanwhile."""
from lib.evidence import exchanges, happened
from lib.faults import crash, cut_for, pause
from sim import check, client, cluster, constant, gather, heal, net, now, random, scenario, sleep, uniform

CHECKS = ["rate", "percentiles", "throughput"]
# A node's clock counts whole milliseconds, and a program may need 1 ms to prepare a request. 3 ms are to spare.
LATE_MS = 5
# Two readings of a clock can be 2 ms off. Above 40 ms, 5% are allowed: different definitions of a percentile may choose
# the next request.
CLOCK_MS, PERCENT = 2, 5


async def load_test(rate, seconds, timeout):
    """Runs a load test, and compares its report with the requests and responses on the network."""
    caller, begin = client(), now()
    test = {"type": "drive", "to": "n2", "rate": rate, "seconds": seconds, "timeout": timeout}
    await caller.call("n1", test)
    await sleep(1000 * seconds + timeout + 200)
    op = await caller.call("n1", {"type": "report"})
    report = (op.body["report"] if op.ok else None) or {}
    calls = [call for call in exchanges("n2", "ask") if call.sent_at >= begin]
    judge_rate(calls, rate, seconds)
    in_time = [call.took() for call in calls if call.body and call.took() < timeout]
    times = sorted(in_time + [timeout] * (len(calls) - len(in_time)))
    for percent in [50, 99]:
        expected, got = times[(len(times) * percent + 99) // 100 - 1] if times else 0, report.get(f"p{percent}") or 0
        right = abs(got - expected) <= max(CLOCK_MS, expected * PERCENT / 100)
        reason = f"{len(calls) - len(in_time)} of {len(calls)} requests timed out. n1 reports a p{percent} of"
        check("percentiles", right, f"{reason} {got:,.0f} ms (expected: {expected:,.0f} ms).", op)
    expected, got = len(in_time) / seconds, report.get("per_second") or 0
    reason = f"n1 got {len(in_time)} responses in {seconds} s. It reports {got:g} per second"
    excess = " That is more than this test sent." if got > rate + 1 else ""
    # In a test of 4 s, two responses may arrive in the same millisecond as their timeouts.
    check("throughput", abs(got - expected) <= 0.5, f"{reason} (expected: {expected:g}).{excess}", op)


def judge_rate(calls, rate, seconds):
    """Request i must leave i x 1000 / rate ms after the first one."""
    for i, call in enumerate(calls):
        expected, previous = calls[0].sent_at + i * 1000 / rate, calls[max(0, i - 1)]
        reason = f"n1 sent a request at {previous.sent_at:,.0f} ms, and the next one at {call.sent_at:,.0f} ms"
        reason += f" (expected: one every {1000 / rate:g} ms)."
        if abs(call.sent_at - previous.sent_at - 1000 / rate) <= 1:
            reason += f" Small errors add up: this request was due at {expected:,.0f} ms."
        if not check("rate", abs(call.sent_at - expected) <= LATE_MS, reason, [previous.events[0], call.events[0]]):
            return
    reason = f"n1 sent {len(calls)} requests in {seconds} s (expected: {rate * seconds}, {rate} per second)."
    check("rate", abs(len(calls) - rate * seconds) <= 1, reason, calls[-1:])


@scenario("n2 is paused for one second of a load test", CHECKS, seeds=1)
async def paused():
    cluster(nodes=2, latency=uniform(2, 6), workers=512)

    async def pause_later():
        await sleep(1000)
        await pause("n2", 1000)

    await gather(load_test(50, 4, timeout=2000), pause_later())
    happened(pauses=1)


@scenario("n2 is paused and then crashes, and requests time out. Another load test follows", CHECKS)
async def timeouts():
    cluster(nodes=2, latency=uniform(2, 6), workers=512)

    async def faults():
        await sleep(random.randint(200, 800))
        await pause("n2", 700)
        await sleep(random.randint(400, 800))
        await crash("n2", 400)

    await gather(load_test(random.choice([40, 50]), 4, timeout=300), faults())
    await heal(500)
    await load_test(random.choice([40, 50]), 1, timeout=300)
    happened(pauses=1, kills=1)


@scenario("A request is due every 62.5 ms, and five of them are lost", CHECKS, seeds=1)
async def fractions():
    cluster(nodes=2, latency=constant(4), workers=512)

    async def lose_five():
        await sleep(1030)
        await cut_for(5 * 62.5, net.cut("n1", "n2"))

    # 59 responses in 4 s are 14.75 per second.
    await gather(load_test(16, 4, timeout=300), lose_five())
    happened(cuts=1)


@scenario("n2 is paused for a whole load test, so that 125 requests are open", CHECKS, seeds=1)
async def many_open():
    cluster(nodes=2, latency=constant(4), workers=512)
    await gather(load_test(125, 1, timeout=6000), pause("n2", random.randint(3000, 5000)))
    await gather(load_test(30, 1, timeout=100), crash("n2", 1200))
    await load_test(1, 12, timeout=100)
    happened(pauses=1)
