"""The highest node crashes, returns, misses a message, or is cut off."""
from lib.cluster_hunts import adversary_hunt
from lib.election_clusters import BullyCluster
from lib.evidence import happened
from lib.faults import cut_for
from lib.raft import kill, restart, state
from lib.ranked_elections import expect_highest
from sim import check, client, cluster, constant, figure, heal, net, now, random, scenario, sleep, trace, uniform

CHECKS = ["highest-wins", "announces"]
# A node notices a crash within 400 ms. A wait for a dead node takes 400, the last round 100, and messages the rest.
SETTLE_MS = 1000
# 4 + 3 + 2 + 1 `election`, 3 + 2 + 1 `alive`, and 4 `coordinator`.
MESSAGES_MAX = 20


async def settled_cluster():
    """n5 leads, and every node's first election is over."""
    nodes = cluster(nodes=5, latency=constant(10))
    await sleep(450)
    return nodes, client("operator")


def sent_since(since, *kinds):
    return [message for kind in kinds for message in trace.messages(type=kind) if message["sent_at"] >= since]


def expect_announcer(since, winner):
    others = [message for message in sent_since(since, "coordinator") if message["src"] != winner]
    for message in others[:1]:
        reason = f"{message['src']} sent coordinator at {message['sent_at']:,.0f} ms, although {winner} was running "
        check("announces", False, reason + f"(expected: {winner} reaches it in time, and is the only node to announce itself).", message)
    check("announces", not others)


@scenario("Five nodes start at the same time", checks=CHECKS, seeds=1)
async def together():
    nodes, _ = await settled_cluster()
    expect_highest(nodes, "All five nodes started at 0 ms.")
    expect_announcer(0, "n5")
    happened(messages=1)


@scenario("n5 crashes and n1 notices it first, and later n4 crashes", checks=[*CHECKS, "message-cost"], seeds=1)
async def worst_case():
    nodes, operator = await settled_cluster()
    since = now()
    kill("n5")
    operator.send("n1", {"type": "timeout_now"})
    await sleep(150)
    story = f"n5 crashed at {since:,.0f} ms, and n1 started an election at once. Each node that n1 asked had to start its own."
    expect_highest(nodes[:4], story)
    await sleep(450)
    expect_announcer(since, "n4")
    messages = sent_since(since, "election", "alive", "coordinator")
    figure("messages", len(messages), at_most=MESSAGES_MAX)
    reason = f"The election that n1 started at {since:,.0f} ms took {len(messages)} messages (expected: at most {MESSAGES_MAX}). "
    check("message-cost", len(messages) <= MESSAGES_MAX, reason + "Each node should ask the higher nodes once.", messages[:30])
    since = now()
    kill("n4")
    operator.send("n3", {"type": "timeout_now"})
    await sleep(150)
    expect_highest(nodes[:3], f"n4 crashed at {since:,.0f} ms, and n3 started an election before n1 and n2 had noticed it.")
    happened(kills=2)


@scenario("n4 responds, but crashes before it announces itself", checks=CHECKS, seeds=1)
async def winner_crashes():
    nodes, operator = await settled_cluster()
    since = now()
    kill("n5")
    operator.send("n1", {"type": "timeout_now"})
    await sleep(50)
    kill("n4")
    await sleep(SETTLE_MS)
    story = f"n5 crashed at {since:,.0f} ms. n1 started an election at once, and n4 crashed 50 ms later. "
    expect_highest(nodes[:3], story + "n3 had to start another round, in which an alive from n4 no longer counts.")
    expect_announcer(since, "n3")
    happened(kills=2)


@scenario("n5 misses n4's election message, twice", checks=CHECKS, seeds=1)
async def lost_message():
    nodes, operator = await settled_cluster()
    since = now()
    operator.send("n5", {"type": "timeout_now"})
    await sleep(50)
    # Unless n5 skips its own wait, its announcement arrives while n4 waits for `alive`.
    operator.send("n4", {"type": "timeout_now"})
    await cut_for(15, net.cut_one_way("n4", "n5"))
    await sleep(400)
    arrivals = [copy["at"] for m in sent_since(since, "coordinator") if m["src"] == "n5" for copy in m["delivered"]]
    if any(since + 50 < at < since + 150 for at in arrivals):
        expect_announcer(since, "n5")
    check("announces", True)
    # This time n4 hears nothing, so it announces itself.
    operator.send("n4", {"type": "timeout_now"})
    await cut_for(15, net.cut_one_way("n4", "n5"))
    await sleep(250)
    expect_highest(nodes, "n4 timed out while it couldn't reach n5. n5 had to challenge any announcement of n4.")
    happened(faults=2)


@scenario("Random nodes crash and return", checks=["highest-wins"])
async def crashes():
    nodes = cluster(nodes=5, latency=uniform(2, 20))
    await sleep(450)
    for _ in range(2):
        down = ["n5", *random.sample(nodes[:4], random.randint(0, 3))]
        kill(*down)
        await sleep(SETTLE_MS)
        expect_highest([name for name in nodes if name not in down], f"{', '.join(down)} crashed a second earlier.")
        restart(*down)
        await sleep(450)
        expect_highest(nodes, f"{', '.join(down)} restarted 450 ms earlier.")
    happened(restarts=2)


@scenario("A partition separates n4 and n5 from the others", checks=["highest-wins"], seeds=1)
async def split_brain():
    nodes, _ = await settled_cluster()
    net.partition(nodes[:3], nodes[3:])
    await sleep(SETTLE_MS)
    for side in [nodes[:3], nodes[3:]]:
        expect_highest(side, "A partition had separated n4 and n5 from the others for a second.")
    await heal(400)
    figure("leaders after the partition", len([name for name in nodes if state(name).get("leader") == name]), optimum=1)
    happened(cuts=1)


@scenario("Only n9 and n10 run, and the same faults keep returning", checks=CHECKS, seeds=1)
async def long_outage():
    kill(*cluster(nodes=10, latency=constant(10), programs={f"n{i}": "echo" for i in range(1, 9)})[:8])
    nodes, operator = ["n9", "n10"], client("operator")
    await cut_for(22_000, net.drop("coordinator"))
    await sleep(SETTLE_MS)
    expect_highest(nodes, "n10 kept running, but all announcements were lost until 22,000 ms.")
    for _ in range(2):
        kill("n10")
        await sleep(SETTLE_MS)
        expect_highest(["n9"], "n10 crashed a second earlier.")
        restart("n10")
        await sleep(450)
        since = now()
        operator.send("n9", {"type": "timeout_now"})
        await sleep(450)
        expect_announcer(since, "n10")
    for _ in range(6):
        operator.send("n9", {"type": "timeout_now"})
        await cut_for(15, net.cut_one_way("n9", "n10"))
        await sleep(250)
        expect_highest(nodes, "n9 timed out while it couldn't reach n10. n10 had to challenge any announcement of n9.")
    happened(restarts=2)


adversary_hunt(BullyCluster)
