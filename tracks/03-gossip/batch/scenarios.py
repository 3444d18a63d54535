"""Web servers keep a cached price list. Many prices change at the same time, and every change must reach all servers."""
from lib.evidence import happened, limited
from lib.faults import cut_for
from lib.requests import ask_all, describe, list_in, open_loop, text
from lib.spread import arrivals, posted, why_missing, worst
from sim import check, client, cluster, constant, figure, gather, heal, measure, net, now, random, scenario, sleep
from sim import trace, uniform

HOP_MAX_MS = 120
# 13 servers are at most 4 links apart. A value waits for the next flush before each link, so it needs at most
# 4 x (120 + interval). With 1,500 ms, intervals up to 255 ms are in time.
SPREAD_MS = 1500
# A tree of 13 servers has 12 links. Without batches, a price takes 12 messages and 12 acknowledgements. A third less is
# expected, so a batch must hold 1.5 values on average.
MESSAGES_MAX = 16
# Each price must be sent over 12 links. A quarter more is allowed.
COPIES_MAX = 15
BATCH_MAX = 100
# After the last fault, a value waits for one timeout and for up to 2 flushes, and then needs at most 1,500 ms.
SETTLE_MS = 5000


async def start(count):
    nodes, user = cluster(nodes=count, latency=uniform(80, HOP_MAX_MS), workers=512), client()
    await ask_all(user, nodes, {"type": "topology", "topology": {name: [] for name in nodes}})
    return nodes, user


async def change(user, node, price):
    op = await user.call(node, {"type": "broadcast", "message": price})
    check("everywhere", op.ok, f"{describe(op)} got {text(op.body)} (expected: broadcast_ok).", op)
    return op


def batch_of(body):
    return body.get("messages") or []


async def judge_reads(user, nodes, changes, since):
    """Every node has every price."""
    for read in await ask_all(user, nodes, {"type": "read"}):
        known = list_in(read, "messages", int, "everywhere")
        lacking = [op for op in changes if op.request["message"] not in known]
        op = lacking[0] if lacking else changes[0]
        reason = f"{read.node} didn't have price {op.request['message']} at {read.sent_at:,.0f} ms, {since}. "
        reason += f"A client sent it to {op.node} at {op.sent_at:,.0f} ms."
        reason += why_missing(op.request["message"], batch_of) if lacking else ""
        check("everywhere", not lacking, reason, [op, read])


@scenario("25 prices change within 500 ms, and all links work", checks=["everywhere", "cost", "copies", "latency"])
async def rush():
    nodes, user = await start(13)
    changes = []

    async def load():
        changes.extend(await open_loop(25, 20, lambda i: change(user, random.choice(nodes), i)))
        await sleep(2500)

    if not await limited("cost", load(), most=1500):
        return
    await judge_reads(user, nodes, changes, "2.5 s after the last change")
    gossip, each = trace.messages(type="gossip"), measure.messages_per_operation(among="servers")["messages"] / posted()
    reason = f"A price change took {each:.1f} messages on average (expected: at most {MESSAGES_MAX}). "
    values = sum([len(batch_of(message["body"])) for message in gossip])
    reason += f"A gossip message contained {values / max(1, len(gossip)):.1f} values on average."
    check("cost", each <= MESSAGES_MAX, reason, gossip[:20])
    reason = f"Each price was sent {values / posted():.1f} times on average, although no message was lost "
    check("copies", values <= posted() * COPIES_MAX, f"{reason}(expected: at most {COPIES_MAX} times).", gossip[:20])
    begun = {op.request["message"]: (op.node, op.sent_at) for op in changes}
    took, price, node = worst(arrivals(gossip, begun, batch_of))
    reason = f"Price {price} reached {node} after {took:,.0f} ms (expected: at most {SPREAD_MS:,} ms)."
    check("latency", took <= SPREAD_MS, reason, [message for message in gossip if price in batch_of(message["body"])])
    figure("messages per price change", each, at_most=MESSAGES_MAX)
    figure("slowest price change", round(took), unit="ms", at_most=SPREAD_MS)
    happened(ok_operations=38)


@scenario(
    "n2 is disconnected for a second while 120 prices change at once, and one message in five is lost",
    checks=["everywhere", "batch-size", "stops"],
)
async def backlog():
    nodes, user = await start(5)
    net.loss(1, 5)
    changes = []

    async def load():
        cut = net.isolate("n2")
        changes.extend(await open_loop(120, 0, lambda i: change(user, "n1", i)))
        _, more = await gather(cut_for(1000, cut), open_loop(10, 100, lambda i: change(user, "n1", 200 + i)))
        changes.extend(more)
        await heal(SETTLE_MS)

    if not await limited("stops", load(), most=2000):
        return
    await judge_reads(user, nodes, changes, "although all links had worked for 5 s")
    since = now()
    await sleep(1000)
    for message in trace.messages(type="gossip"):
        batch, where = batch_of(message["body"]), f"{message['src']} to {message['dest']} at {message['sent_at']:,.0f} ms"
        reason = f"The message from {where} contained {len(batch)} values (expected: at most {BATCH_MAX})."
        check("batch-size", len(batch) <= BATCH_MAX, reason, message)
        content = f"still contained price {batch[0]}" if batch else "was sent without any price"
        reason = f"A message from {where} {content}, although all links had worked for 5 s."
        check("stops", message["sent_at"] < since, reason, message)
    happened(ok_operations=130, faults=1)


