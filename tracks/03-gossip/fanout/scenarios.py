"""Chat servers tell each other which users are online. Each server sends the news to a few random others."""
import math

from lib.evidence import group, happened, limited
from lib.inputs import large, numbers
from lib.requests import ask_all, describe, list_in, open_loop, text
from lib.spread import posted
from sim import check, client, cluster, exponential, fault, heal, measure, net, random, scenario, sleep, trace

# A message takes 20 ms on average, and a value needs 3 to 5 hops. After 500 ms, it has stopped spreading.
SPREAD_MS = 500
# (nodes, loss) for which ln(100 n) / (1 - loss) isn't close to a whole number, so rounding errors don't matter.
PLANS = [(5, 0.5), (1_000, 0), (10_000, 0.25), (100_000, 0.5)]


def needed(n, loss):
    """The fan-out with which 99 of 100 broadcasts reach all n nodes. The lesson derives the formula."""
    return min(n - 1, math.ceil(math.log(100 * n) / (1 - loss)))


async def spread(broadcasts, lost, of):
    """Broadcasts values at random nodes, and judges which nodes they reached."""
    nodes, user = cluster(nodes=20, latency=exponential(20)), client()
    net.loss(lost, of)
    await ask_all(user, nodes, {"type": "expect", "loss": lost / of})

    async def post(value):
        op = await user.call(random.choice(nodes), {"type": "broadcast", "message": value})
        check("reaches-all", op.ok, f"{describe(op)} got {text(op.body)} (expected: broadcast_ok).", op)

    async def load():
        await open_loop(broadcasts, 200, post)
        await sleep(SPREAD_MS)
        await heal(SPREAD_MS)
        await post(0)  # A client that repeats a known value needs a response, too.

    if await limited("cost", load()):
        judge_reads(await ask_all(user, nodes, {"type": "read"}), broadcasts)
        judge_choices(needed(20, lost / of), lost / of)
        each = measure.messages_per_operation(among="servers")["messages"] / posted()
        # One message per node is to spare.
        most = 20 * (needed(20, lost / of) + 1)
        reason = f"A broadcast among {len(nodes)} nodes took {each:,.0f} messages on average (expected: at most {most})."
        check("cost", each <= most, reason, trace.messages(type="gossip")[:20])
        happened(ok_operations=broadcasts + 40)


def judge_reads(reads, broadcasts):
    """One of 3 broadcasts may miss a node, or two of 8.

    With the right fan-out, a broadcast does so with p = 19 x (11/19)^19 = 0.0006. So a run fails with 3 p^2 = 10^-6, or 56 p^3 = 10^-8.
    """
    complete, least, gaps = 0, 3 * broadcasts // 4, []
    for value in range(broadcasts):
        missing = [read for read in reads if value not in list_in(read, "messages", int, "reaches-all")]
        complete += not missing
        gaps += [f" For example, {read.node} didn't return value {value}." for read in missing]
    reason = f"{complete} of {broadcasts} values reached all {len(reads)} nodes (expected: at least {least})."
    check("reaches-all", complete >= least, reason + "".join(gaps[:1]))


def judge_choices(fanout, loss):
    """A fan-out that is a little too small rarely shows in a few broadcasts, so this counts the chosen peers."""
    gossip = trace.messages(type="gossip")
    for sent in group(gossip, lambda message: f"{message['src']} {message['body'].get('message')}").values():
        node, peers = sent[0]["src"], [message["dest"] for message in sent]
        if node in peers:
            problem = "itself."
        elif len(set(peers)) < len(peers):
            problem = f"{max(peers, key=peers.count)} more than once."
        elif len(peers) < fanout - 1:  # A node may leave out the peer from which it got the value.
            problem = f"{len(peers)} peers (expected: {fanout}, the fan-out for 20 nodes and {loss:.0%} loss)."
        else:
            continue
        check("reaches-all", False, f"{node} sent value {sent[0]['body'].get('message')} to {problem}", sent)
        return


@scenario("8 values spread among 20 nodes", checks=["reaches-all", "cost"])
async def no_loss():
    await spread(8, lost=0, of=2)
    # Six random choices of 8 among 19 peers are all the same with a chance of less than 1 in 10^24.
    for node, sent in group(trace.messages(type="gossip"), lambda message: message["src"]).items():
        values, peers = {message["body"].get("message") for message in sent}, {message["dest"] for message in sent}
        fixed = len(values) >= 6 and len(sent) == len(values) * len(peers) and len(peers) < 19
        reason = f"{node} sent all {len(values)} values to the same {len(peers)} peers."
        check("reaches-all", not fixed, reason, sent[:20])


async def judge_plan(user, node, n, loss):
    op = await user.call(node, {"type": "plan", "n": n, "loss": loss})
    friends, right = op.body.get("friends") if op.ok else text(op.body), needed(n, loss)
    # One more is allowed, but not more than there are other nodes.
    reason = f"fanout({n}, {loss}) returned {friends} (expected: {right})."
    check("fan-out", friends in [right, min(right + 1, n - 1)], reason, op)


@scenario("A client asks for the right fan-out of other clusters", checks=["fan-out"], seeds=1)
async def other_clusters():
    [node], user = cluster(nodes=1), client()
    for n, loss in PLANS:
        await judge_plan(user, node, n, loss)
    happened(ok_operations=len(PLANS))


@scenario("3 values spread among 20 nodes, but half of the messages are lost", checks=["reaches-all", "cost"], seeds=2)
async def half_lost():
    await spread(3, lost=1, of=2)


@scenario("A node in a cluster of two gets over 100 values, and then the first one again", checks=["reaches-all", "cost"], seeds=1)
async def many_values():
    cluster(nodes=2)
    fault.kill("n2")
    user, values = client(), numbers(large())
    for value in values + values[:1]:
        op = await user.call("n1", {"type": "broadcast", "message": value})
    await sleep(SPREAD_MS)
    sent, read = trace.messages(type="gossip"), await user.call("n1", {"type": "read"})
    known = list_in(read, "messages", int, "reaches-all")
    reason = f"n1 got {len(values)} different values. It kept {len(known)}, and sent {len(sent)} messages to its only peer "
    reason += "(expected: one per value)."
    check("reaches-all", min(len(known), len(sent)) >= len(values), reason, read)
    check("cost", len(sent) <= len(values), reason, op)
    happened(operations=130)


@scenario("The expected loss changes, and a client asks about extreme clusters", checks=["reaches-all", "cost", "fan-out"], seeds=1)
async def changing_loss():
    fault.power_cut(cluster(nodes=12)[1:])
    user = client()
    for value, loss in enumerate([0, 0.5, 0]):
        await user.call("n1", {"type": "expect", "loss": loss})
        op = await user.call("n1", {"type": "broadcast", "message": -value})
        await sleep(SPREAD_MS)
        peers = {sent["dest"] for sent in trace.messages(type="gossip") if sent["body"].get("message") == -value}
        reason = f"With 12 nodes and {loss:.0%} loss, n1 sent value {-value} to {len(peers)} peers (expected: {needed(12, loss)})."
        check("reaches-all", len(peers) >= needed(12, loss), reason, op)
        check("cost", len(peers) <= needed(12, loss) + 1, reason, op)
    for n, loss in [(1, 0), (2, 0), (9000, 0), (9000, 0.99), (10**9, 0.25)]:
        await judge_plan(user, "n1", n, loss)
    happened(operations=11)
