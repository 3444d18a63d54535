"""A leader loses its majority in several ways, or only just keeps it."""
from lib.cluster_hunts import adversary_hunt
from lib.election_clusters import ElectionCluster
from lib.election_models import CheckQuorumModel
from lib.election_script import Script, sleep_until
from lib.evidence import happened
from lib.node_model import model_hunt
from lib.raft import Raft, kill, latest_event, state
from lib.staged import check_stage
from sim import check, clock, exponential, heal, net, now, random, scenario, sleep, wait_for

# The leader checks every 10 ms, so it steps down 300 to 310 ms after the last response of a majority.
STILL_LEADS_MS, HAS_LEFT_MS = 299, 311


@scenario("n5 is down, and the leader n1 reaches only n2", checks=["steps-down", "elects"])
async def partial_partition():
    raft = Raft(5)
    await raft.elect("n1")
    kill("n5")
    for name in ["n3", "n4"]:
        net.cut("n1", name)
    since = now()
    await sleep(700)
    reason = f"From {since:,.0f} ms on, only n2 responded to n1. n1 was still the leader at {now():,.0f} ms "
    check("steps-down", raft.leader() != "n1", reason + "(expected: it steps down after 300 ms).", latest_event())
    await raft.expect_leader("elects", above=1)
    happened(faults=1)


@scenario("Two followers are down, and then the leader hears nobody", checks=["stays", "steps-down", "elects"])
async def bare_majority():
    raft = Raft(5)
    await raft.elect("n1")
    kill(*random.sample(raft.others("n1"), 2))
    await sleep(200)
    clock.jump("n1", 60_000)
    await sleep(500)
    reason = f"Two followers kept responding to n1, which makes 3 of 5 nodes. At {now():,.0f} ms, n1 no longer led term 1."
    check("stays", raft.leader() == "n1" and state("n1")["term"] == 1, reason, latest_event())
    await heal(100)
    net.latency(exponential(10))
    for name in raft.others("n1"):
        net.cut_one_way(name, "n1")
    await sleep(HAS_LEFT_MS)
    reason = f"n1 could send but had received nothing for {HAS_LEFT_MS} ms. It was still the leader at {now():,.0f} ms."
    check("steps-down", state("n1").get("role") != "leader", reason, latest_event())
    await raft.expect_leader("elects", above=1)
    happened(kills=2)


@scenario("One of three nodes is down", checks=["stays"], seeds=1)
async def three_nodes():
    raft = Raft(3)
    await raft.elect("n1")
    kill("n3")
    await sleep(400)
    reason = f"n2 kept responding to n1, which makes 2 of 3 nodes. At {now():,.0f} ms, n1 no longer led term 1."
    check("stays", raft.leader() == "n1" and state("n1")["term"] == 1, reason, latest_event())
    happened(kills=1)


async def respond(script, peers, term, times):
    """The peers respond every 50 ms. Returns when the last responses arrived."""
    for _ in range(times):
        arrivals = [script.send(peer, "append_entries_response", term=term, success=True) for peer in peers]
        await sleep(50)
    return arrivals[0]


async def expect_end(script, since, term, story):
    """n1 leads for 300 ms from `since`, and no longer."""
    await sleep_until(since + STILL_LEADS_MS)
    script.expect("stays", story, role="leader")
    await sleep_until(since + HAS_LEFT_MS)
    script.expect("steps-down", story, role="follower")
    # A message makes n1 save its term and vote, and the view shows the saved ones.
    await script.tell("n2", "append_entries_response", term=0, success=True)
    script.expect("follower", f"n1 stepped down in term {term}.", term=term, vote="n1", leader=None)
    await wait_for(sent="pre_vote", src="n1", timeout=305)
    rounds = script.sent("pre_vote", since)
    waited = rounds[0]["sent_at"] - since - 300 if rounds else 150
    reason = f"n1 asked for pre-votes at most {waited:,.0f} ms after it stepped down (expected: a new timeout of at least 150 ms)."
    check_stage("follower", waited >= 150, reason, rounds[:1])


@scenario("n1 wins three terms among four nodes, and loses its majority each time", checks=["stays", "steps-down", "follower"], seeds=1)
async def three_terms():
    script = Script(4)
    await sleep(400)
    won_at = await script.elect()
    await expect_end(script, won_at, 1, f"n1 won at {won_at:,.0f} ms, and no peer responded.")

    won_at = await script.elect()
    await respond(script, script.peers, 1, 5)
    story = f"n1 won term 2 at {won_at:,.0f} ms, so every peer had 300 ms from then on. n1 got only late responses of term 1."
    await expect_end(script, won_at, 2, story)

    await script.elect()
    await respond(script, ["n2", "n3"], 3, 7)
    last = await respond(script, ["n3", "n4"], 3, 7)
    await respond(script, ["n4", "n4"], 3, 4)
    await expect_end(script, last, 3, f"Two peers responded until {last:,.0f} ms, and then only n4, which makes 2 of 4 nodes.")
    happened(messages=1)


model_hunt(CheckQuorumModel)
adversary_hunt(ElectionCluster)
