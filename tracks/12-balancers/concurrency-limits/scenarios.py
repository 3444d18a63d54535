"""Two balancers share two servers that pause, while clients send bursts and retries."""
from lib.balancers import configure, expect_all, expect_idle, is_served, outcome, request, start_balancers
from lib.evidence import happened
from lib.faults import pause
from lib.outages import LONG_MS
from lib.requests import open_loop
from sim import actor, actor_reply, check, fault, figure, gather, heal, random, scenario, sleep, start, trace, uniform
from sim import view

SERVERS = ["s1", "s2"]
# A server finishes 12 requests of 40 ms within the timeout of 500 ms, so each balancer may give it 6.
HELD_MAX = 6
BURST_MIN = 6
ZERO = "counts-return-to-zero"


async def setup():
    nodes = start_balancers(2, SERVERS, work_ms=40, latency=uniform(1, 2))
    await configure(nodes, SERVERS, "concurrency-limit")
    return nodes


def judge_limit():
    changes = [(m["event"], m["src"], m["dest"], 1, m["sent_at"]) for m in trace.messages(type="work")]
    changes += [(m["event"], m["dest"], m["src"], -1, m["sent_at"]) for m in trace.messages(type="work_ok")]
    held = {}
    for event, node, server, change, at in sorted(changes):
        held[(node, server)] = held.get((node, server), 0) + change
        if held[(node, server)] > HELD_MAX:
            reason = f"At {at:,.0f} ms, {node} sent {server} a request, but {server} still had {HELD_MAX} from it. "
            reason += "With two balancers, that can be more than 500 ms of work."
            check("limited", False, reason, event)
            return
    check("limited", True)


def burst(node, count):
    return gather(*[request(node) for _ in range(count)])


async def with_retries(node):
    """Retries twice after a timeout, and returns the first attempt."""
    attempts = [await request(node)]
    while attempts[-1].code == 0 and len(attempts) < 3:
        attempts.append(await request(node))
    return attempts[0]


@scenario("Both servers pause for 800 ms, and clients retry", checks=["recovers", "limited"], seeds=1)
async def metastable():
    nodes = await setup()
    load = start(open_loop(70, 25, lambda i: with_retries(nodes[i % 2])))
    await sleep(100)
    await gather(*[pause(server, 800) for server in SERVERS])
    # The requests from the pause need at most 12 * 40 ms.
    late = [op for op in await load if op.sent_at >= 1500]
    failed = [op for op in late if not is_served(op)]
    reason = f"The pause ended at 900 ms, but {len(failed)} of the {len(late)} new requests from 1,500 ms on failed "
    reason += f"(expected: at most 10%). {outcome(failed[0]) if failed else ''}"
    if failed and failed[0].code == 11:
        running = (view(failed[0].node) or {}).get("running")
        reason += f" At the end, its `running` was {running}."
    check("recovers", 10 * len(failed) <= len(late), reason, failed[:1])
    judge_limit()
    happened(operations=70, pauses=2)


@scenario("Each balancer gets a burst of 14 requests", checks=["absorbs-bursts", "fast-refusal", "limited"], seeds=1)
async def bursts():
    times = []
    for ops in await gather(*[burst(node, 14) for node in await setup()]):
        served = [op.took() for op in ops if is_served(op)]
        reason = f"{ops[0].node} served {len(served)} requests of the burst at 0 ms (expected: at least {BURST_MIN})."
        check("absorbs-bursts", len(served) >= BURST_MIN, reason, ops)
        reason = "It should succeed, or get error 11 (temporarily unavailable) within 5 ms."
        expect_all("fast-refusal", ops, lambda op: is_served(op) or (op.code == 11 and op.took() <= 5), reason)
        times += served
    if times:
        figure("served requests", len(times), at_least=2 * BURST_MIN, optimum=4 * HELD_MAX)
        figure("slowest response", round(max(times)), "ms", at_most=500)
    judge_limit()
    happened(operations=28)


@scenario("One server pauses for a long time", checks=["uses-free-servers", "limited", ZERO])
async def long_pause():
    node, paused = random.choice(await setup()), random.choice(SERVERS)
    fault.pause(paused)
    for _ in range(3):
        await burst(node, 10)
    ops = await open_loop(4, 50, lambda _: request(node))
    expect_all("uses-free-servers", ops, is_served, f"{paused} was paused, but the other server was idle.")
    await heal(1000)
    expect_idle(ZERO, [node])
    judge_limit()
    happened(operations=34, pauses=1)


@scenario("A second server joins while the first is at its limit", checks=["uses-free-servers"], seeds=1)
async def server_joins():
    await setup()
    await configure(["n1"], ["s1"], "concurrency-limit")
    fault.pause("s1")
    await burst("n1", HELD_MAX)
    await configure(["n1"], SERVERS, "concurrency-limit")
    reason = "s1 was paused, but the new server s2 was idle. The limit applies to each server separately."
    expect_all("uses-free-servers", [await request("n1")], is_served, reason)
    await heal(0)
    happened(operations=HELD_MAX + 1, pauses=1)


@scenario("A server responds to every request with an error", checks=["uses-free-servers", ZERO], seeds=1)
async def errors():
    nodes = start_balancers(1, [])
    actor("s1", lambda msg: actor_reply(msg, {"type": "error", "code": 13}))
    await configure(nodes, ["s1"], "concurrency-limit")
    ops = [await request("n1") for _ in range(HELD_MAX + 1)]
    reason = "s1 was idle, so the client should get its error 13 (crash). An error response ends a request too."
    expect_all("uses-free-servers", ops, lambda op: op.code == 13, reason)
    expect_idle(ZERO, nodes)
    happened(operations=7)


@scenario("The only server pauses three times, for up to 11 minutes", checks=["uses-free-servers", "limited", ZERO], seeds=1)
async def very_long_pause():
    nodes = start_balancers(1, ["s1"], work_ms=40)
    await configure(nodes, ["s1"], "concurrency-limit")
    for pause_ms in [LONG_MS, 100, 10 * LONG_MS]:
        fault.pause("s1")
        await burst("n1", HELD_MAX)
        await sleep(pause_ms)
        await burst("n1", HELD_MAX)
        await heal(50)  # s1 has responded to only one request by then
        await burst("n1", HELD_MAX)
        await sleep(1000)
        expect_all("uses-free-servers", await burst("n1", 1), is_served, "s1 was idle again, so it should succeed.")
        expect_idle(ZERO, nodes)
    judge_limit()
    happened(operations=57, pauses=3)
