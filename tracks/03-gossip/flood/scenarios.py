"""Five chat servers. A value that a user posts at one server must appear on all of them."""
from lib.evidence import happened, limited
from lib.requests import ask_all, describe, list_in, open_loop, text
from sim import check, client, cluster, constant, heal, measure, net, random, scenario, sleep, trace

# n1 --- n2 --- n3
# |      |
# n4 --- n5
GRID = {"n1": ["n4", "n2"], "n2": ["n5", "n3", "n1"], "n3": ["n2"], "n4": ["n5", "n1"], "n5": ["n4", "n2"]}
LINKS = [("n1", "n2"), ("n2", "n3"), ("n1", "n4"), ("n2", "n5"), ("n4", "n5")]
LINK_MS = 10
# No two nodes are more than 3 links apart. 2 ms are to spare.
SPREAD_MS = 3 * LINK_MS + 2
# Each of the 5 links can carry a value once in both directions: 10 messages. The 4 nodes that get the value from a
# neighbour don't send it back: 10 - 4 = 6.
MESSAGES_MAX = 2 * len(LINKS) - (len(GRID) - 1)


async def start():
    nodes, user = cluster(nodes=5, latency=constant(LINK_MS)), client()
    net.only(LINKS)
    await ask_all(user, nodes, {"type": "topology", "topology": GRID})
    return nodes, user


async def post(user, node, value):
    """Broadcasts a value, and reads all nodes as soon as they must have it."""
    op = await user.call(node, {"type": "broadcast", "message": value}, timeout=SPREAD_MS)
    await sleep(op.sent_at + SPREAD_MS - op.done_at)
    return op, await ask_all(user, list(GRID), {"type": "read"})


def messages(read):
    return list_in(read, "messages", int, "everywhere")


def needless(gossip):
    """A sentence about the first of these messages that flooding doesn't need."""
    senders = {copy["event"]: message["src"] for message in gossip for copy in message["delivered"]}
    sent = []
    for message in gossip:
        src, dest, value = message["src"], message["dest"], message["body"].get("message")
        if dest not in GRID.get(src, []):
            return f" {src} sent value {value} to {dest}, which isn't one of its `neighbours`."
        if senders.get(message["cause"]) == dest:
            return f" {src} sent value {value} back to {dest}, from which it had just received it."
        if (src, dest, value) in sent:
            return f" {src} sent value {value} to {dest} more than once."
        sent.append((src, dest, value))
    return ""


def judge(posts, last_reads):
    for op, reads in posts:
        check("everywhere", op.ok, f"{describe(op)} got {text(op.body)} (expected: broadcast_ok).", op)
        value = op.request["message"]
        for read in reads + last_reads:
            reason = f"{read.node} didn't return value {value} at {read.sent_at:,.0f} ms. A client sent it to {op.node} "
            reason += f"at {op.sent_at:,.0f} ms, and it must reach every node within {SPREAD_MS} ms."
            check("everywhere", value in messages(read), reason, [op, read])
            count = messages(read).count(value)
            reason = f"{read.node} returned value {value} {count} times at {read.done_at:,.0f} ms (expected: once)."
            check("once", count <= 1, reason, read)
    posted = {str(message["body"].get("message")) for message in trace.messages(type="broadcast")}
    each = measure.messages_per_operation(among="servers")["messages"] / max(1, len(posted))
    reason = f"A broadcast took {each:g} messages between nodes on average (expected: at most {MESSAGES_MAX})."
    gossip = trace.messages(type="gossip")
    check("cost", each <= MESSAGES_MAX, reason + needless(gossip[:50]), gossip[:20])


@scenario("A user posts value 17 at n3", checks=["everywhere", "once", "cost"], seeds=1)
async def one_value():
    nodes, user = await start()
    posts = [await post(user, "n3", 17)]
    await sleep(100)
    judge(posts, await ask_all(user, nodes, {"type": "read"}))
    happened(ok_operations=6)


@scenario("Users post 40 values, and one message in five arrives twice", checks=["everywhere", "once", "cost"])
async def many_values():
    nodes, user = await start()
    net.duplicate(1, 5)
    posts = []

    async def load():
        posts.extend(await open_loop(40, 15, lambda value: post(user, random.choice(nodes), value)))
        await heal(500)

    if await limited("cost", load()):
        judge(posts, await ask_all(user, nodes, {"type": "read"}))
        happened(ok_operations=240)
