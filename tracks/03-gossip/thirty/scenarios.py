"""Web servers keep a cached price list. Every price change must reach all servers, even if links fail."""
from lib.evidence import group, happened, limited
from lib.faults import cut_for
from lib.inputs import large
from lib.requests import ask_all, describe, list_in, open_loop, text
from lib.spread import arrivals, posted, why_missing, why_resent, worst
from sim import check, client, cluster, constant, figure, gather, heal, measure, net, now, random, scenario, sleep, trace

HOP_MS = 100
# With 3 or 4 children per node, no two of 13 servers are more than 4 links apart. With 2 children, some are 6 links apart.
# 10 ms are to spare.
SPREAD_MS = 4 * HOP_MS + 10
# A tree of 13 servers has 12 links: 12 values and 12 acknowledgements make 24 messages. A quarter more is allowed.
# A server that sends everything twice needs 48.
MESSAGES_MAX = 30
# Two thirds of the other 12 servers.
SENDS_MAX = 8
# After the last fault, a value waits for one timeout, and then needs at most 400 ms. So timeouts up to 4.5 s are in time.
SETTLE_MS = 5000
# Servers, the limit of links, the depth with fan-out 2, and the lowest fan-out. Trees of 7, 13 and 85 servers are just full.
PLANS = [(7, 4, 2, 2), (8, 4, 3, 3), (13, 4, 3, 3), (14, 4, 3, 4), (85, 6, 6, 4), (86, 6, 6, 5), (1000, 8, 9, 6)]


async def start(count):
    nodes, user = cluster(nodes=count, latency=constant(HOP_MS), workers=512), client()
    await ask_all(user, nodes, {"type": "topology", "topology": {name: [] for name in nodes}})
    return nodes, user


async def change(user, node, price):
    op = await user.call(node, {"type": "broadcast", "message": price})
    check("everywhere", op.ok, f"{describe(op)} got {text(op.body)} (expected: broadcast_ok).", op)
    return op


async def judge_reads(user, nodes, changes, since):
    """Every node has every price."""
    for read in await ask_all(user, nodes, {"type": "read"}):
        known = list_in(read, "messages", int, "everywhere")
        lacking = [op for op in changes if op.request["message"] not in known]
        op = lacking[0] if lacking else changes[0]
        reason = f"{read.node} didn't have price {op.request['message']} at {read.sent_at:,.0f} ms, {since}. "
        reason += f"A client sent it to {op.node} at {op.sent_at:,.0f} ms."
        reason += why_missing(op.request["message"]) if lacking else ""
        check("everywhere", not lacking, reason, [op, read])


async def judge_silence():
    """All values have been acknowledged, so no node sends any."""
    since = now()
    await sleep(1000)
    late = [message for message in trace.messages(type="gossip") if message["sent_at"] >= since]
    for message in late[:1]:
        reason = f"{message['src']} still sent price {message['body'].get('message')} to {message['dest']} at "
        reason += f"{message['sent_at']:,.0f} ms, although all links had worked for 5 s."
        check("stops", False, reason + why_resent(message), message)
    check("stops", not late)


