"""Web servers keep a cached price list. A price change is broadcast to all servers."""
from lib.evidence import group, happened
from lib.requests import ask_all, describe, list_in, open_loop, text
from lib.spread import posted
from sim import check, client, cluster, measure, random, scenario, sleep, trace, uniform

HOP_MS = 100
# With 4 children per node, the rows of a tree of 25 nodes have 1, 4, 16 and 4 nodes. From the last row to a node in
# another branch it is 3 links up and 2 links down. With 3 children it can be 6 links. 10 ms are to spare.
SPREAD_MS = 5 * HOP_MS + 10
# 4 children and a parent make 5. One more is allowed, for trees with 5 children per node.
SENDS_MAX = 6
CHECKS = ["everywhere", "cost", "fair-load"]


async def start(count):
    """Names all nodes to each node, in a different order every time. Every node can reach all others."""
    nodes, user = cluster(nodes=count, latency=uniform(90, HOP_MS)), client()
    for node in nodes:
        links = {name: [other for other in nodes if other != name] for name in random.sample(nodes, count)}
        await user.call(node, {"type": "topology", "topology": links})
    return nodes, user


def why_missing(nodes, node, value):
    """Says whether a value is late, or whether no link leads to the node."""
    copies = [message for message in trace.messages(type="gossip") if message["body"]["message"] == value]
    if any([message["in_flight"] for message in copies]):
        return " The value was still on its way, so the path has too many links."
    if node in [message["dest"] for message in copies]:
        return ""
    return f" Nobody sent it to {node}, which has place {sorted(nodes).index(node)} of {len(nodes)} in `sorted(ids)`, counted from 0."


async def change(user, nodes, node, value):
    """Broadcasts a value, and reads all nodes as soon as they must have it."""
    op = await user.call(node, {"type": "broadcast", "message": value}, timeout=SPREAD_MS)
    check("everywhere", op.ok, f"{describe(op)} got {text(op.body)} (expected: broadcast_ok).", op)
    await sleep(op.sent_at + SPREAD_MS - op.done_at)
    for read in await ask_all(user, nodes, {"type": "read"}):
        reason = f"{read.node} didn't return value {value} at {read.sent_at:,.0f} ms. A client sent it to {node} at "
        reason += f"{op.sent_at:,.0f} ms, and it must reach every node within {SPREAD_MS} ms."
        known = value in list_in(read, "messages", int, "everywhere")
        check("everywhere", known, "" if known else reason + why_missing(nodes, read.node, value), [op, read])


def judge_messages(nodes):
    each, most = measure.messages_per_operation(among="servers")["messages"] / posted(), len(nodes) - 1
    reason = f"A broadcast to {most} other nodes took {each:g} messages on average (expected: at most {most})."
    check("cost", each <= most, reason, trace.messages(type="gossip")[:20])
    sends = group(trace.messages(type="gossip"), lambda message: f"{message['src']} {message['body']['message']}")
    for copies in sends.values():
        reason = f"{copies[0]['src']} sent value {copies[0]['body']['message']} to {len(copies)} nodes "
        reason += f"(expected: at most {SENDS_MAX})."
        check("fair-load", len(copies) <= SENDS_MAX, reason, copies)


@scenario("A price changes, and 11 servers must know it", checks=CHECKS, seeds=1)
async def one_value():
    nodes, user = await start(11)
    await change(user, nodes, random.choice(nodes), 17)
    judge_messages(nodes)
    happened(ok_operations=12)


@scenario("3 prices change, and 25 servers must know them", checks=CHECKS)
async def many_values():
    nodes, user = await start(25)
    await open_loop(3, 50, lambda value: change(user, nodes, random.choice(nodes), value))
    judge_messages(nodes)
    happened(ok_operations=78)


@scenario("Each of 10 servers changes a price, so every link is needed in both directions", checks=CHECKS, seeds=1)
async def every_source():
    nodes, user = await start(10)
    await open_loop(10, 50, lambda value: change(user, nodes, nodes[value], value))
    judge_messages(nodes)
    happened(ok_operations=120)
