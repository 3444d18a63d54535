"""Customers send bursts of requests to three gateways, at chosen moments of a window."""
from lib.evidence import happened
from lib.faults import crash
from lib.gateway_redis import Redis
from lib.gateways import expect, fetch, respond, start_gateways, status_of
from lib.inputs import large, names
from lib.requests import open_loop
from lib.staged import check_stage
from sim import clock, gather, heal, random, scenario, sleep, start, uniform

LIMIT, WINDOW_MS = 12, 1000
ALL = ["n1", "n2", "n3"]
CHECKS = ["never-over", "not-wasted", "quick-decision"]


def setup():
    start_gateways(3, ["api"], respond, uniform(2, 6))
    return Redis()


async def next_time(elapsed_ms):
    """Waits until so many ms of a window have elapsed."""
    await sleep((elapsed_ms - clock.true_time()) % WINDOW_MS)


async def burst(nodes, expected, context, key="acme", name=None):
    """Sends one request to each of `nodes` at once, of which `expected` must be accepted."""
    elapsed_ms = clock.true_time() % WINDOW_MS
    ops = await gather(*[fetch(node, "/routes", {"x-api-key": key}) for node in nodes])
    for op in ops:
        expect("quick-decision", status_of(op) in (200, 429) and op.took() <= 200, op, "Expected: status 200 or 429 within 200 ms.")
    accepted = len([op for op in ops if status_of(op) == 200])
    responders = [op.node for op in ops if op.body is not None]
    reason = f"At {ops[0].sent_at:,.0f} ms, {elapsed_ms:.0f} ms into a window, "
    reason += f"{len(responders)} requests of {key} got responses from {', '.join(sorted(set(responders))) or 'the gateways'}. "
    reason += f"{accepted} were accepted (expected: {expected}). {context}"
    check_stage(name or "never-over", accepted <= expected, reason, ops)
    check_stage(name or "not-wasted", accepted >= expected, reason, ops)


@scenario("One customer uses all gateways, and another only n1", checks=CHECKS)
async def shared():
    setup()
    await next_time(100)
    await burst(ALL * 6, 12, "The limit is for all gateways together.")
    await burst(["n1"] * 13, 12, "This key had sent nothing before.", "zenith")
    happened(operations=31)


@scenario("Bursts on both sides of a window's edge", checks=CHECKS, seeds=1)
async def edge():
    setup()
    await next_time(900)
    await burst(ALL * 5, 12, "This key had sent nothing before.")
    # The estimates leave 24 ms of slack for the messages to the gateway and to Redis.
    await next_time(20)
    await burst(ALL, 0, "The previous window's 12 requests counted as 11.8.")
    await next_time(290)
    await burst(ALL * 2, 3, "The previous window's 12 requests counted as 8.5. Refused requests don't count.")
    await next_time(700)
    await burst(ALL * 2, 5, "The previous window's 12 requests counted as 3.6, and this window had accepted 3.")
    await next_time(550)
    await burst(ALL * 3, 8, "The previous window's 8 requests counted as 3.6.")
    await sleep(WINDOW_MS)
    await next_time(50)
    await burst(ALL * 5, 12, "The previous window was empty.")
    happened(operations=54)


@scenario("Requests arrive just as the window ends", checks=CHECKS, seeds=1)
async def late_refusal():
    setup()
    await next_time(800)
    await burst(ALL * 4, 12, "This key had sent nothing before.")
    await next_time(997)
    await burst(ALL * 2, 0, "The window was full.")
    await next_time(700)
    await burst(ALL * 4, 8, "The previous window's 12 requests counted as 3.6.")
    # These requests arrive before the window ends, and Redis responds after that.
    await next_time(992)
    context = "This window had accepted 8, and the previous one counted as 0.1. It ended while Redis was responding."
    await burst(ALL, 3, context)
    happened(operations=33)