@scenario("8 prices change, and all links work", checks=["everywhere", "latency", "cost", "fair-load"])
async def no_faults():
    nodes, user = await start(13)
    places, changes = random.sample(nodes, 8), []

    async def load():
        changes.extend(await open_loop(8, 40, lambda i: change(user, places[i], i)))
        await sleep(1000)

    if not await limited("cost", load(), most=1000):
        return
    await judge_reads(user, nodes, changes, "a second after the last change")
    gossip = trace.messages(type="gossip")
    took, price, node = worst(arrivals(gossip, {op.request["message"]: (op.node, op.sent_at) for op in changes}))
    reason = f"Price {price} reached {node} after {took:.0f} ms (expected: at most {SPREAD_MS} ms)."
    check("latency", took <= SPREAD_MS, reason, [message for message in gossip if message["body"]["message"] == price])
    each = measure.messages_per_operation(among="servers")["messages"] / posted()
    reason = f"A broadcast took {each:.1f} messages on average, although no message was lost "
    check("cost", each <= MESSAGES_MAX, f"{reason}(expected: at most {MESSAGES_MAX}).", gossip[:20])
    for copies in group(gossip, lambda message: f"{message['src']} {message['body']['message']}").values():
        count = len(group(copies, lambda message: message["dest"]))
        reason = f"{copies[0]['src']} sent price {copies[0]['body']['message']} to {count} servers "
        check("fair-load", count <= SENDS_MAX, f"{reason}(expected: at most {SENDS_MAX}).", copies)
    figure("messages per broadcast", each, at_most=MESSAGES_MAX)
    figure("slowest price", took, unit="ms", at_most=SPREAD_MS)
    happened(ok_operations=21)


@scenario("n2 is disconnected for a second when a price changes", checks=["everywhere", "stops"], seeds=1)
async def one_cut():
    nodes, user = await start(7)
    changed, _ = await gather(change(user, "n1", 17), cut_for(1000, net.isolate("n2")))
    await heal(SETTLE_MS)
    await judge_reads(user, nodes, [changed], "although all links had worked for 5 s")
    await judge_silence()
    happened(faults=1)


@scenario("Links fail again and again while 10 prices change", checks=["everywhere", "stops"])
async def many_cuts():
    nodes, user = await start(13)
    net.loss(1, 10)
    net.flap("halves", on=2500, off=500)
    changes = []

    async def load():
        changes.extend(await open_loop(10, 300, lambda i: change(user, random.choice(nodes), i)))
        await heal(SETTLE_MS)

    if await limited("stops", load(), most=1000):
        await judge_reads(user, nodes, changes, "although all links had worked for 5 s")
        await judge_silence()
        happened(cuts=1)


@scenario("The link to a server is down for 40 seconds", checks=["everywhere"], seeds=1)
async def long_cut():
    nodes, user = await start(2)
    net.cut("n1", "n2")
    changed = await change(user, "n1", 17)
    if await limited("everywhere", sleep(40_000), most=100):
        await heal(SETTLE_MS)
        await judge_reads(user, nodes, [changed], "although all links had worked for 5 s")
        happened(faults=1)


async def judge_plan(user, node, servers, max_links, depth, fanout):
    op = await user.call(node, {"type": "plan", "servers": servers, "max_links": max_links})
    # Programs for the first release have a fixed fan-out and no handler for `plan`. The other scenarios judge them.
    fixed, body = op.code == 10, op.body if op.ok else {}
    reason = f"depth({servers}, 2) returned {body.get('depth', 'nothing')} (expected: {depth})."
    check("fan-out", fixed or body.get("depth") == depth, reason, op)
    reason = f"lowest_fanout({servers}, {max_links}) returned {body.get('fanout', 'nothing')} (expected: {fanout})."
    check("fan-out", fixed or body.get("fanout") == fanout, reason, op)


@scenario("A client asks for the fan-out of other clusters", checks=["fan-out"], seeds=1)
async def other_clusters():
    [node], user = cluster(nodes=1), client()
    for servers, max_links, depth, fanout in PLANS:
        await judge_plan(user, node, servers, max_links, depth, fanout)
    happened(operations=len(PLANS))


@scenario("A client asks about one server, a tight limit and an odd limit", checks=["fan-out"], seeds=1)
async def unusual_clusters():
    [node], user, many, wide = cluster(nodes=1), client(), large(), random.randint(11, 40)
    # With 2 links, all servers are children of the root. With 5 links, the tree has three rows.
    for servers, max_links, fanout in [(1, 2, 2), (many, 2, many - 1), (1 + wide + wide**2, 5, wide)]:
        await judge_plan(user, node, servers, max_links, servers.bit_length() - 1, fanout)
    happened(operations=3)
