"""Logs diverge, and old requests and responses arrive after newer ones."""
from lib.cluster_hunts import adversary_hunt
from lib.consensus_clusters import BankCluster
from lib.follower_model import changing_leaders
from lib.inputs import large, numbers
from lib.node_model import model_hunt
from lib.raft import delay, latest_event, state
from lib.raft_log_model import LogModel
from lib.raft_logs import LoneFollower, commands, deposits_under_faults, diverge, judge_logs, last_index, start_bank
from sim import check, heal, now, random, scenario, sleep, trace, wait_for


def judge_repair(leader, follower, terms):
    """The follower's log had these terms. It was too short, and its last entry was a conflict."""
    responses = trace.messages(src=follower, dest=leader, type="append_entries_response")
    refusals = [message for message in responses if not message["body"]["success"]]
    named = list({message["body"].get("conflict_index"): True for message in refusals})
    expected = [len(terms) + 1, terms.index(terms[-1]) + 1] if terms else []
    reason = f"{follower}'s log had the terms {terms}. The conflict indexes in its refusals were {named} "
    reason += f"(expected: {expected}). The first is for a prev_log_index beyond its log, "
    check("fast-repair", named == expected, reason + "and the second for a conflict at its last entry.", refusals[:4])
    requests = trace.messages(src=leader, dest=follower, type="append_entries")
    tried = list({message["body"]["prev_log_index"] + 1: True for message in requests})[1:3]
    reason = f"{follower} named the conflict indexes {named}, but {leader} continued at {tried}."
    check("fast-repair", tried == named, reason, requests[:4])


def judge_resends(leader, follower):
    responses = trace.messages(src=follower, dest=leader, type="append_entries_response")
    acknowledgements = [message for message in responses if message["body"]["success"] and message["delivered"]]
    for request in trace.messages(src=leader, dest=follower, type="append_entries"):
        first = request["body"]["prev_log_index"] + 1
        for response in acknowledgements:
            match, at = response["body"]["match"], response["delivered"][0]["at"]
            # A response can wait a few ms for the leader's disk.
            if at + 5 < request["sent_at"] and first <= match:
                reason = f"{follower} had acknowledged index {match} by {at:,.0f} ms, but {leader} sent the entries "
                reason += f"from index {first} again at {request['sent_at']:,.0f} ms."
                check("no-resend", False, reason, [response, request])
                return
    check("no-resend", True)


@scenario("n1 returns with four entries that no other node has", checks=["same-logs", "fast-repair"], seeds=1)
async def conflict():
    raft, customer = start_bank()
    await raft.elect("n2")
    await customer.deposit("n2", 2)
    await raft.elect("n1")
    await diverge(raft, customer, lost=4, kept=7)
    terms = [entry["term"] for entry in state("n1").get("log", [])]
    await raft.elect("n3", settle=0)
    await heal(0)
    await judge_logs("same-logs", raft, within=300)
    judge_repair("n3", "n1", terms)


@scenario("n1 returns with a log that is longer than the leader's", checks=["same-logs"], seeds=1)
async def longer_log():
    raft, customer = start_bank()
    await raft.elect("n1")
    await diverge(raft, customer, lost=6, kept=1)
    await heal(0)
    await judge_logs("same-logs", raft, within=300)
    reason = f"The leader has {last_index('n2')} entries, but n1 still has {last_index('n1')}."
    check("same-logs", last_index("n1") == last_index("n2"), reason, trace.messages(dest="n1")[-1:])


@scenario("A refusal reaches the leader in the middle of a repair", checks=["fast-repair"], seeds=1)
async def overtaken_refusal():
    raft, customer = start_bank()
    await raft.elect("n1")
    await diverge(raft, customer, lost=3, kept=5)
    await raft.elect("n3", settle=0)
    raft.split()
    # The first refusals arrive at 76 ms. The repair starts again at 50 ms, steps back at 60 and 70, and ends at 81.
    delay("n1", "n3", 70)
    await sleep(10)
    delay("n1", "n3")
    await sleep(69)
    requests = trace.messages(src="n3", dest="n1", type="append_entries")
    tried = [request["body"]["prev_log_index"] for request in requests]
    reason = f"n3 got only refusals from n1, and tried the values {tried} for prev_log_index. "
    reason += "So it went forward again, although no request had succeeded."
    check("fast-repair", tried == sorted(tried, reverse=True), reason, requests[-2:])


@scenario("A request reaches n2 after newer ones", checks=["no-lost-entries", "no-resend"], seeds=1)
async def late_request():
    raft, customer = start_bank()
    await raft.elect("n1")
    delay("n1", "n2", 60)
    customer.send("n1")
    await sleep(3)
    late = trace.messages(src="n1", dest="n2")[-1:]
    delay("n1", "n2")
    await customer.deposit("n1", 3)
    before = last_index("n2")
    for _ in range(4):
        await wait_for(sent="append_entries_response", src="n2", timeout=100)
        reason = f"n2 had acknowledged {before} entries. After a late request, it had {last_index('n2')} "
        check("no-lost-entries", last_index("n2") >= before, reason + f"at {now():,.0f} ms.", [late, latest_event()])
    judge_resends("n1", "n2")


@scenario("A refusal reaches the leader after the log was repaired", checks=["same-logs", "no-resend"], seeds=1)
async def late_refusal():
    raft, customer = start_bank()
    raft.connect("n1", "n2")
    await raft.elect("n1")
    await customer.deposit("n1", 3)
    await raft.elect("n2", settle=0)
    raft.split()
    delay("n3", "n2", 100)
    await sleep(15)
    delay("n3", "n2")
    await sleep(200)
    await judge_logs("same-logs", raft, within=300)
    judge_resends("n2", "n3")


@scenario("Leaders are cut off, and messages are lost, repeated or late", checks=["same-logs"])
async def random_faults():
    raft, _ = await deposits_under_faults()
    await judge_logs("same-logs", raft)


@scenario("n1 has a conflict that is more than 100 entries long", checks=["same-logs", "fast-repair"], seeds=1)
async def long_conflict():
    follower, shared, lost = LoneFollower(), numbers(random.randint(2, 9)), numbers(large())
    first, last = len(shared) + 1, len(shared) + len(lost)
    await follower.append(shared)
    await follower.append(lost, term=2, previous=(len(shared), 1))
    reason = f"n1 got {last} entries without a conflict, but its log has {last_index('n1')}."
    if not check("same-logs", last_index("n1") == last, reason, latest_event()):
        return
    found = (await follower.append([], term=3, previous=(last, 3))).get("conflict_index")
    reason = f"n1's entries {first} to {last} have term 2. For a conflict at {last}, it named index {found} (expected: {first})."
    check("fast-repair", found == first, reason, latest_event())
    await follower.append([0], term=3, previous=(len(shared), 1))
    reason = f"n1 got a conflicting entry for index {first}. Then it had {last_index('n1')} entries "
    check("same-logs", commands("n1") == shared + [0], reason + f"(expected: the leader's {first}).", latest_event())


@scenario("Seven leaders send n1 equal commands, and each request arrives twice", checks=["same-logs"], seeds=1)
async def many_leaders():
    await changing_leaders("same-logs")


model_hunt(LogModel)
adversary_hunt(BankCluster)
