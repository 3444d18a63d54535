"""Proposers compete for one seat. In some scenarios a client plays a proposer, to choose the exact ballots."""
from lib.cluster_hunts import adversary_hunt
from lib.consensus_clusters import PaxosCluster
from lib.evidence import happened
from lib.faults import cut_for
from lib.node_model import model_hunt
from lib.paxos_models import PaxosModel
from lib.requests import describe, text
from lib.staged import check_stage
from sim import (
    check, client, cluster, constant, exponential, fault, heal, net, random, scenario, sleep, start, trace, wait_for,
)


async def propose(name, value, timeout=1000):
    return await client().call(name, {"type": "propose", "value": value}, timeout=timeout)


def judge(ops):
    proposed, done = [op.request["value"] for op in ops], [op for op in ops if op.ok]
    for op in ops:
        check("decides", op.ok, f"{describe(op)} got {text(op.body)}, although a majority was reachable.", op)
    for op in done:
        value, first = op.body["value"], done[0].body["value"]
        reason = f"{describe(op)} returned {value}"
        check("one-value", value in proposed, f"{reason}, which no client has proposed.", op)
        check("one-value", value == first, f"{reason}, but {describe(done[0])} returned {first}.", [done[0], op])


async def one_after_another(value):
    cluster(nodes=3, latency=constant(5))
    cut = net.isolate("n3")
    first = await propose("n1", value)
    net.heal(cut)
    net.isolate("n1")
    second = await propose("n3", "Ben")
    await heal(0)
    judge([first, second, await propose("n2", "Eve")])
    happened(operations=3)


@scenario("Two majorities share only n2", checks=["one-value", "decides"], seeds=1)
async def two_majorities():
    await one_after_another("Ana")


@scenario("The chosen value is 0, which Python treats as false", checks=["one-value", "decides"], seeds=1)
async def chosen_zero():
    await one_after_another(0)


# The request's type, ballot and value. Ballots 2 and 10 show whether rounds are compared as numbers.
REQUESTS = [
    ("prepare", [2, "n2"], None), ("prepare", [2, "n2"], None), ("prepare", [1, "n3"], None),
    ("accept", [1, "n3"], "Ana"), ("prepare", [2, "n1"], None), ("accept", [2, "n1"], "Ana"),
    ("accept", [2, "n2"], "Ben"), ("accept", [2, "n2"], "Ben"), ("prepare", [2, "n3"], None),
    ("accept", [2, "n2"], "Ben"), ("accept", [10, "n1"], "Eve"), ("accept", [2, "n3"], "Ben"),
    ("prepare", [9, "n3"], None), ("accept", [11, "n1"], "Eve"), ("prepare", [12, "n2"], None),
]


@scenario("Requests reach an acceptor late or twice, and it restarts", checks=["promises-kept"], seeds=1)
async def acceptor():
    cluster(nodes=3)
    proposer, promised, accepted = client("proposer"), [0, ""], None
    for number, (kind, ballot, value) in enumerate(REQUESTS):
        if number == 11:
            fault.kill("n1")
            await heal(5)
        op = await proposer.call("n1", {"type": kind, "ballot": ballot, **({"value": value} if value else {})})
        expected = "nack" if ballot < promised else "promise" if kind == "prepare" else "accepted"
        body = op.body or {"type": "no response"}
        reason = f"{describe(op)} got {body['type']} (expected: {expected}). "
        reason += f"The highest ballot that n1 had granted was {promised}."
        check_stage("promises-kept", body["type"] == expected, reason, op)
        promised = max(promised, ballot)
        accepted = {"ballot": ballot, "value": value} if expected == "accepted" else accepted
        for field, right in [("promised", promised), ("accepted", accepted)]:
            reason = f"After {describe(op)}, `{field}` was {body.get(field)} (expected: {right})."
            check_stage("promises-kept", body.get(field) == right, reason, op)
    happened(operations=len(REQUESTS))


