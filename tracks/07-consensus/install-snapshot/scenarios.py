"""Snapshots reach followers whose logs are short, conflicting, matching or already further."""
from lib.cluster_hunts import adversary_hunt
from lib.consensus_clusters import CompactingCluster
from lib.evidence import happened
from lib.faults import crash
from lib.node_model import model_hunt
from lib.raft import HEARTBEAT_MS, ROUND_TRIP_MS, Raft, delay, kill, latest_event, restart, state
from lib.raft_log_model import SnapshotModel
from lib.raft_logs import Customer, LoneFollower, commands, deposits_under_faults, diverge, judge_balances, judge_patience, last_index, start_bank
from lib.staged import check_stage
from sim import check, gather, heal, net, now, random, scenario, sleep, trace, wait_for


async def wait_for_snapshot(name):
    """Returns the request at the moment when the node responds to it, or None."""
    if not await wait_for(delivered="install_snapshot", dest=name, timeout=2 * HEARTBEAT_MS):
        return None
    request = trace.messages(dest=name, type="install_snapshot")[-1]
    has_responded = any(message["sent_at"] == now() for message in trace.messages(src=name))
    return request if has_responded or await wait_for(sent=True, src=name, timeout=ROUND_TRIP_MS) else None


@scenario("n3 misses 25 deposits, and crashes after it confirms a snapshot", checks=["saved", "catches-up"], seeds=1)
async def far_behind():
    raft, customer = start_bank()
    await raft.elect("n1")
    kill("n3")
    await customer.deposit("n1", 25)
    await heal(0)
    request = await wait_for_snapshot("n3")
    if request is not None:
        kill("n3")
        restart("n3")
        await sleep(1)
        found, expected = state("n3").get("snapshot_index"), state("n1").get("snapshot_index")
        reason = f"n3 responded to a snapshot up to index {expected}, but restarted with snapshot_index {found}."
        check("saved", found == expected, reason, request)
    await judge_balances("catches-up", raft, within=300)


@scenario("A response is lost, and snapshots arrive late", checks=["catches-up", "raft-safety", "follows"], seeds=1)
async def repeated_snapshots():
    raft, customer = start_bank()
    await raft.elect("n1")
    # n3 lacks only the snapshot's last entry.
    await customer.fill("n1", 19)
    kill("n3")
    await customer.deposit("n1")
    # One copy arrives after n3 has caught up, and another in the next term.
    for ms in [400, 600]:
        delay("n1", "n3", ms)
        await sleep(HEARTBEAT_MS)
    requests = trace.messages(src="n1", dest="n3")
    reason = "n3 needs entry 20, the last one in n1's snapshot, but n1 sent it no snapshot."
    check("catches-up", any(m["body"]["type"] == "install_snapshot" for m in requests), reason, requests[-1:])
    delay("n1", "n3")
    restart("n3")
    net.cut_one_way("n3", "n1")
    await customer.deposit("n1", 3)
    await heal(400)
    await judge_balances("catches-up", raft, within=0)
    await raft.elect("n2", settle=200)
    responses = trace.messages(src="n3", dest="n1", type="append_entries_response")
    late = [message for message in responses if message["body"]["term"] > 1]
    reason = "n3 followed n2 in term 2, but didn't refuse a snapshot that n1 had sent in term 1."
    check("follows", len(late) > 0 and not late[-1]["body"]["success"], reason, late)
    check.raft("raft-safety", compacted=True)


@scenario("n1 returns with 25 entries that no other node has", checks=["right-entries", "catches-up"], seeds=1)
async def conflicting_log():
    raft, customer = start_bank()
    await raft.elect("n1")
    await diverge(raft, customer, lost=25, kept=20)
    await heal(0)
    request = await wait_for_snapshot("n1")
    if request is not None:
        kept = len(state("n1").get("log", []))
        reason = f"The snapshot ends with an entry of term 2, where n1 had term 1. n1 kept {kept} entries "
        check("right-entries", kept == 0, reason + "(expected: 0).", request)
    await judge_balances("catches-up", raft, within=300)


