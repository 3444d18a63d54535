"""The scenario decides what the Byzantine nodes send, and to whom."""
from lib.byzantine import Adversary
from lib.byzantine_models import BrachaModel
from lib.evidence import happened
from lib.inputs import large
from lib.node_model import model_hunt
from lib.raft import latest_event, state
from lib.staged import check_stage
from sim import activity, check, client, cluster, heal, net, now, random, scenario, sleep, trace, uniform

HONEST, ANA, BEN = ["n1", "n2", "n3"], "pay Ana", "pay Ben"


def message(kind, text, origin="n4", number=1):
    return {"type": kind, "origin": origin, "number": number, "text": text}


def texts(name, origin, number):
    return [row[-1] for row in state(name).get("delivered", []) if row[:2] == [origin, number]]


def judge(number=1):
    """Compares what the honest nodes have delivered for a broadcast of n4."""
    found = {name: texts(name, "n4", number) for name in HONEST}
    reason = f"By {now():,.0f} ms, the honest nodes have delivered {found} for broadcast {number} of n4 "
    same = len({str(text) for own in found.values() for text in own}) <= 1
    check("agreement", same, reason + "(expected: at most one text).", latest_event())
    complete = all(found.values()) or not any(found.values())
    check("all-or-none", complete, reason + "(expected: all deliver, or none).", latest_event())
    activity(trace.stats()["sent"] > 3, "n4 sent too few messages.")


@scenario("n4 sends different texts to different nodes", checks=["agreement", "all-or-none"], seeds=1)
async def two_texts():
    adversary = Adversary(4, HONEST)
    for kind in ["initial", "echo", "echo", "ready", "ready"]:
        adversary.say("n4", message(kind, BEN), ["n3"])
        adversary.say("n4", message(kind, ANA), ["n1", "n2"])
    await sleep(50)
    judge()


@scenario("n4 sends nothing to n3, and helps only n1 to deliver", checks=["agreement", "all-or-none"], seeds=1)
async def left_out():
    adversary = Adversary(4, HONEST)
    for kind, receivers in [("initial", ["n1", "n2"]), ("echo", ["n1", "n2"]), ("ready", ["n1"])]:
        adversary.say("n4", message(kind, ANA), receivers)
    await sleep(50)
    judge()


# The senders, their message, its origin and number, and what n1 must do then. n1's own messages count too.
STEPS = [
    ("n2", "initial", ANA, "n2", 1, ["echo"]),
    ("n2", "initial", BEN, "n2", 1, []),
    ("n2 n3 n4 n5", "echo", ANA, "n2", 1, []),
    ("n5", "echo", ANA, "n2", 1, []),
    ("n8", "echo", BEN, "n2", 1, []),
    ("n6", "echo", ANA, "n2", 2, []),
    ("n6", "echo", ANA, "n3", 1, []),
    ("n6", "echo", ANA, "n2", 1, ["ready"]),
    ("n6 n7", "echo", ANA, "n2", 1, []),
    ("n2 n3 n4 n4", "ready", ANA, "n2", 1, []),
    ("n6 n7 n8", "ready", BEN, "n2", 1, []),
    ("n5", "ready", ANA, "n2", 1, ["deliver"]),
    ("n5 n6", "ready", ANA, "n2", 1, []),
    ("n2 n3 n3", "ready", ANA, "n2", 2, []),
    ("n8", "ready", BEN, "n2", 2, []),
    ("n4", "ready", ANA, "n3", 1, []),
    ("n4", "ready", ANA, "n2", 2, ["ready"]),
    ("n2 n3 n4 n5 n7", "echo", ANA, "n2", 2, []),
    ("n5", "ready", ANA, "n2", 2, ["deliver"]),
    ("n3", "initial", BEN, "n3", 1, ["echo"]),
    ("n3 n5", "ready", ANA, "n3", 1, ["ready"]),
    ("n2 n3 n5", "ready", BEN, "n4", 1, ["ready"]),
    ("n4", "initial", BEN, "n4", 1, ["echo"]),
]


