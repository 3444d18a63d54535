"""Elections on the ring n1, n4, n2, n3, n5, started by one or all nodes, and with crashed nodes."""
from lib.cluster_hunts import adversary_hunt
from lib.election_clusters import RingCluster
from lib.evidence import happened
from lib.raft import kill, latest_event, state
from lib.ranked_elections import expect_highest
from sim import check, client, cluster, constant, figure, heal, now, random, scenario, sleep, trace, uniform, wait_for

CHECKS = ["highest-wins", "message-cost"]
# The nodes check their leader within 1,050 ms. Three laps follow, each with up to four timeouts of 50 ms.
SETTLE_MS = 1800


def set_up():
    operator = client("operator")
    return cluster(nodes=5, latency=constant(10)), lambda name: operator.send(name, {"type": "timeout_now"})


def sent_since(since):
    messages = trace.messages(type="election") + trace.messages(type="elected")
    return [message for message in messages if message["sent_at"] >= since]


def judge_cost(since, most, story):
    messages = sent_since(since)
    reason = f"{story} At {now():,.0f} ms, the nodes had sent {len(messages)} election and elected messages "
    check("message-cost", len(messages) <= most, reason + f"(expected: at most {most}).", [latest_event(), *messages[:30]])
    return len(messages)


@scenario("All five nodes start an election", checks=CHECKS, seeds=1)
async def all_start():
    nodes, time_out = set_up()
    for name in nodes:
        time_out(name)
    await sleep(200)
    story = "All five nodes started an election at 0 ms."
    expect_highest(nodes, story)
    # n4's name makes 3 hops, n5's 5 and the other three 1 each. The announcement makes 5.
    figure("messages", judge_cost(0, 16, story), at_most=16)
    happened(messages=1)


@scenario("n1 starts, and the others time out just after the election has passed them", checks=CHECKS, seeds=1)
async def late_starters():
    nodes, time_out = set_up()
    time_out("n1")
    await sleep(5)
    for name in ["n1", "n4", "n2", "n3", "n5"]:
        time_out(name)
        await sleep(10)
    await sleep(150)
    story = "n1 started an election, and each node timed out when it should already have been a participant."
    expect_highest(nodes, story)
    # 4 hops lead to n5. Its name and the announcement make 5 each.
    judge_cost(0, 14, story)
    happened(messages=1)


@scenario("n1 starts a second election although the leader still runs", checks=["highest-wins"], seeds=1)
async def same_winner():
    nodes, time_out = set_up()
    time_out("n1")
    await sleep(200)
    if expect_highest(nodes, "n1 started an election at 0 ms."):
        stuck = ", ".join(name for name in nodes if state(name).get("participant")) or "none"
        time_out("n1")
        await sleep(200)
        announced = [message for message in sent_since(200) if message["body"]["type"] == "elected"]
        reason = "n1 started a second election at 200 ms, but at 400 ms nobody had won it (expected: n5 sends elected again). "
        check("highest-wins", bool(announced), reason + f"Nodes still participants from the first election: {stuck}.", latest_event())
    happened(messages=1)


@scenario("The leader crashes twice, and each time another node notices it", checks=CHECKS, seeds=1)
async def three_elections():
    nodes, time_out = set_up()
    time_out("n3")
    await sleep(150)
    expect_highest(nodes, "n3 started an election at 0 ms.")
    # The counts include the attempts to reach crashed nodes. All this ends before the nodes check their leader.
    for starter, wait_ms in [("n2", 300), ("n1", 400)]:
        since, leader = now(), nodes.pop()
        kill(leader)
        time_out(starter)
        await sleep(wait_ms)
        story = f"{leader} crashed at {since:,.0f} ms, and {starter} started an election at once."
        expect_highest(nodes, story)
        judge_cost(since, 14, story)
    happened(kills=2)


async def crash_after_sending(kind):
    nodes, time_out = set_up()
    time_out("n5")
    arrived = await wait_for(delivered=kind, src="n5", timeout=100)
    kill("n5")
    crashed_at = now()
    story = (f"n5 sent {kind} and" if arrived else "n5") + f" crashed at {crashed_at:,.0f} ms."
    await sleep(400)
    late = [message for message in sent_since(crashed_at + 300) if message["body"].get("name") == "n5"]
    seen_at = late[:5][-1]["sent_at"] if late else now()
    reason = f"{story} Its name was still going around the ring at {seen_at:,.0f} ms, at least 300 ms later "
    check("ends", not late, reason + "(expected: n3 drops the message when n5 doesn't respond).", late[:5])
    await sleep(SETTLE_MS - now())
    expect_highest(nodes[:4], story)
    happened(kills=1)


@scenario("n5 crashes while its name goes around", checks=["ends", "highest-wins"], seeds=1)
async def dead_candidate():
    await crash_after_sending("election")


@scenario("n5 crashes while its announcement goes around", checks=["ends", "highest-wins"], seeds=1)
async def dead_winner():
    await crash_after_sending("elected")


@scenario("Random nodes crash until one is left, and then all return", checks=["highest-wins"])
async def crashes():
    nodes = cluster(nodes=5, latency=uniform(2, 10))
    order = random.sample(nodes, 5)
    for count in [2, 4]:
        kill(*order[:count])
        await sleep(2000)
        expect_highest(sorted(order[count:]), f"{', '.join(order[:count])} had been down for 2 seconds or more.")
    await heal(SETTLE_MS)
    expect_highest(nodes, "All nodes were running again.")
    happened(restarts=4)


@scenario("Two names wait at n3 for the crashed n5", checks=["ends"], seeds=1)
async def two_names():
    cluster(nodes=5, latency=constant(10))
    kill("n5")
    predecessor = client("as-n2")
    for name in ["n4", "n5"]:
        predecessor.send("n3", {"type": "election", "name": name})
        await sleep(random.randint(5, 40))
    await sleep(100)
    passed = [message for message in trace.messages(src="n3", dest="n1") if message["body"].get("name") == "n5"]
    reason = "n3 had the names n4 and n5 to pass on, and n5 had crashed. It sent the name n5 to n1 (expected: that message ends)."
    check("ends", not passed, reason, passed)
    happened(kills=1)


adversary_hunt(RingCluster)