@scenario("n3 has all entries, but the leader doesn't hear it", checks=["right-entries", "confirms", "follows"], seeds=1)
async def matching_log():
    raft, customer = start_bank()
    await raft.elect("n1")
    await customer.fill("n1", 19)
    net.cut_one_way("n3", "n1")
    # Entries 21 to 24 leave before n1 commits entry 20 and compacts.
    customer.send("n1")
    await sleep(3)
    customer.send("n1", 4)
    request = await wait_for_snapshot("n3")
    if request is not None:
        reason = f"n3 had confirmed 24 entries. After a matching snapshot up to index 20, it has {last_index('n3')}."
        check("right-entries", last_index("n3") == 24, reason, request)
        response = trace.messages(src="n3")[-1]
        index = response["body"].get("match")
        reason = f"n3 got a snapshot up to index 20, and confirmed index {index} (expected: 20)."
        check("confirms", index == 20, reason, [request, response])
    await judge_patience("follows", "n3")


@scenario("n3 commits further while a snapshot is on its way", checks=["raft-safety"], seeds=1)
async def overtaken_snapshot():
    raft, customer = start_bank()
    await raft.elect("n1")
    await customer.fill("n1", 19)
    # n1 compacts at 20 and 40. n3 applies entries 20 to 24 together, so it compacts at 24, and not again before 44.
    delay("n3", "n1", 10)
    customer.send("n1")
    await sleep(3)
    await customer.deposit("n1", 4)
    await customer.fill("n1", 39)
    # n3's response to entry 40 is slow, so n1 sends a snapshot, which is even slower.
    delay("n3", "n1", 70)
    customer.send("n1")
    await sleep(3)
    delay("n1", "n3", 200)
    await sleep(80)
    delay("n3", "n1")
    delay("n1", "n3")
    await customer.deposit("n1", 2)
    await sleep(200)
    check.commit_never_goes_back("raft-safety")


@scenario("Leaders crash or are cut off, and messages are lost", checks=["catches-up", "raft-safety"])
async def random_faults():
    raft, _ = await deposits_under_faults(crashes=True, batch=4)
    await judge_balances("catches-up", raft)
    check.raft("raft-safety", compacted=True)


@scenario("Followers fall behind three times, once for 6 seconds", checks=["catches-up"], seeds=1)
async def repeated_outages():
    raft, customer = Raft(3), Customer()
    await raft.elect("n1")
    # The last commands leave the balance as it is, so only the snapshot's index changes.
    for name, amount, down_ms in [("n3", 5, 6000), ("n2", -5, 0), ("n3", 0, 0)]:
        cut = net.drop("append_entries", dest=name)
        await gather(*[customer.execute("n1", amount) for _ in range(25)])
        if down_ms:
            await crash(name, down_ms)
        net.heal(cut)
        await sleep(2 * HEARTBEAT_MS + ROUND_TRIP_MS)
        found, expected = [[state(node).get(field) for field in ["applied", "balance"]] for node in [name, "n1"]]
        reason = f"{name} missed 25 commands, and has been back for two heartbeats. At {now():,.0f} ms, "
        reason += f"its last_applied and balance are {found} (expected: {expected}, as on n1)."
        check_stage("catches-up", found == expected, reason, latest_event())
    happened(operations=75)


@scenario("n1 gets one snapshot after another, each in the middle of its log", checks=["right-entries", "saved"], seeds=1)
async def later_snapshots():
    follower, amounts, index = LoneFollower(), list(range(1, 71)), 0
    await follower.append(amounts)
    for term in [1, 1, 2]:
        index += random.randint(20, 22)
        snapshot = {"last_included_index": index, "last_included_term": term, "data": {"balance": sum(amounts[:index])}}
        await follower.call({"type": "install_snapshot", "term": term, "leader": "n2", "snapshot": snapshot})
        story = f"n1 had 70 entries of term 1, and got a snapshot that ends at index {index} in term {term}."
        expected = [index, amounts[index:] if term == 1 else []]
        for name, moment in [("right-entries", "Then"), ("saved", "After a restart,")]:
            found = [state("n1").get("snapshot_index"), commands("n1")]
            reason = f"{story} {moment} its snapshot_index and its commands were {found} (expected: {expected})."
            check_stage(name, found == expected, reason, latest_event())
            await crash("n1", 1)
            await sleep(1)


model_hunt(SnapshotModel)
adversary_hunt(CompactingCluster)