@scenario("n1 hears from seven other nodes, one message after another", checks=["thresholds"], seeds=1)
async def eight_nodes():
    adversary, sent, delivered, taken = Adversary(8, ["n1"]), 0, 0, {}
    for senders, kind, text, origin, number, actions in STEPS:
        for sender in senders.split():
            adversary.say(sender, message(kind, text, origin, number))
        await sleep(12)
        bodies = [found["body"] for found in trace.messages(src="n1", dest="n2")][sent:]
        rows = state("n1").get("delivered", [])[delivered:]
        sent, delivered = sent + len(bodies), delivered + len(rows)
        done = [[body.get(field) for field in ["type", "origin", "number", "text"]] for body in bodies]
        done += [["deliver", *row] for row in rows]
        expected = [[action, origin, number, text] for action in actions]
        reason = f"n1 got {kind} '{text}' for the key {(origin, number)} from {', '.join(senders.split())}. "
        reason += f"By {now():,.0f} ms it did {done or 'nothing'} (expected with N = 8 and F = 2: {expected or 'nothing'})."
        earlier = taken.setdefault((origin, number), [])
        if repeated := [action for action, *_ in done if action in earlier]:
            reason += f" It had already done {repeated[0]} for this key, and each step happens once per key."
        check_stage("thresholds", done == expected, reason, latest_event())
        earlier.extend(actions)
    activity(trace.stats()["sent"] > len(STEPS), "The other nodes sent too few messages.")


@scenario("All nodes broadcast, and n4 sends random messages", checks=["agreement", "all-or-none", "honest-delivered"])
async def random_lies():
    adversary, caller, ops = Adversary(4, HONEST, uniform(1, 20)), client(), []
    net.duplicate(1, 5)
    for number, name in enumerate(["n1", "n2", "n1"], 1):
        ops.append(await caller.call(name, {"type": "broadcast", "text": ANA}, timeout=10))
        for receiver in HONEST:
            for kind in ["initial", "echo", "ready"]:
                adversary.say("n4", message(kind, random.choice([ANA, BEN]), "n4", number), [receiver])
        adversary.say("n4", message("ready", BEN, name))
    # The longest chain is initial, echo, and one ready from each of the three honest nodes: 5 times 20 ms.
    await heal(150)
    for number, op in enumerate(ops, 1):
        judge(number)
        for name in HONEST:
            found = texts(name, op.node, (op.body or {}).get("number"))
            reason = f"{op.node} broadcast '{ANA}' at {op.sent_at:,.0f} ms, and {name} has delivered {found} for that key "
            check("honest-delivered", found == [ANA], reason + "(expected: this text, once).", [op, latest_event()])
    happened(operations=3)


@scenario("A single node gets more than 100 broadcasts, and then the first one again", checks=["thresholds"], seeds=1)
async def many_keys():
    cluster(nodes=1)
    origin, count = client("origin"), large(105)
    for number in range(1, count + 1):
        origin.send("n1", message("initial", ANA, origin.name, number))
        await sleep(3)
    origin.send("n1", message("ready", BEN, origin.name, count + 1))
    await sleep(3)
    for kind in ["initial", "echo", "ready"]:
        origin.send("n1", message(kind, ANA, origin.name))
    await sleep(10)
    found = [len(trace.messages(src="n1", type=kind)) for kind in ["echo", "ready"]] + [len(state("n1").get("delivered", []))]
    reason = f"With N = 1 and F = 0, n1 got {count} broadcasts, a ready for another, and late messages for the first. "
    expected = [count, count + 1, count + 1]
    reason += f"Its numbers of echoes, ready messages and deliveries were {found} (expected: {expected})."
    check("thresholds", found == expected, reason, latest_event())
    activity(trace.stats()["sent"] > count, "The origin sent too few messages.")


@scenario("Broadcasts stay open for 15 minutes, while n4 floods n1", checks=["thresholds"], seeds=1)
async def slow_broadcasts():
    adversary, long = Adversary(4, ["n1"]), ANA * 200
    cases = [(2**32 + 1, "", " "), (1, ANA, ANA.upper()), (2, long + "1", long + "2")]
    for number, text, similar in cases:
        for lie in [similar, *"abcdefghijk"]:
            for kind in ["echo", "ready"]:
                adversary.say("n4", message(kind, lie, "n2", number))
        for sender, kind in [("n2", "initial"), ("n2", "echo"), ("n2", "ready")]:
            adversary.say(sender, message(kind, text, "n2", number))
        await sleep(20)
    for number in range(3, large()):
        adversary.say("n4", message("ready", BEN, "n2", number))
    await sleep(900_000)
    sent = trace.messages(src="n1", type="ready")
    check_stage("thresholds", not sent, "n1 sent ready, but no text had 3 echoes or 2 ready messages (expected: it waits).", sent[:1])
    for number, text, _ in cases * 2:
        adversary.say("n3", message("ready", text, "n2", number))
        await sleep(100_000)
        found = texts("n1", "n2", number)
        reason = f"n2 and, 15 minutes later, n3 sent ready for a text of {len(text)} characters with the key {('n2', number)}. "
        reason += f"n1 delivered texts of the lengths {[len(str(it)) for it in found]} (expected: that text, once)."
        check_stage("thresholds", found == [text], reason, latest_event())
    activity(trace.stats()["sent"] > 100, "n4 sent too few messages.")


model_hunt(BrachaModel)
