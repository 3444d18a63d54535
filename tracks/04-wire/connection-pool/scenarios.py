"""n1 runs queries on the database n2. The checks look at n1's connections and at what clients receive."""
from lib.connections import WHOLE_SEGMENTS, bytes_between, connections_of
from lib.evidence import happened
from lib.faults import crash
from lib.requests import open_loop, text
from lib.staged import check_stage
from sim import client, cluster, constant, fault, figure, gather, heal, net, random, scenario, sleep, start, streams, trace, uniform

MAX_LATENCY_MS = 12
BASIC = ["at-most-3", "right-response"]
values = []


def setup(latency=None):
    cluster(nodes=2, latency=latency or constant(10), programs={"n2": "lib/framed_server.py"})
    net.link("n1", "n2", chunk=WHOLE_SEGMENTS)
    net.link("n2", "n1", chunk=WHOLE_SEGMENTS)
    return client()


async def query(caller, ms):
    values.append(f"q{len(values) + 1}")
    return await caller.call("n1", {"type": "query", "value": values[-1], "ms": ms}, timeout=700)


def told(op):
    return f"Query {op.request['value']} at {op.sent_at:,.0f} ms got {text(op.body)}"


def times_sent(op):
    return bytes_between("n1", "n2").count(f'"{op.request["value"]}"'.encode())


def closed_at(connection):
    """The earliest time at which a connection can have ended. The trace shows a reset only when it arrives."""
    ends = [at for at in trace.crashes("n2") if at >= connection["requested_at"]]
    ends += [at - MAX_LATENCY_MS for at in [connection["reset_at"], connection["refused_at"]] if at is not None]
    return min(ends + [float("inf")])


def check_limit():
    spans = [(it, closed_at(it)) for it in connections_of("n1")]
    for new, _ in spans:
        at = new["requested_at"]
        held = [it for it, end in spans if it["requested_at"] <= at < end]
        reason = f"At {at:,.0f} ms, n1 had {len(held)} connections that it had opened and not closed (expected: at most 3)."
        check_stage("at-most-3", len(held) <= 3, reason, held)


def expect(name, op, code=None, context=""):
    """Requires the query's own response, or the error `code`."""
    reason = f"{told(op)}, which isn't the response to this query."
    check_stage("right-response", not op.ok or op.body.get("value") == op.request["value"], reason, op)
    check_stage("right-response", times_sent(op) <= 1, f"{told(op)}, and n1 sent it {times_sent(op)} times (expected: once).", op)
    expected = "its response" if code is None else text({"type": "error", "code": code})
    check_stage(name, op.body is not None and op.code == code, f"{context}{told(op)} (expected: {expected}).", op)


def expect_opened(count, context):
    opened = connections_of("n1")
    check_stage("reuses", len(opened) <= count, f"{context} n1 has opened {len(opened)} connections (expected: {count}).", opened)


async def check_capacity(caller, context):
    """Sends four queries. Three must run at once, and a surplus permit shows as a fourth connection."""
    ops = await open_loop(4, 1, lambda _: query(caller, 100))
    check_limit()
    for op in ops[:3]:
        expect("no-leak", op, None, f"{context}, three queries should run at once. ")
        # Connecting and the query's round trip take at most 24 ms each. Waiting for another query would add 100 ms.
        reason = f"{context}, three queries should run at once. {told(op)}, but only after {op.took():,.0f} ms."
        check_stage("no-leak", not op.ok or op.took() < 180, reason, op)


@scenario("Six queries arrive at once", checks=BASIC + ["reuses"])
async def burst():
    caller = setup()
    ops = await open_loop(6, 1, lambda _: query(caller, 20))
    check_limit()
    for op in ops:
        expect("right-response", op)
    expect_opened(3, "Three connections can serve six queries in turn.")
    figure("connections opened", len(connections_of("n1")), at_most=3)
    happened(operations=6)


@scenario("Queries time out, and their responses come late", checks=BASIC + ["no-leak"])
async def late_responses():
    caller = setup()
    expect("right-response", await query(caller, random.randint(210, 250)), 0, "The database took more than 200 ms. ")
    expect("right-response", await query(caller, 10))
    await check_capacity(caller, "After a query timed out")
    happened(operations=6)


