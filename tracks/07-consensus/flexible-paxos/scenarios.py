"""Seven nodes in two zones. A message takes 5 ms within a zone, and 20 ms between zones."""
from lib.cluster_hunts import adversary_hunt
from lib.consensus_clusters import ZoneCluster
from lib.evidence import happened
from lib.multi_paxos import MultiPaxos
from lib.raft import delay, latest_event
from lib.requests import describe, text
from sim import check, heal, hunt, net, now, random, scenario, sleep

EAST, WEST = ["n1", "n2", "n3"], ["n4", "n5", "n6", "n7"]
# A round trip takes 10 ms within a zone, and 40 ms between zones.
LOCAL_MS, ELECTION_MS = 12, 42


def start_zones():
    paxos = MultiPaxos(7)
    for east in EAST:
        for west in WEST:
            delay(east, west, 20)
            delay(west, east, 20)
    return paxos


async def elect(paxos, name, voters):
    won = await paxos.campaign(name, ELECTION_MS)
    reason = f"{name} could reach {', '.join(voters)}, but isn't the leader at {now():,.0f} ms. "
    return check("elects", won, reason + "These nodes share a node with every write quorum.", latest_event())


async def commit_locally(paxos, name):
    op = await paxos.execute(name, timeout=50)
    reason = f"{describe(op)} got {text(op.body)} after {op.took():,.0f} ms. "
    check("local-commit", op.ok and op.took() <= LOCAL_MS, reason + "A majority of its zone responds within 10 ms.", op)


@scenario("The leader is in the east, and then in the west", checks=["local-commit", "elects"], seeds=1)
async def near_and_far():
    paxos = start_zones()
    for leader in ["n1", "n4"]:
        if await elect(paxos, leader, paxos.nodes):
            await commit_locally(paxos, leader)
    happened(operations=1)


@scenario("n1 and n2 commit alone, while five nodes try to elect a leader", checks=["one-value-per-slot"], seeds=1)
async def majority_misses_command():
    paxos = start_zones()
    await paxos.campaign("n1", ELECTION_MS)
    net.partition(["n1", "n2"], ["n3", *WEST])
    first = await paxos.execute("n1", timeout=50)
    await paxos.campaign("n4", ELECTION_MS)
    second = await paxos.execute("n4", timeout=50)
    reason = f"n1 and n2 chose a command at {first.sent_at + first.took():,.0f} ms. Then can_lead let n4 lead without "
    reason += "a promise from either, so n4 gave the same slot to another command (expected: n4 can't lead)."
    check("one-value-per-slot", not (first.ok and second.ok), reason, [first, second])
    paxos.chosen("one-value-per-slot")
    happened(operations=2, cuts=1)


@scenario("Two nodes of each zone take over from the leader", checks=["elects", "one-value-per-slot"], seeds=1)
async def small_election():
    paxos, voters = start_zones(), ["n2", "n3", "n6", "n7"]
    await paxos.campaign("n4", ELECTION_MS)
    paxos.connect("n4", "n5", "n6")
    await paxos.execute("n4", timeout=15)
    paxos.connect(*voters)
    if await elect(paxos, "n3", voters):
        await heal(0)
        op = await paxos.execute("n3", timeout=50)
        check("elects", op.ok, f"All nodes were connected again, but {describe(op)} got {text(op.body)}.", op)
    await sleep(20)
    paxos.chosen("one-value-per-slot")
    happened(operations=1, cuts=2)


def node_sets():
    return sorted([[name for i, name in enumerate(EAST + WEST) if bits >> i & 1] for bits in range(128)], key=len)


async def judge_quorums(paxos, name, sets):
    op = await paxos.operator.call(name, {"type": "quorums", "sets": sets}, timeout=20)
    happened(operations=1)
    if not check("exact-quorums", op.ok, f"{name} was asked which sets are quorums, and gave {text(op.body)}.", op):
        return
    writes = [names for names in node_sets() if len(set(names) & set(EAST)) >= 2 or len(set(names) & set(WEST)) >= 3]
    for names, found in zip(sets, op.body["can_commit"]):
        reason = f"On {name}, can_commit is {found} for {names} (expected: {not found}). It needs 2 nodes in the east or 3 in the west."
        check("exact-quorums", found == (names in writes), reason, op)
    for names, found in zip(sets, op.body["can_lead"]):
        missed = next((write for write in writes if set(names).isdisjoint(write)), None)
        why = f"shares no node with the write quorum {missed}" if missed else "shares a node with every write quorum"
        check("exact-quorums", found == (missed is None), f"On {name}, can_lead is {found} for {names}, but this set {why}.", op)


@scenario("An operator tests all 128 sets of nodes", checks=["exact-quorums"], seeds=1)
async def all_sets():
    await judge_quorums(start_zones(), "n1", node_sets())


async def any_node():
    """A result must not depend on the node, on its role, or on earlier calls."""
    paxos = start_zones()
    await paxos.campaign(random.choice(paxos.nodes), ELECTION_MS)
    await judge_quorums(paxos, random.choice(paxos.nodes), random.sample(node_sets(), 64))


hunt("hunt_model", "An operator tests random sets at any node", ["exact-quorums"], any_node)
adversary_hunt(ZoneCluster)
