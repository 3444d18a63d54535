"""A server that can handle 50 requests per second gets bursts, and then twice its capacity."""
from lib.balancers import expect_all, is_served, request, start_balancers
from lib.evidence import happened
from lib.requests import open_loop
from sim import check, figure, net, random, scenario, sleep, start, trace, uniform

CHECKS = ["in-time", "fast-refusal"]
TIMEOUT_MS = 300


def setup():
    start_balancers(1, [])
    net.client_latency(uniform(1, 3))


def burst(methods, every_ms=0):
    return open_loop(len(methods), every_ms, lambda i: request("n1", timeout=TIMEOUT_MS, method=methods[i]))


def judge(ops):
    reason = f"The server should finish it within {TIMEOUT_MS} ms, or refuse it on arrival."
    expect_all("in-time", ops, lambda op: is_served(op) or op.code == 11, reason)
    expect_all("fast-refusal", ops, lambda op: op.code != 11 or op.took() <= 20, "A refusal may take at most 20 ms.")
    happened(operations=18)


def judge_order(ops):
    arrivals = {m["body"]["id"]: m["delivered"][0]["event"] for m in trace.messages(dest="n1") if m["delivered"]}
    served = sorted([op for op in ops if is_served(op)], key=lambda op: arrivals[op.request["id"]])
    for older, newer in zip(served, served[1:]):
        reason = f"Request {older.request['id']} reached n1 before request {newer.request['id']}, but was served later."
        check("oldest-first", older.done_at <= newer.done_at, reason, [older, newer])


async def judge_burst(method):
    setup()
    ops = await burst([method] * 18)
    await sleep(100)  # the run should show the responses that come too late
    served = sum(is_served(op) for op in ops)
    reason = f"n1 was idle, but served only {served} of the {method} requests sent at 0 ms (expected: at least 5)."
    check("absorbs-bursts", served >= 5, reason, ops)
    judge_order(ops)
    judge(ops)


@scenario("18 requests for pages arrive together", checks=CHECKS + ["absorbs-bursts", "oldest-first"], seeds=1)
async def page_burst():
    await judge_burst("GET")


@scenario("18 orders arrive together", checks=CHECKS + ["absorbs-bursts", "oldest-first"], seeds=1)
async def order_burst():
    await judge_burst("POST")


@scenario("A sale: 8 pages and 2 orders every 100 ms", checks=CHECKS + ["useful-work", "orders-first", "recovers"])
async def sale():
    setup()
    load = start(open_loop(10, 100, lambda _: burst(random.sample(["GET"] * 8 + ["POST"] * 2, 10), 1)))
    await sleep(1000 + TIMEOUT_MS)
    later = await burst(["GET", "POST", "GET", "GET"], 50)
    expect_all("recovers", later, is_served, "The sale ended at 1,000 ms, so the request should succeed.")
    ops = [op for group in await load for op in group]
    orders = [op for op in ops if op.request["method"] == "POST"]
    # An order waits for the request in progress and for one other order, so it takes at most 66 ms.
    reason = "It was an order, so it should succeed within 100 ms."
    expect_all("orders-first", orders, lambda op: is_served(op) and op.took() <= 100, reason)
    # The queues are full in the second half of the sale. A server that is never idle finishes 25 requests in it.
    goodput = 2 * sum(is_served(op) and 500 <= op.done_at < 1000 for op in ops)
    reason = f"From 500 to 1,000 ms, n1 served {goodput} requests per second in time (expected: at least 45)."
    check("useful-work", goodput >= 45, reason, ops[50:60])
    times = [op.took() for op in ops if is_served(op)]
    if times:
        figure("goodput", goodput, "per second", at_least=45, optimum=50)
        figure("mean response time", round(sum(times) / len(times)), "ms")
    judge(ops)


@scenario(
    "In three short sales, four orders arrive just after many pages",
    checks=["absorbs-bursts", "orders-first", "oldest-first"],
    seeds=1,
)
async def short_sales():
    start_balancers(1, [])
    for idle_ms in [0, 50, random.randint(66_000, 90_000)]:
        await sleep(idle_ms)
        waiting = start(burst(["GET"] * 18))
        await sleep(5)
        # The page in progress needs 15 ms more, and the orders 80 ms.
        orders, pages = await burst(["POST"] * 4), await waiting
        reason = "It was an order, and waiting pages must not delay it. It should succeed within 100 ms."
        expect_all("orders-first", orders, lambda op: is_served(op) and op.took() <= 100, reason)
        served = sum(is_served(op) for op in pages)
        reason = f"n1 was idle at {pages[0].sent_at:,.0f} ms, but served {served} pages of the burst (expected: at least 5)."
        check("absorbs-bursts", served >= 5, reason, pages)
        judge_order(pages)
    happened(operations=66)
