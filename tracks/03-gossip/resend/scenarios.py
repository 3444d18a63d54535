"""Five chat servers with unreliable links. Every value that a user posts must still reach all servers."""
from lib.evidence import happened, limited
from lib.faults import cut_for
from lib.inputs import large, numbers
from lib.requests import ask_all, describe, list_in, open_loop, text
from lib.spread import posted, why_missing, why_resent
from sim import check, client, cluster, constant, gather, heal, measure, net, now, random, scenario, sleep, trace

# n1 --- n2 --- n3
# |      |
# n4 --- n5
GRID = {"n1": ["n4", "n2"], "n2": ["n5", "n3", "n1"], "n3": ["n2"], "n4": ["n5", "n1"], "n5": ["n4", "n2"]}
LINKS = [("n1", "n2"), ("n2", "n3"), ("n1", "n4"), ("n2", "n5"), ("n4", "n5")]
LINK_MS, RESEND_MS = 10, 500
# No two nodes are more than 3 links apart. At each link, a value waits up to 500 ms until it is sent again. A message
# and its acknowledgement take 20 ms. 10 ms are to spare.
SPREAD_MS = 3 * (RESEND_MS + 2 * LINK_MS) + 10
# An acknowledgement arrives after 20 ms. A node that responds within 10 ms hasn't waited for one.
RESPONSE_MS = 10
# Flooding takes 6 messages, and 6 acknowledgements make it 12. A node that resends all unconfirmed values together,
# every 500 ms, also repeats what it sent in the last 20 ms: 1 message in 25. Sending everything twice takes 18 or more.
MESSAGES_MAX = 15


async def start():
    nodes, user = cluster(nodes=5, latency=constant(LINK_MS), workers=512), client()
    net.only(LINKS)
    await ask_all(user, nodes, {"type": "topology", "topology": GRID})
    return nodes, user


async def post(user, node, value):
    judge_response(await user.call(node, {"type": "broadcast", "message": value}, timeout=RESPONSE_MS))


def judge_response(op):
    reason = f"{describe(op)} got {text(op.body)} within {RESPONSE_MS} ms. Expected: a response, even if a neighbour is unreachable."
    check("available", op.ok, reason, op)


async def judge_reads(user, nodes, values):
    """All links have worked for `SPREAD_MS`, so every node must have every value."""
    for read in await ask_all(user, nodes, {"type": "read"}, timeout=RESPONSE_MS):
        judge_response(read)
        for value in values if read.ok else []:
            reason = f"{read.node} didn't return value {value} at {read.sent_at:,.0f} ms, although all links had worked "
            reason += f"for {SPREAD_MS:,} ms."
            known = value in list_in(read, "messages", int, "everywhere")
            if not check("everywhere", known, "" if known else reason + why_missing(value), read):
                return


async def judge_silence():
    """A second later, all values are acknowledged. From then on, no node sends any."""
    await sleep(1000)
    since = now()
    await sleep(1000)
    late = [message for message in trace.messages(type="gossip") if message["sent_at"] >= since]
    for message in late[:1]:
        reason = f"{message['src']} still sent value {message['body'].get('message')} to {message['dest']} at "
        reason += f"{message['sent_at']:,.0f} ms. Every value should have been acknowledged by {since:,.0f} ms."
        check("stops", False, reason + why_resent(message), message)
    check("stops", not late)


@scenario("The link to n3 is down when a user posts value 17", checks=["everywhere", "available", "stops"], seeds=1)
async def one_cut():
    nodes, user = await start()
    await gather(cut_for(2000, net.cut("n2", "n3")), post(user, "n1", 17))
    await heal(SPREAD_MS)
    await judge_reads(user, nodes, [17])
    await judge_silence()
    happened(faults=1)


@scenario("Users post 30 values, and all links work", checks=["everywhere", "available", "cost"], seeds=1)
async def no_faults():
    nodes, user = await start()
    if await limited("cost", open_loop(30, 50, lambda value: post(user, random.choice(nodes), value))):
        await sleep(SPREAD_MS)
        await judge_reads(user, nodes, range(30))
        each = measure.messages_per_operation(among="servers")["messages"] / posted()
        reason = f"All links worked, but a broadcast took {each:.1f} messages on average "
        reason += f"(expected: at most {MESSAGES_MAX})."
        check("cost", each <= MESSAGES_MAX, reason, trace.messages(type="gossip")[:20])
        happened(ok_operations=30)


@scenario(
    "Links fail while users post 30 values, and one message in ten is lost",
    checks=["everywhere", "available", "stops"],
)
async def many_cuts():
    nodes, user = await start()
    net.loss(1, 10)
    net.flap("halves", on=2000, off=500)

    async def load():
        await open_loop(30, 100, lambda value: post(user, random.choice(nodes), value))
        await heal(SPREAD_MS)

    if await limited("stops", load(), most=500):
        await judge_reads(user, nodes, range(30))
        await judge_silence()
        happened(cuts=2)


@scenario("The link to n3 is down for a minute", checks=["everywhere", "available"], seeds=1)
async def long_cut():
    nodes, user = await start()
    net.cut("n2", "n3")
    await post(user, "n2", 17)
    if await limited("everywhere", sleep(60_000), most=100):
        await heal(SPREAD_MS)
        await judge_reads(user, nodes, [17])
        happened(faults=1)


@scenario("Over 100 values wait for one link, and then messages arrive twice", checks=["everywhere", "available", "stops"], seeds=1)
async def backlog():
    nodes, user, values = cluster(nodes=2, latency=constant(LINK_MS), workers=512), client(), numbers(large(110))
    await ask_all(user, nodes, {"type": "topology", "topology": {"n1": ["n2"], "n2": ["n1"]}})
    net.duplicate(1, 4)
    await gather(cut_for(100, net.cut("n1", "n2")), *[post(user, "n1", value) for value in values])
    if await limited("stops", sleep(SPREAD_MS)):
        await judge_reads(user, ["n2"], values)
        await judge_silence()
        happened(cuts=1)