@scenario("More queries wait than the pool can serve in time", checks=BASIC + ["fair-wait", "no-leak"])
async def overload():
    caller = setup()
    # The first three queries end at about 200 ms, and the next three at 380 ms. That is too late for the last three.
    ops = await open_loop(9, 2, lambda _: query(caller, 160))
    check_limit()
    for op in ops[:6]:
        expect("fair-wait", op, None, "A connection should have become free within 300 ms, and this query was next. ")
    for op in ops[6:]:
        expect("fair-wait", op, 11, "No connection was free for this query within 300 ms. ")
        took = op.took() if op.body else 700
        check_stage("fair-wait", 298 <= took <= 310, f"{told(op)} after {took:.0f} ms (expected: after 300 ms).", op)
    await check_capacity(caller, "After the overload")
    happened(operations=13)


@scenario("Connections are idle, and some die silently", checks=BASIC + ["reuses", "fresh", "no-leak"])
async def idle_connections():
    caller = setup()
    await query(caller, 10)
    for _ in range(2):
        await sleep(480)
        expect("right-response", await query(caller, 10))
        expect_opened(1, "The connection was never idle for 500 ms.")
    # Two connections become idle about 130 ms before the third, so only that one is usable 400 ms later.
    await open_loop(3, 1, lambda i: query(caller, 165 if i == 0 else 10))
    await sleep(400)
    expect("right-response", await query(caller, 10))
    expect_opened(3, "One of three connections was idle for only 400 ms.")
    fault.kill("n2", silent=True)
    await heal(520)
    context = "The pool's connections were idle for more than 500 ms, and had died silently. "
    for op in await open_loop(3, 1, lambda _: query(caller, 10)):
        expect("fresh", op, None, context)
    reason = f"n1 had to replace its expired connections, and now has {streams.open('n1')} open ones (expected: at most 3)."
    check_stage("at-most-3", streams.open("n1") <= 3, reason, connections_of("n1"))
    await check_capacity(caller, "After idle connections expired")
    await sleep(700)
    op = await query(caller, 10)
    expect("fresh", op, None, "All connections had expired again. ")
    reason = f"All idle connections had expired at {op.sent_at:,.0f} ms. After one query, n1 has {streams.open('n1')} open "
    reason += "connections (expected: 1)."
    check_stage("reuses", streams.open("n1") <= 1, reason, op)
    happened(operations=15, kills=1)


@scenario("The database restarts", checks=BASIC + ["fresh", "no-leak"])
async def restart():
    caller = setup()
    await open_loop(3, 1, lambda _: query(caller, 10))
    await crash("n2", 50)
    expect("fresh", await query(caller, 10), None, "All idle connections broke when n2 crashed, and n2 is back. ")
    running = start(query(caller, 100))
    await sleep(50)
    net.reset("n1", "n2")
    expect("right-response", await running, 0, "The connection broke while the query ran. ")
    fault.kill("n2")
    for op in await open_loop(2, 1, lambda _: query(caller, 10)):
        expect("right-response", op, 11, "n2 was down, so nothing was sent. ")
    await heal(50)
    await check_capacity(caller, "After n2 was down")
    happened(operations=11, kills=2)


@scenario("Slow queries, resets and a crash at random times", checks=BASIC + ["no-leak"])
async def random_faults():
    caller = setup(uniform(5, MAX_LATENCY_MS))
    load = start(open_loop(20, 25, lambda _: query(caller, random.choice([10, 10, 60, 230]))))
    await sleep(random.randint(50, 200))
    net.reset("n1", "n2")
    await sleep(random.randint(50, 200))
    await crash("n2", 60)
    for op in await load:
        expect("right-response", op, op.code if op.body and op.code in (0, 11) else None)
    await heal(50)
    await check_capacity(caller, "After the faults")
    happened(operations=24, kills=1)


@scenario("One connection serves for 30 s, and then failures and long queues take turns", checks=BASIC + ["reuses", "no-leak"], seeds=1)
async def long_use():
    caller = setup(constant(1))
    for _ in range(65):
        await query(caller, 0)
        await sleep(480)
    expect_opened(1, "The connection was never idle for 500 ms.")
    for count in [12, 36]:
        for _ in range(5):
            expect("right-response", await query(caller, 250), 0, "The database took more than 200 ms. ")
        fault.kill("n2")
        await sleep(20)
        for op in await open_loop(6, 1, lambda _: query(caller, 0)):
            check_stage("right-response", op.code == 11, f"n2 was down. {told(op)} (expected: `UNAVAILABLE`).", op)
        await heal(50)
        for op in await gather(*[query(caller, 0) for _ in range(count)]):
            reason = f"n2 was back, and queries of 2 ms arrived at once. {told(op)} (expected: its response)."
            check_stage("no-leak", op.ok and op.body.get("value") == op.request["value"], reason, op)
    await check_capacity(caller, "After the failures")
    happened(operations=130, kills=2)
