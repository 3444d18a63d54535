"""Nodes compact after 20 applied entries, with and without later entries in their logs."""
from lib.cluster_hunts import adversary_hunt
from lib.consensus_clusters import CompactingCluster
from lib.faults import crash
from lib.inputs import large, numbers
from lib.node_model import model_hunt
from lib.raft import HEARTBEAT_MS, ROUND_TRIP_MS, Raft, delay, kill, latest_event, restart, state
from lib.raft_log_model import SnapshotModel
from lib.raft_logs import (
    Customer, LoneFollower, commands, deposits_under_faults, diverge, judge_balances, wait_for_agreement,
)
from sim import check, disks, heal, net, now, random, scenario, sleep, trace


def disk_bytes(name):
    return sum(len(content) for content in disks.files(name).values())


def judge_position(name, when):
    node = state(name)
    found = [node.get(field) for field in ["snapshot_index", "snapshot_term", "commit", "applied"]]
    reason = f"{when}, {name}'s snapshot_index, snapshot_term, commit_index and last_applied are {found} "
    check("snapshot-position", found == [20, 2, 20, 20], reason + "(expected: [20, 2, 20, 20]).")


@scenario("The leader gets 65 deposits", checks=["log-size", "right-balance"], seeds=1)
async def growing_log():
    raft, customer = Raft(3), Customer()
    await raft.elect("n1")
    await customer.deposit("n1", 15)
    early = {name: disk_bytes(name) for name in raft.nodes}
    for _ in range(2):
        await customer.deposit("n1", 25)
    await judge_balances("right-balance", raft, sum(range(customer.sent + 1)), within=300)
    await sleep(5)
    for name in raft.nodes:
        entries, size = len(state(name).get("log", [])), disk_bytes(name)
        check("log-size", entries < 20, f"{name} holds {entries} entries at {now():,.0f} ms (expected: fewer than 20).")
        # A snapshot and 19 entries are smaller than 30 entries.
        reason = f"{name}'s files grew from {early[name]:,} bytes after 15 deposits to {size:,} bytes after 65 "
        check("log-size", size <= 2 * early[name], reason + "(expected: at most twice as many).")


@scenario("Nodes restart with a snapshot and no entries", checks=["snapshot-position", "right-balance"], seeds=1)
async def only_a_snapshot():
    raft, customer = Raft(3), Customer()
    await raft.elect("n2")
    await customer.fill("n2", 10)
    kill("n3")
    await raft.elect("n1")
    await customer.fill("n1", 20)
    await sleep(HEARTBEAT_MS)
    judge_position("n1", "After 20 applied entries")
    kill("n1", "n2")
    restart("n1", "n2")
    await sleep(1)
    judge_position("n1", "After a restart")
    await raft.elect("n1")
    for request in trace.messages(src="n1", type="request_vote")[-1:]:
        term = request["body"]["last_log_term"]
        reason = f"n1's last entry is in its snapshot, and term_at returned {term} for it (expected: 2)."
        check("snapshot-position", term == 2, reason, request)
    await customer.deposit("n1", 3)
    await heal(0)
    await wait_for_agreement(raft, within=300)
    for request in trace.messages(src="n1", type="install_snapshot")[-1:]:
        data = request["body"]["snapshot"]["data"]
        reason = f"n1 restarted, and sent {request['dest']} a snapshot with the data {data} (expected: a balance)."
        check("right-balance", isinstance(data, dict) and "balance" in data, reason, request)
    await judge_balances("right-balance", raft, sum(range(customer.sent + 1)), within=0)


