"""Balancers choose among four servers, of which some are slow or crash."""
from lib.balancers import chosen_servers, configure, expect_all, expect_idle, is_served, request, start_balancers
from lib.evidence import happened
from lib.inputs import names
from lib.requests import open_loop
from sim import actor, actor_reply, check, fault, figure, gather, heal, random, scenario, sleep, start, uniform

SERVERS = ["s1", "s2", "s3", "s4"]
ZERO = "counts-return-to-zero"


async def setup(count, latency=None):
    nodes = start_balancers(count, SERVERS, latency=latency)
    await configure(nodes, SERVERS, "least-connections")
    return nodes


def is_timeout(op):
    return op.body is not None and op.code == 0 and op.took() >= 499


def judge_share(name, ops, most, servers=SERVERS):
    chosen = chosen_servers(ops)
    for server in servers:
        share = [op for op, choice in zip(ops, chosen) if choice == server]
        until = max([op.done_at or op.sent_at for op in share or ops])
        reason = f"From {ops[0].sent_at:,.0f} to {until:,.0f} ms, {ops[0].node} sent {len(share)} requests "
        reason += f"to {server} (expected: at most {most})."
        check(name, len(share) <= most, reason, share)


@scenario("s1 works at a quarter of its speed", checks=["less-for-slow-server", "fast"])
async def slow_server():
    await setup(1)
    fault.slow("s1", 25)
    ops = await open_loop(30, 10, lambda _: request("n1"))
    # One fast server is always idle, so s1 gets a request only when it is idle too: at most 4 in 300 ms.
    judge_share("less-for-slow-server", ops, 5, ["s1"])
    expect_all("fast", ops, lambda op: is_served(op) and op.took() <= 200, "It should succeed within 200 ms.")
    if all(is_served(op) for op in ops):
        # A balancer must use s1 once to learn that it is slow. That request takes 82 ms, and the others 22 ms.
        figure("slowest response", max(op.took() for op in ops), "ms", at_most=200, optimum=82)
        figure("mean response time", sum(op.took() for op in ops) / 30, "ms", optimum=(82 + 29 * 22) / 30)
    happened(operations=30)


@scenario("Each request ends before the next one arrives", checks=["spreads-single-requests", ZERO], seeds=1)
async def light_load():
    nodes = await setup(1)
    # A random choice exceeds 18 of 24 in about one of 7 million runs.
    judge_share("spreads-single-requests", await open_loop(24, 30, lambda _: request("n1")), 18)
    ops = [await request("n1") for _ in range(60)]  # A random choice leaves a server out in 4 * 0.75**60, or 1 of 8 million runs.
    unused = ", ".join(sorted(set(SERVERS) - set(chosen_servers(ops))))
    check("spreads-single-requests", not unused, f"n1 sent none of the later requests to {unused}, although all servers were idle.", ops[:4])
    expect_idle(ZERO, nodes)
    happened(operations=24)


@scenario("Two balancers get bursts while a server crashes and restarts", checks=["spreads-bursts", ZERO, "responds"])
async def crash():
    nodes = await setup(2, uniform(1, 3))

    async def burst(node):
        ops = await gather(*[request(node) for _ in range(8)])
        judge_share("spreads-bursts", ops, 2)
        reason = "It should succeed, or get error 0 (outcome unknown) after 500 ms."
        expect_all("responds", ops, lambda op: is_served(op) or is_timeout(op), reason)
        expect_idle(ZERO, [node])

    fault.kill(random.choice(SERVERS))
    await gather(*[burst(node) for node in nodes])
    await heal(10)
    await gather(*[burst(node) for node in nodes])
    happened(operations=32, kills=1)


@scenario("One of three requests times out, and the list of servers changes", checks=["least-busy", ZERO], seeds=1)
async def changing_list():
    nodes = await setup(1)

    async def expect_burst_at(server, servers, context):
        await configure(nodes, servers, "least-connections")
        ops = await gather(request("n1"), request("n1"))
        chosen = chosen_servers(ops)
        reason = f"{context} At {ops[0].sent_at:,.0f} ms, n1 sent two requests to {' and '.join(chosen)} "
        check("least-busy", chosen == [server, server], reason + f"(expected: both to {server}).", ops)

    await configure(nodes, ["s1"], "least-connections")
    fault.pause("s1")
    stuck = start(open_loop(3, 200, lambda _: request("n1")))
    await sleep(520)
    await expect_burst_at("s2", ["s1", "s2"], "One request to s1 had timed out, but two were still running there.")
    # A program that breaks ties among removed servers too can be lucky, so repeat the burst.
    for _ in range(10):
        await expect_burst_at("s3", ["s3"], "`servers` had changed, and held only s3.")
    await stuck
    await heal(100)
    expect_idle(ZERO, nodes)
    happened(operations=25, pauses=1)


@scenario("Two servers respond to a large burst with errors", checks=["spreads-bursts", ZERO, "responds"], seeds=1)
async def errors():
    nodes, servers, share = start_balancers(1, []), names(2, "web"), random.randint(34, 40)
    for server in servers:
        actor(server, lambda msg: actor_reply(msg, {"type": "error", "code": 13}))
    await configure(nodes, servers, "least-connections")
    ops = await gather(*[request("n1") for _ in range(2 * share)])
    judge_share("spreads-bursts", ops, share, servers)
    expect_all("responds", ops, lambda op: op.code == 13, "It should get the server's error 13 (crash).")
    expect_idle(ZERO, nodes)
    happened(operations=48)


@scenario("One of many servers hangs, and keeps leaving and returning", checks=["least-busy", ZERO], seeds=1)
async def returning_server():
    servers = names(12, "web")
    nodes, hanging = start_balancers(1, servers), servers[-1]

    async def expect_burst(listed, expected):
        await configure(nodes, listed, "least-connections")
        ops = await gather(*[request("n1", timeout=50) for _ in expected])
        chosen = sorted(chosen_servers(ops))
        reason = f"At {ops[0].sent_at:,.0f} ms, n1 sent a burst to {chosen} (expected: {sorted(expected)}, the idle "
        reason += f"servers of its list). Each request to {hanging} runs for 500 ms, even if that server leaves the list."
        check("least-busy", chosen == sorted(expected), reason, ops)

    fault.pause(hanging)
    for listed in [servers] + [servers[-4:]] * 5:
        await expect_burst(listed, listed)
        await expect_burst(servers[:1], servers[:1])
        await expect_burst(listed, listed[:-1])
        await configure(nodes, servers[:1], "least-connections")
        await sleep(500)
    await heal(200)
    expect_idle(ZERO, nodes)
    happened(operations=64, pauses=1)
