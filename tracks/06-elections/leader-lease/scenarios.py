"""Rivals try to win while the old leader's lease lasts. Scripted peers then test the exact limits."""
from lib.cluster_hunts import adversary_hunt
from lib.election_clusters import LeaseCluster
from lib.election_models import LeaseModel
from lib.election_script import Script, sleep_until
from lib.evidence import happened
from lib.faults import crash
from lib.node_model import model_hunt
from lib.raft import ELECTION_MS, Raft, delay, latest_event, state
from lib.staged import check_stage
from sim import check, clock, exponential, heal, net, now, random, scenario, sleep, start

PROMISE_MS, LEASE_MS, DRIFT_PPM = 150, 130, 50_000


def holders(raft):
    found = [name for name in raft.nodes if state(name).get("lease")]
    if len(found) > 1:
        names = " and ".join(f"{name} (term {state(name)['term']})" for name in found)
        check("one-holder", False, f"At {now():,.0f} ms, {names} held the lease (expected: at most one node).", latest_event())
    return found


async def expect_takeover(raft, old=None, candidate=None):
    """Waits for a holder other than `old`. Meanwhile `candidate` starts an election every 20 ms, if it may."""
    since = now()
    for step in range(ELECTION_MS // 10):
        if [name for name in holders(raft) if name != old]:
            check("one-holder", True)
            return check("takeover", True)
        if candidate and step % 2 == 0 and state(candidate).get("role") != "leader":
            raft.time_out(candidate)
        await sleep(10)
    reason = f"A majority was connected from {since:,.0f} to {now():,.0f} ms, "
    reason += "but none of its nodes got the lease (expected: within 3 seconds)."
    return check("takeover", False, reason, latest_event())


async def lead():
    """n1 leads with a slow clock, and the others have fast ones."""
    raft = Raft(3)
    for name in raft.nodes:
        clock.drift(name, -DRIFT_PPM if name == "n1" else DRIFT_PPM)
    # The promise after n1's start takes 158 ms on its slow clock. No other node may win meanwhile.
    raft.connect()
    await sleep(160)
    raft.split()
    cut = net.cut("n2", "n3")
    await raft.elect("n1")
    net.heal(cut)
    await sleep(50)
    return raft


@scenario("The leader n1 is cut off", checks=["keeps-lease", "one-holder", "takeover"])
async def cut_off():
    raft = await lead()
    for step in range(30):
        if step == 10:
            clock.jump("n1", 3_600_000)
        reason = f"n1 led and all nodes responded within 10 ms, but n1 didn't hold the lease at {now():,.0f} ms."
        check("keeps-lease", "n1" in holders(raft), reason, latest_event())
        await sleep(10)
    raft.connect("n2", "n3")
    await expect_takeover(raft, "n1")
    happened(cuts=1)


@scenario("Responses are slow, and then n1's heartbeats are lost", checks=["one-holder", "takeover"], seeds=1)
async def slow_responses():
    raft = await lead()
    for name in ["n2", "n3"]:
        delay(name, "n1", 120)
    await sleep(200)
    for name in ["n2", "n3"]:
        net.cut_one_way("n1", name)
    await expect_takeover(raft, "n1", candidate="n3")
    # An election can end before any message is lost, so wait for two more heartbeats.
    await sleep(110)
    happened(faults=1)


@scenario("n1 is cut off, and its followers restart at once", checks=["one-holder", "takeover"], seeds=1)
async def restarts():
    raft = await lead()
    raft.connect("n2", "n3")
    await crash("n2", 1)
    await crash("n3", 1)
    await expect_takeover(raft, "n1", candidate="n3")
    happened(restarts=2)


async def ask_for_votes(script, since, term, event):
    """n3 asks for a vote three times: early in the promise, 1 ms before its end, and at its end."""
    for waited in [20, PROMISE_MS - 1, PROMISE_MS]:
        await sleep_until(since + waited - 1)
        script.send("n3", "request_vote", term=term + waited)
    await sleep(6)
    votes = [vote for vote in script.sent("request_vote_response", since, "n3") if vote["body"]["granted"]]
    waited = votes[0]["body"]["term"] - term if votes else None
    did = f"granted a request that arrived {waited} ms" if votes else f"still granted no vote {PROMISE_MS} ms"
    reason = f"n1 {did} after {event} at {since:,.0f} ms (expected: votes from {PROMISE_MS} ms on)."
    check_stage("promise", waited == PROMISE_MS, reason, votes[:1] or latest_event())


@scenario("n3 asks for n1's vote during a promise", checks=["promise"], seeds=1)
async def promises():
    script = Script(3)
    await sleep(200)
    for _ in range(3):
        await sleep(40)
        heard_at = await script.tell("n2", "append_entries", term=10, sent_at=0)
    clock.jump("n1", 3_600_000)
    await ask_for_votes(script, heard_at, 100, "its last heartbeat")
    await script.tell("n2", "append_entries", term=300, sent_at=0)
    await crash("n1", 5)
    await ask_for_votes(script, now(), 400, "its restart")
    happened(restarts=1)


@scenario("n1 leads four nodes, and responses arrive twice or out of order", checks=["lease-end"], seeds=1)
async def counting():
    script = Script(4)
    await sleep(PROMISE_MS + 10)
    first = int(await script.elect())
    term = state("n1").get("term", 0)

    async def confirm(peer, sent_at):
        await script.tell(peer, "append_entries_response", term=term, success=True, sent_at=sent_at)

    script.expect("lease-end", "n1 had won, but no peer had confirmed a heartbeat.", lease=False)
    await confirm("n2", first)
    await confirm("n2", first)
    script.expect("lease-end", "Only n2 had confirmed a heartbeat, which makes 2 of 4 nodes.", lease=False)
    await sleep_until(first + 105)
    for peer, later in [("n2", 100), ("n3", 50), ("n3", 0), ("n4", 0)]:
        await confirm(peer, first + later)
    story = f"n2 confirmed sent_at {first + 100}, and n3 confirmed {first + 50}. Then n3 and n4 confirmed {first}."
    for age in [LEASE_MS - 1, LEASE_MS]:
        await sleep_until(first + 50 + age)
        script.expect("lease-end", story, lease=age < LEASE_MS)
    await confirm("n4", first + 150)
    script.expect("lease-end", f"n2 confirmed sent_at {first + 100}, and n4 confirmed {first + 150}.", lease=True)
    await script.tell("n3", "request_vote", term=term + 1)
    script.expect("lease-end", "n1 saw a higher term, so it had to step down.", lease=False)
    happened(messages=1)


@scenario("Clocks drift, leaders are cut off or crash, and messages are lost", checks=["one-holder", "takeover"])
async def random_faults():
    raft = Raft(5, exponential(10))
    for name in raft.nodes:
        clock.drift(name, random.choice([-DRIFT_PPM, DRIFT_PPM]))
    faults, end = start(raft.random_faults(3, crashes=True)), now() + 1600
    while now() < end:
        holders(raft)
        await sleep(20)
    await faults
    await heal(0)
    await expect_takeover(raft)
    happened(faults=1)


model_hunt(LeaseModel)
adversary_hunt(LeaseCluster)