@scenario("Redis stops responding, and recovers", checks=CHECKS + ["outage-share"], seeds=1)
async def outage():
    redis, context = setup(), "Redis wasn't responding."
    await next_time(50)
    await burst(["n1"] * 2, 2, "This key had sent nothing before.")
    redis.ignores = lambda body: True
    await burst(["n1"] * 5 + ["n2"] * 3, 7, context, name="outage-share")
    await burst(["n1"] * 5, 4, f"{context} Each key has its own share.", "zenith", "outage-share")
    await burst(["n1", "n2", "n2"], 1, f"{context} In this window, n1 had accepted 4 without Redis, and n2 had accepted 3.", name="outage-share")
    await next_time(50)
    redis.ignores = lambda body: body["type"] == "incrby"
    await burst(["n1"] * 5, 4, "Redis responded only to reads. Each window has a new share.", name="outage-share")
    redis.ignores = lambda body: body["type"] == "get"
    await burst(["n1"] * 5, 4, "Redis responded only to writes.", "zenith", "outage-share")
    await heal(0)
    redis.ignores = None
    await burst(["n1"] * 13, 12, "Redis was working again, and this key was new.", "nimbus")
    happened(operations=41)


@scenario("Random bursts while gateways restart", checks=CHECKS)
async def restarts():
    setup()
    previous = 0
    for _ in range(3):
        await next_time(0)
        current = 0
        await crash(random.choice(ALL), random.randint(20, 150))
        for elapsed_ms in [random.randint(200, 400), random.randint(550, 850)]:
            # The result must not depend on whether the program reads the clock before or after its calls.
            while previous * elapsed_ms // WINDOW_MS != previous * (elapsed_ms + 26) // WINDOW_MS:
                elapsed_ms += 5
            await next_time(elapsed_ms + 1)
            nodes = random.choices(ALL, k=random.randint(4, 8))
            expected = min(len(nodes), LIMIT - previous + previous * elapsed_ms // WINDOW_MS - current)
            await burst(nodes, expected, f"The previous window had accepted {previous}, and this window {current}.")
            current += expected
        previous = current
    await heal(0)
    happened(kills=3, operations=24)


@scenario("Requests of two windows overlap, and an outage has over 100 customers", checks=CHECKS + ["outage-share"], seeds=1)
async def many_customers():
    redis, keys = setup(), names(large(102))
    await next_time(998)
    waiting = start(burst(["n1"] * 3, 3, "This key had sent nothing before."))
    await sleep(3)
    await burst(["n1"], 1, "This key had sent nothing before.", keys[0])
    await waiting
    await next_time(450)
    await burst(ALL * 4, 10, "Three requests had arrived just before this window began, and counted as 1.65.")
    await next_time(50)
    redis.ignores = lambda body: True
    await burst(["n1"] * 4, 4, "Redis wasn't responding.", name="outage-share")
    await open_loop(len(keys), 3, lambda i: fetch("n1", "/routes", {"x-api-key": keys[i]}))
    await burst(["n1"] * 2, 0, f"This key had used its share before {len(keys)} other keys came.", name="outage-share")
    redis.ignores = None
    await burst(["n1"], 1, "Redis was working again, and had counted 10 in the previous window.")
    redis.ignores = lambda body: True
    await burst(["n1"], 0, "This key had used its share in an earlier outage of this window.", name="outage-share")
    await burst(["n1"], 1, "Redis wasn't responding, and only acme had used its share.", "ACME", "outage-share")
    # The request from the old window gets one response, so it times out after those from the new window.
    await next_time(999)
    previous = f"zenith/{int(clock.true_time()) // WINDOW_MS - 1}"
    redis.ignores = lambda body: body["key"] != previous
    waiting = start(burst(["n1"], 1, "Redis timed out, and this key was new.", "zenith", "outage-share"))
    await sleep(2)
    await burst(["n1"] * 4, 4, "Redis timed out. Each window has a new share.", "zenith", "outage-share")
    await waiting
    await burst(["n1"], 0, "The share was used up, and a request of the previous window had timed out late.", "zenith", "outage-share")
    happened(operations=100)