@scenario("n1 takes a snapshot of entries from an earlier term", checks=["snapshot-position"], seeds=1)
async def earlier_term():
    raft, customer = Raft(3), Customer()
    await raft.elect("n1")
    await customer.fill("n1", 19)
    # n1 compacts at 20. n3 applies entries 20 to 24 together, so it compacts at 24, and not again before 44.
    delay("n3", "n1", 10)
    customer.send("n1")
    await sleep(3)
    await customer.deposit("n1", 4)
    await sleep(HEARTBEAT_MS)
    delay("n3", "n1")
    await customer.fill("n1", 30)
    kill("n1")
    await raft.elect("n2")
    await customer.fill("n2", 41)
    await raft.elect("n3")
    # n1 gets the entries 31 to 40 of term 2 in one request of term 3, and compacts.
    await heal(2 * HEARTBEAT_MS)
    found = [state("n1").get(field) for field in ["snapshot_index", "snapshot_term"]]
    reason = f"In term 3, n1 applied entry 40, which has term 2. Its snapshot_index and snapshot_term are {found} "
    check("snapshot-position", found == [40, 2], reason + "(expected: [40, 2]).", trace.messages(dest="n1")[-1:])


@scenario("The leader changes right after entry 20", checks=["snapshot-position", "right-balance"], seeds=1)
async def new_term_after_snapshot():
    raft, customer = Raft(3), Customer()
    await raft.elect("n1")
    await customer.fill("n1", 19)
    # Entry 20 reaches n3 after 6 ms. n3 learns that it is committed only with the next leader's no-op.
    customer.send("n1")
    await sleep(8)
    net.cut_one_way("n1", "n3")
    await sleep(HEARTBEAT_MS + ROUND_TRIP_MS)
    await diverge(raft, customer, lost=3, kept=5)
    found = [state("n3").get(field) for field in ["snapshot_index", "snapshot_term"]]
    reason = "n3 applied entry 20, which has term 1, when its log ended with entry 21 of term 2. "
    reason += f"Its snapshot_index and snapshot_term are {found} (expected: [20, 1])."
    check("snapshot-position", found == [20, 1], reason, trace.messages(src="n2", dest="n3")[-1:])
    # n1's conflicting entries have the term of its snapshot, so its search for their start runs into the snapshot.
    await raft.elect("n3")
    await heal(2 * HEARTBEAT_MS)
    responses = trace.messages(src="n1", dest="n3", type="append_entries_response")
    named = [message["body"]["conflict_index"] for message in responses if not message["body"]["success"]]
    reason = "n1 searched its log backwards for the start of term 1, and had to stop at its snapshot, at index 20. "
    reason += f"Its refusals named the indexes {named} (expected: 20 or 21 as the lowest)."
    check("snapshot-position", min(named, default=0) in (20, 21), reason, trace.messages(src="n3", dest="n1")[-1:])
    await judge_balances("right-balance", raft, within=300)


@scenario("Leaders crash or are cut off, and messages are lost", checks=["right-balance", "snapshot-position"])
async def random_faults():
    raft, _ = await deposits_under_faults(crashes=True, batch=4)
    await judge_balances("right-balance", raft)
    check.raft("snapshot-position", compacted=True)


@scenario("n1 compacts while more than 100 entries aren't committed", checks=["right-balance", "snapshot-position"], seeds=1)
async def long_rest():
    follower, applied = LoneFollower(), random.randint(21, 29)
    amounts = numbers(applied + large())
    await follower.append(amounts, commit=applied)
    kept = len(commands("n1"))
    await follower.append([], commit=len(amounts), previous=(len(amounts), 1))
    balance = state("n1").get("balance")
    reason = f"n1 applied {applied} of {len(amounts)} entries, and kept {kept} in its log. Then all were committed, "
    reason += f"and its balance was {balance} (expected: {sum(amounts)})."
    check("right-balance", balance == sum(amounts), reason, latest_event())
    # The balance falls to 0 and stays there, but the log still grows.
    for batch in [[-sum(amounts)] + [0] * 20, [7, -7] * 11]:
        await follower.append(batch, commit=len(amounts + batch), previous=(len(amounts), 1))
        amounts += batch
    await crash("n1", 1)
    await sleep(1)
    found = [state("n1").get(field) for field in ["snapshot_index", "applied", "balance"]]
    reason = "n1 had to take two snapshots of the balance 0. After a restart, its snapshot_index, last_applied and balance "
    expected = [len(amounts), len(amounts), 0]
    check("snapshot-position", found == expected, reason + f"are {found} (expected: {expected}).", latest_event())


model_hunt(SnapshotModel)
adversary_hunt(CompactingCluster)
