"""New leaders inherit slots that are chosen, open or empty."""
from lib.cluster_hunts import adversary_hunt
from lib.consensus_clusters import MultiPaxosCluster
from lib.evidence import happened
from lib.inputs import large, numbers
from lib.multi_paxos import MultiPaxos
from lib.node_model import model_hunt
from lib.paxos_models import MultiPaxosModel
from lib.raft import ELECTION_MS, delay, latest_event, state
from lib.requests import describe, text
from sim import check, client, heal, scenario, sleep, start, trace

LOG_CHECKS = ["one-value-per-slot", "in-order", "no-gaps"]


async def judge_log(paxos, within=300):
    await heal(0)
    await paxos.settle(within)
    paxos.judge_applied(*LOG_CHECKS)


async def judge_takeover(paxos, leader, expected):
    """The node has just won. `expected` maps slots to commands, and its last slot is that of the next command."""
    await paxos.execute(leader, timeout=50)
    ballot = state(leader).get("ballot")
    sent = [m for m in trace.messages(src=leader, dest=leader, type="accept") if m["body"]["ballot"] == ballot]
    for slot in sorted({*expected, *[message["body"]["slot"] for message in sent]}, key=str):
        requests = [message for message in sent if message["body"]["slot"] == slot]
        found = " and ".join(sorted({f"command {message['body']['command']}" for message in requests})) or "nothing"
        right = f"command {expected[slot]}" if slot in expected else "nothing"
        reason = f"With ballot {ballot}, {leader} proposed {found} for slot {slot} (expected: {right})."
        check("takes-over", found == right, reason, requests[:2] or latest_event())


@scenario("n3 misses two commands, and becomes leader", checks=LOG_CHECKS, seeds=1)
async def empty_leader():
    paxos = MultiPaxos(3)
    paxos.connect("n1", "n2")
    await paxos.elect("n1")
    await paxos.execute("n1", timeout=50)
    await paxos.execute("n1", timeout=50)
    paxos.connect("n2", "n3")
    await paxos.elect("n3")
    await paxos.execute("n3", timeout=50)
    await judge_log(paxos)
    happened(operations=3)


@scenario("The promises report different commands, and gaps", checks=["takes-over", *LOG_CHECKS], seeds=1)
async def open_slots():
    paxos, earlier = MultiPaxos(5), client("earlier-leaders")
    # The acceptor, ballot, slot and command. No ballot has reached a majority.
    proposals = [
        ("n1", [1, "n4"], 2, 20), ("n2", [1, "n4"], 2, 20), ("n1", [1, "n4"], 4, 40), ("n2", [1, "n4"], 7, 70),
        ("n3", [1, "n4"], 5, 50), ("n3", [1, "n5"], 2, 15), ("n2", [2, "n4"], 5, 45), ("n3", [2, "n5"], 4, None),
    ]
    for name, ballot, slot, command in proposals:
        await earlier.call(name, {"type": "accept", "ballot": ballot, "slot": slot, "command": command})
    paxos.connect("n1", "n2", "n3")
    await paxos.elect("n1")
    await judge_takeover(paxos, "n1", {1: None, 2: 15, 3: None, 4: None, 5: 45, 6: None, 7: 70, 8: 0})
    await judge_log(paxos)
    happened(operations=9)


@scenario("Leaders change when nothing is open, and two nodes lead twice", checks=["takes-over", *LOG_CHECKS], seeds=1)
async def second_time():
    paxos = MultiPaxos(3)
    await paxos.elect("n1")
    await judge_takeover(paxos, "n1", {1: 0})
    paxos.connect("n2", "n3")
    await sleep(10)
    await paxos.elect("n2")
    await paxos.execute("n2", timeout=50)
    paxos.connect("n1", "n2", "n3")
    await paxos.settle(200)
    await paxos.elect("n3")
    await judge_takeover(paxos, "n3", {3: 2})
    await sleep(10)
    # n3 gives out three slots that no acceptor hears of, not even its own. n1 uses only the first of them.
    delay("n3", "n3", 1000)
    paxos.connect("n1", "n2")
    for _ in range(3):
        await paxos.execute("n3", timeout=1)
    await paxos.elect("n1")
    await judge_takeover(paxos, "n1", {4: 6})
    paxos.connect("n1", "n2", "n3")
    await paxos.settle(200)
    await paxos.elect("n3")
    await judge_takeover(paxos, "n3", {5: 7})
    await judge_log(paxos)
    happened(operations=8)


@scenario("Slots 2 and 3 are chosen before slot 1", checks=LOG_CHECKS, seeds=1)
async def overtaken():
    paxos = MultiPaxos(3)
    await paxos.elect("n1")
    for ms in [25, 5, 5]:
        delay("n1", "n2", ms)
        delay("n1", "n3", ms)
        start(paxos.execute("n1"))
        await sleep(1)
    await sleep(35)
    ran = state("n1").get("applied")
    reason = f"Slot 1 was chosen last. n1 has then run the commands {ran} (expected: [0, 1, 2])."
    check("in-order", ran == [0, 1, 2], reason, latest_event())
    await judge_log(paxos)
    happened(operations=3)


@scenario("Leaders are cut off with open slots, and messages are lost", checks=LOG_CHECKS)
async def random_faults():
    paxos = MultiPaxos(3)
    await paxos.random_faults()
    for _ in range(ELECTION_MS // 200):
        await sleep(100)
        op = await paxos.execute(paxos.leader(), timeout=100)
        if op.ok:
            break
    check("no-gaps", op.ok, f"All faults had ended, but {describe(op)} got {text(op.body)}, like all tries before.", op)
    await judge_log(paxos, ELECTION_MS)


@scenario("A single node learns more than 100 slots, and inherits as many gaps", checks=["no-gaps", "takes-over"], seeds=1)
async def many_slots():
    paxos, earlier, commands = MultiPaxos(1), client("earlier-leaders"), numbers(large())
    earlier.send("n1", {"type": "chosen", "slots": list(enumerate(commands, 1))})
    last = 2 * len(commands)
    await earlier.call("n1", {"type": "accept", "ballot": [1, "n2"], "slot": last, "command": -1})
    happened(operations=1)
    ran = state("n1").get("applied", [])
    reason = f"n1 learned that the slots 1 to {len(commands)} are chosen, and ran {len(ran)} commands (expected: all, in order)."
    if check("no-gaps", ran == commands, reason, latest_event()):
        await paxos.elect("n1", wait=30)
        node = state("n1")
        reason = f"n1 became the leader, and a promise reported slot {last}. It then applied the slots up to "
        reason += f"{node.get('last_applied')} (expected: no-ops, and the reported command in slot {last})."
        check("takes-over", node.get("applied") == commands + [-1], reason, latest_event())


model_hunt(MultiPaxosModel)
adversary_hunt(MultiPaxosCluster)