@scenario("The promises report different values", checks=["highest-ballot"], seeds=1)
async def different_values():
    nodes, earlier = cluster(nodes=15, latency=constant(5)), client("proposer")
    # The promises arrive in this order. The right value isn't the first, last, greatest or most frequent one.
    reports = [(1, "n9", "Zoe")] * 3 + [(10, "n6", "Ana"), (10, "n7", "Ben"), (10, "n5", "Eve"), (9, "n9", "Zoe")]
    for place, (number, owner, value) in enumerate(reports, 1):
        net.link(nodes[place], "n1", constant(5 + place))
        await earlier.call(nodes[place], {"type": "accept", "ballot": [number, owner], "value": value})
    net.partition(nodes[:8], nodes[8:])
    op = await propose("n1", "Max")
    sent = trace.messages(src="n1", type="accept")
    values = sorted({str(message["body"].get("value")) for message in sent})
    reason = "The promises reported Zoe in rounds 1 and 9, Eve with [10, 'n5'], Ana with [10, 'n6'] and Ben with [10, 'n7']. "
    reason += f"Between equal rounds, the name decides. n1 sent accept requests for {values}, "
    reason += f"and its client got {text(op.body)} (expected: Ben in both)."
    check("highest-ballot", values == ["Ben"] and op.ok and op.body["value"] == "Ben", reason, [op, *sent[:1]])
    await heal(0)
    happened(operations=8)


@scenario("n1 is cut off in the first phase, and again in the second", checks=["needs-majority", "decides", "one-value"])
async def lost_majority():
    cluster(nodes=3, latency=constant(5))
    cut = net.isolate("n1")
    first = start(propose("n1", "Ana", timeout=3000))
    await sleep(350)
    sent = trace.messages(src="n1", type="accept")
    check_stage("needs-majority", not sent, "n1 sent an accept request with only 1 of 3 promises.", sent[:1])
    net.heal(cut)
    await wait_for(sent="accept", src="n1", timeout=500)
    net.isolate("n1")
    await sleep(150)
    sent = trace.messages(src="n1", type="propose_ok")
    check_stage("needs-majority", not sent, "n1 reported a value that only 1 of 3 acceptors had accepted.", sent[:1])
    second = await propose("n2", "Ben")
    await heal(0)
    judge([await first, second])
    happened(cuts=2)


@scenario("Three proposers compete, messages are lost, and acceptors restart", checks=["one-value", "decides"])
async def random_faults():
    nodes = cluster(nodes=5, latency=exponential(10))
    net.loss(1, 4)
    net.duplicate(1, 5)
    net.reorder(1, 5, 200)
    # An attempt takes at most 400 ms, so 10 s allow for more than 20 attempts after the faults.
    calls = [start(propose(name, value, 10000)) for name, value in zip(nodes, ["Ana", "Ben", "Eve"])]
    for _ in range(4):
        name = random.choice(nodes[3:])
        await wait_for(disk="write", node=name, timeout=200)
        fault.kill(name)
        await sleep(random.randint(1, 50))
        fault.restart(name)
    await heal(0)
    judge([await call for call in calls])
    happened(operations=3, kills=4)


@scenario("Two clients wait at n1 through a long outage of each phase", checks=["one-value", "decides"], seeds=1)
async def long_outage():
    cluster(nodes=3, latency=constant(5))
    for name in ["n1", "n2"]:
        await client().call(name, {"type": "prepare", "ballot": [2**32 - 3, "n3"]})
    calls = [start(propose("n1", value, 20_000)) for value in ["Ana", "Ben"]]
    await cut_for(6000, net.drop("prepare"))
    net.drop("accept", src="n1")
    await sleep(2000)
    net.isolate("n1")
    chosen = await propose("n2", random.choice(["", [], False]), 2000)
    await heal(0)
    judge([chosen] + [await call for call in calls])
    happened(operations=3)


model_hunt(PaxosModel)
adversary_hunt(PaxosCluster)