@scenario("An acknowledgement takes 550 ms, so prices are sent and acknowledged twice", ["copies", "stops"], seeds=1)
async def slow_link():
    _, user = await start(2)
    net.latency(constant(275))  # Acknowledgements arrive between two resends, not together with one.

    async def load():
        await open_loop(20, 50, lambda i: change(user, "n1", i))
        await sleep(2000)

    if not await limited("stops", load(), most=1500):
        return
    acknowledged, previous = {}, {}
    for ack in trace.messages(src="n2", type="gossip_ok"):
        for price in batch_of(ack["body"]) if ack["delivered"] else []:
            acknowledged.setdefault(price, ack)
    for message in trace.messages(src="n1", type="gossip"):
        for price in batch_of(message["body"]):
            at, before, ack = message["sent_at"], previous.get(price), acknowledged.get(price)
            reason, previous[price] = f"n1 sent price {price} to n2 at {at:,.0f} ms", message
            if before and at - before["sent_at"] < 2 * HOP_MAX_MS - 1:
                reason += f", only {at - before['sent_at']:,.0f} ms after the last copy (expected: at least 300 ms)."
                check("copies", False, reason, [before, message])
            elif ack and (arrived := ack["delivered"][0]["at"]) < at:
                reason += f", although its acknowledgement had arrived at {arrived:,.0f} ms."
                check("stops", False, reason, [ack, message])
    check("copies", True)
    check("stops", True)
    happened(ok_operations=22)


@scenario("The link to a server is down for 40 seconds, and again while 300 prices change", checks=["everywhere"], seeds=1)
async def long_cut():
    nodes, user = await start(3)
    net.cut("n1", "n2")
    changed = await change(user, "n1", random.randint(1000, 10**12))
    if await limited("everywhere", sleep(40_000), most=500):
        await heal(SETTLE_MS)
        await judge_reads(user, nodes, [changed], "although all links had worked for 5 s")
        copies = trace.messages("n1", "n2", "gossip")
        gap = max([later["sent_at"] - earlier["sent_at"] for earlier, later in zip(copies, copies[1:])], default=0)
        reason = f"n1 waited {gap:,.0f} ms to send an unacknowledged price again (expected: 300 ms, and the time to the next flush)."
        check("everywhere", gap <= 900, reason, copies[-2:])
        net.cut("n1", "n2")
        for first in range(-100, 200, BATCH_MAX):
            user.send("n1", {"type": "gossip", "messages": list(range(first, first + BATCH_MAX))})
        for node in ["n3", "n2"]:
            if not await limited("everywhere", sleep(SETTLE_MS), most=500):
                return
            read = await user.call(node, {"type": "read"})
            lacking = set(range(-100, 200)) - set(list_in(read, "messages", int, "everywhere"))
            reason = f"n1 got 300 prices while n2 was cut off. After 5 s with a working link, {node} lacked {len(lacking)} (expected: none)."
            check("everywhere", not lacking, reason, read)
            await heal(0)
        happened(cuts=2)


@scenario("Hundreds of prices change at once, three times, and n2 acknowledges none", checks=["latency", "batch-size"], seeds=1)
async def bursts():
    _, user = await start(3)
    net.cut("n1", "n2")
    groups = [list(range(first, first + count)) for first, count in [(0, random.randint(210, 250)), (300, 1), (400, 101)]]
    for prices in groups:
        user.send("n1", {"type": "gossip", "messages": prices})
        await sleep(random.randint(130, 170))
    if not await limited("latency", sleep(700), most=500):
        return
    copies = {}
    for message in trace.messages(src="n1", type="gossip"):
        batch = batch_of(message["body"])
        reason = f"n1 sent {len(batch)} values in one message (expected: at most {BATCH_MAX})."
        check("batch-size", len(batch) <= BATCH_MAX, reason, message)
        for price in batch:
            copies.setdefault((message["dest"], price), []).append(round(message["sent_at"]))
    for prices in groups:
        for number, receivers in enumerate([["n2", "n3"], ["n2"]]):
            sent = [copies.get((name, price), [])[number:] for name in receivers for price in prices]
            times = sorted({found[0] for found in sent if found})
            reason = f"n1 got {len(prices)} prices at once. Their {['first', 'second'][number]} copies for {' and '.join(receivers)} "
            reason += f"left at {times} ms, and {sent.count([])} never left (expected: one flush sends all that are due)."
            check("latency", all(sent) and len(times) == 1, reason)
    happened(cuts=1)
