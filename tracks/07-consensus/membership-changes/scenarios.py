"""n1 to n3 are the first members, and n4 and n5 start as learners."""
from lib.cluster_hunts import adversary_hunt
from lib.consensus_clusters import ChangingCluster
from lib.election_script import Script
from lib.evidence import happened
from lib.inputs import large, numbers
from lib.log_models import MembershipModel
from lib.node_model import model_hunt
from lib.raft import kill, latest_event, restart, state
from lib.raft_logs import Customer, last_index, start_bank, wait_for_agreement
from lib.requests import describe, text
from lib.staged import check_stage
from sim import check, heal, now, random, scenario, sleep, start

CHECKS = ["latest-configuration", "needs-majority", "safe-changes"]


async def change(customer, leader, request, forbidden=None, settle=20):
    """`forbidden` says why the leader must refuse."""
    op = await customer.client.call(leader, {"type": "change_members", **request}, timeout=50)
    expected = f"error 11, because {forbidden}" if forbidden else "success, because all three rules allowed it"
    reason = f"{describe(op)} got {text(op.body)} (expected: {expected})."
    check_stage("safe-changes", op.code == 11 if forbidden else op.ok, reason, op)
    await sleep(settle)


def judge_members(name, expected):
    found = state(name).get("members")
    reason = f"At {now():,.0f} ms, {name} uses the members {found}, but its log says {expected}."
    check_stage("latest-configuration", found == expected, reason, latest_event())


def judge_uncommitted(leader, why):
    reason = f"By {now():,.0f} ms, {leader} has committed index {last_index(leader)}, but {why}."
    check_stage("needs-majority", state(leader).get("commit", 0) < last_index(leader), reason, latest_event())


async def judge_available(raft, customer):
    leader = await raft.expect_leader("available")
    if leader is not None:
        op = await customer.client.call(leader, {"type": "execute", "command": 1000})
        check("available", op.ok, f"A majority of the members was connected, but {describe(op)} got {text(op.body)}.", op)


@scenario("n4 and n5 become members, and n1 and n2 crash", checks=["available", "safe-changes"], seeds=1)
async def grow():
    raft, customer = start_bank(5)
    await raft.elect("n1")
    await change(customer, "n1", {"add": "n4"})
    await change(customer, "n1", {"add": "n5"}, settle=60)
    kill("n1", "n2")
    await raft.campaign("n4")
    await judge_available(raft, customer)


@scenario("A change reaches too few nodes, and the next leader removes it", checks=CHECKS, seeds=1)
async def unfinished_change():
    raft, customer = start_bank(5)
    await raft.elect("n1", settle=70)
    raft.connect("n1", "n4", "n5")
    await change(customer, "n1", {"add": "n4"})
    judge_members("n1", ["n1", "n2", "n3", "n4"])
    judge_members("n4", ["n1", "n2", "n3", "n4"])
    judge_uncommitted("n1", "only 2 of the 4 members store it, and the learner n5")
    await change(customer, "n1", {"add": "n5"}, "the change that adds n4 wasn't committed", settle=0)
    await customer.deposit("n1")
    judge_members("n1", ["n1", "n2", "n3", "n4"])
    await change(customer, "n1", {"remove": "n3"}, "the change that adds n4 wasn't committed", settle=0)
    raft.connect("n2", "n3")
    await raft.elect("n2", settle=0)
    await change(customer, "n2", {"remove": "n1"}, "n2 hadn't committed an entry of its term", settle=0)
    await change(customer, "n2", {"add": "n5"}, "n2 hadn't committed an entry of its term")
    raft.split()
    await sleep(80)
    judge_members("n1", ["n1", "n2", "n3"])
    raft.connect("n2")
    await customer.deposit("n2")
    await change(customer, "n2", {"add": "n5"})
    check.raft("needs-majority")


@scenario("The leader removes itself", checks=[*CHECKS, "available"], seeds=1)
async def leader_leaves():
    raft, customer = start_bank(5)
    await raft.elect("n1")
    await change(customer, "n1", {"add": "n4"})
    raft.connect("n1", "n2")
    await change(customer, "n1", {"remove": "n1"})
    judge_members("n2", ["n2", "n3", "n4"])
    judge_uncommitted("n1", "of the members n2, n3 and n4, only n2 stores it")
    await heal(70)
    kill("n1", "n2", "n3", "n4")
    restart("n3", "n4")
    await sleep(5)
    judge_members("n3", ["n2", "n3", "n4"])
    await judge_available(raft, customer)


@scenario("Two learners are 10 and 11 entries behind", checks=["safe-changes"], seeds=1)
async def slow_learners():
    raft, customer = start_bank(5)
    await raft.elect("n1")
    kill("n5")
    await customer.deposit("n1")
    kill("n4")
    await customer.deposit("n1", 9)
    raft.connect("n1")
    await customer.deposit("n1")
    await change(customer, "n1", {"add": "n5"}, "n5 lacked 11 entries", settle=0)
    await change(customer, "n1", {"add": "n4"}, settle=0)
    raft.split()
    await sleep(80)
    await change(customer, "n1", {"remove": "n4"})


@scenario("Members change while leaders are cut off and messages are lost", checks=["needs-majority", "available"])
async def random_faults():
    raft, customer = start_bank(5)
    await raft.elect("n1")
    faults = start(raft.random_faults(2))
    for _ in range(15):
        leader = raft.leader() or "n1"
        members, name = state(leader).get("members", []), random.choice(raft.nodes)
        if name not in members or len(members) > 3:
            request = {"type": "change_members", "remove" if name in members else "add": name}
            start(customer.client.call(leader, request))
        customer.send(leader)
        await sleep(80)
    await faults
    await heal(50)
    await wait_for_agreement(raft)
    await judge_available(raft, customer)
    check.raft("needs-majority")
    happened(operations=15, faults=3)


@scenario("Changes replace each other, and more than 100 deposits follow them", checks=["latest-configuration", "safe-changes"], seeds=1)
async def old_change():
    script, customer, four = Script(5), Customer(), ["n1", "n2", "n3", "n4"]
    deposits = numbers(large(105))
    for term, members in enumerate([["n1", "n2", "n4"], ["n1", "n3", "n4"], None, ["n1", "n2", "n3"], None], 2):
        batch = [{"members": members} if members else 0] + (deposits if term == 6 else [])
        entries = [{"term": 1, "command": {"members": four}}] + [{"term": term, "command": command} for command in batch]
        request = {"term": term, "leader": "n2", "prev_log_index": 0, "prev_log_term": 0, "leader_commit": 1}
        await script.tell("n2", "append_entries", **request, entries=entries)
        judge_members("n1", members or four)
    await script.elect()
    for kind in ["add", "remove", "add"]:
        for peer in script.peers:
            await script.tell(peer, "append_entries_response", term=7, success=True, match=last_index("n1"))
        await change(customer, "n1", {kind: "n5"})
    await customer.deposit("n1", 25)
    await change(customer, "n1", {"remove": "n2"}, "the change that adds n5 wasn't committed")
    await script.tell("n2", "append_entries_response", term=7, success=True, match=last_index("n1"))
    await script.tell("n3", "append_entries_response", term=7, success=True, match=last_index("n1"))
    await script.elect()
    await change(customer, "n1", {"remove": "n2"}, "n1 hadn't committed an entry of its second term as the leader")
    happened(operations=25)


model_hunt(MembershipModel)
adversary_hunt(ChangingCluster)
