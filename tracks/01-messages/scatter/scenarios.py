"""Clients ask n1 to compare prices. n1 asks the other shops with the learner's `ask_all`."""
from lib.evidence import group, happened
from lib.faults import crash
from lib.requests import open_loop, text, wrong_type
from sim import actor, actor_reply, check, client, cluster, constant, exponential, gather, heal, net, random, scenario, sleep, start, trace
from sim import uniform, watch

# `now()` counts whole milliseconds, and a program may look at it every few ms.
EARLY_MS, LATE_MS = 1, 10
CHECKS = ["right-slot", "enough", "in-time", "in-parallel", "late-response", "no-leak"]


async def compare(caller, shops, article, need, deadline):
    """Each article is compared once in a run, so a price shows which shop and which comparison it belongs to."""
    body = {"type": "compare", "shops": shops, "article": article, "need": need, "deadline": deadline}
    return await caller.call("n1", body, timeout=deadline + 500)


def price_of(shop, article):
    return 1000 * int(shop[1:]) + article


def judge(ops):
    """Compares each result with the responses that had reached n1 by then."""
    sent = {price_of(m["dest"], m["body"].get("article", 0)): m["sent_at"] for m in trace.messages("n1", type="price")}
    arrived = {}
    for message in trace.messages(dest="n1", type="price_ok"):
        price = message["body"].get("price")
        for copy in message["delivered"]:
            arrived[price] = min(copy["at"], arrived.get(price, copy["at"]))
    for op in ops:
        shops, article, need = op.request["shops"], op.request["article"], op.request["need"]
        prices = [price_of(shop, article) for shop in shops]
        end = op.sent_at + op.request["deadline"]
        in_time = [arrived[price] for price in prices if arrived.get(price, end) < end - EARLY_MS]
        needed = sorted(in_time)[:need]
        expected_end = needed[-1] if len(needed) == need else end
        responses = len([at for at in in_time if at <= op.done_at])
        result = "a result" if op.ok else text(op.body)
        reason = f"{op.client} got {result} for article {article} after {op.took():.0f} ms"
        why = f", when {responses} of {len(shops)} shops had responded (expected: {need}, or the deadline)."
        check("enough", op.done_at >= expected_end - EARLY_MS, f"{reason}{why}", op)
        ended = op.ok and op.done_at <= expected_end + LATE_MS
        check("in-time", ended, f"{reason} (expected: after {expected_end - op.sent_at:.0f} ms).", op)
        at_once = all([sent.get(price, end) <= op.sent_at + LATE_MS for price in prices])
        check("in-parallel", at_once, f"{reason}, but n1 did not send all requests within {LATE_MS} ms.", op)
        judge_slots(op, prices, [arrived.get(price) in needed for price in prices])


def judge_slots(op, prices, required):
    """Each slot holds its shop's price. It may be empty if the price was not among the first `need` responses."""
    slots = op.body.get("answers") if op.ok else None
    if op.ok and not isinstance(slots, list):
        check("right-slot", False, wrong_type("`answers`", slots, list), op)
    slots = slots if isinstance(slots, list) else []
    found = [slot.get("price") if isinstance(slot, dict) else slot for slot in slots]
    right = len(found) == len(prices) and all([
        got == price or (got is None and not must) for got, price, must in zip(found, prices, required)
    ])
    expected = [price if must else None for price, must in zip(prices, required)]
    reason = f"{op.client} asked for article {op.request['article']} in {', '.join(op.request['shops'])}"
    lost = [shop for shop, price in zip(op.request["shops"], expected) if price is not None and price not in found]
    note = f" The response of {lost[0]} reached n1 in time." if lost else ""
    note = note if all([got in [None, price] for got, price in zip(found, prices)]) else ""
    check("right-slot", right or not op.ok, f"{reason} and got {found} (expected: {expected}).{note}", op)


def judge_late_responses(callers):
    """No client gets two results, and no response from a shop causes an exception."""
    for caller in callers:
        for replies in group(caller.received(), lambda reply: reply["body"].get("in_reply_to")).values():
            reason = f"n1 replied {len(replies)} times to one request of {caller.name}"
            check("late-response", len(replies) == 1, f"{reason}, last at {replies[-1]['at']:.0f} ms.", replies)
    arrivals = [copy["at"] for message in trace.messages(type="price_ok") for copy in message["delivered"]]
    for error in trace.errors():
        reason = f"A response arrived at {error['process']} at {error['at']:.0f} ms and caused {error['message']}."
        check("late-response", error["at"] not in arrivals, reason, error)


@scenario("A client compares three shops, and the last one responds first", ["enough", "right-slot", "in-time"], seeds=1)
async def three_shops():
    cluster(nodes=4, latency=constant(10), without=["rpc"])
    for shop, ms in [("n2", 60), ("n3", 40), ("n4", 20)]:
        net.link(shop, "n1", constant(ms))
    op = await compare(client(), ["n2", "n3", "n4"], 7, 3, 200)
    await sleep(100)
    judge([op])
    happened(operations=1)


@scenario("n5 is slow, n6 is down for 600 ms, and one message in four arrives twice", CHECKS)
async def slow_shops():
    cluster(nodes=6, latency=exponential(20), without=["rpc"])
    net.duplicate(1, 4)
    net.link("n5", "n1", uniform(80, 140))
    callers = [client(), client()]

    def next_request(i):
        shops = random.sample(["n2", "n3", "n4", "n5", "n6"], 5)
        return compare(callers[i % 2], shops, i, random.randint(3, 5), 150)

    ops, _ = await gather(open_loop(50, 20, next_request), crash("n6", 600))
    judge(ops)
    happened(operations=50, faults=1)
    await heal(1000)
    judge(await gather(*[compare(caller, ["n6", "n5", "n2"], 100 + i, 3, 1000) for i, caller in enumerate(callers)]))
    # One response is enough for the first comparison. The second one gets none before its deadline.
    judge(await gather(compare(callers[0], ["n5", "n2"], 102, 1, 1000), compare(callers[1], ["n5"], 103, 1, 50)))
    await sleep(1000)
    judge_late_responses(callers)
    watch("n1")
    await sleep(10)
    check.always("no-leak", field="open", at_most=0)


@scenario("Many comparisons wait at once for eight distant shops, and then one waits a minute for 40", CHECKS[:4], seeds=1)
async def many_comparisons():
    shops, caller = cluster(nodes=9, latency=uniform(1000, 3000), without=["rpc"])[1:], client()
    # 17 comparisons have 136 open requests. All responses arrive within 6 seconds.
    needs = [8] + [random.randint(1, 8) for _ in range(16)]
    judge(await gather(*[compare(caller, random.sample(shops, 8), i, need, 7000) for i, need in enumerate(needs)]))
    held, shops = [], [f"s{number}" for number in random.sample(range(10, 200), 40)]
    for shop in shops:
        actor(shop, lambda msg: held.append(msg))
    waiting = start(compare(caller, shops, 17, len(shops), 70_000))
    await sleep(62_000)
    for msg in held:
        actor_reply(msg, {"type": "price_ok", "price": price_of(msg["dest"], 17)})
    judge([await waiting])
    op = await compare(caller, shops[:2], 17, 1, 100)
    reason = f"No shop responded to the second comparison of article 17, but {op.client} got {text(op.body)} (expected: two empty slots)."
    check("right-slot", op.ok and op.body.get("answers") == [None, None], reason, op)
    happened(operations=17)
