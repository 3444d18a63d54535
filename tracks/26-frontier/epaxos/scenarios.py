"""Five nodes propose commands at the same time. In some scenarios, n1 is alone with four scripted peers."""
from lib.evidence import happened
from lib.inputs import large, numbers
from lib.requests import describe, text
from lib.staged import check_stage
from sim import check, client, cluster, constant, exponential, gather, heal, net, now, random, scenario, sleep, start, trace, view

SAME, LINEAR, ATTRIBUTES, PATH, EXECUTION = "same-order", "linearizable", "right-attributes", "right-path", "right-execution"
PEERS = ["n2", "n3", "n4", "n5"]


def append(key, value="x"):
    return {"type": "append", "key": key, "value": value}


def get(key):
    return {"type": "get", "key": key}


def expect_same(nodes, ops, situation):
    stores = [(view(name) or {}).get("store", {}) for name in nodes]
    for name, store in zip(nodes, stores):
        check(SAME, store == stores[0], f"{situation}. At {now():,.0f} ms, n1 has {stores[0]}, but {name} has {store} (expected: equal stores).", ops)
    for op in ops:
        check(LINEAR, op.ok, f"{situation}. {describe(op)} got {text(op.body)} (expected: a success).", witness=op)


def scripted():
    """Returns a client, and a function that makes a peer send a message to n1."""
    cluster(nodes=5, latency=constant(2), programs={name: "lib/byzantine_node.py" for name in PEERS})
    caller = client("script")

    async def say(peer, type, id, seq, deps, command=None):
        body = {"type": type, "id": id, "seq": seq, "deps": deps.split(), "command": command or append("k")}
        caller.send(peer, {"type": "say", "to": ["n1"], "body": body})
        await sleep(10)

    return caller, say


def last_message(id):
    """The type and the attributes of n1's last message to n2 about this command."""
    bodies = [m["body"] for m in trace.messages(src="n1", dest="n2") if m["body"].get("id") == id]
    return [bodies[-1].get(field) for field in ["type", "seq", "deps"]] if bodies else "nothing"


@scenario("Two clients append to one key at different nodes", checks=[SAME, LINEAR], seeds=1)
async def concurrent():
    nodes = cluster(nodes=5, latency=constant(20))
    for name in nodes[1:4]:
        net.link("n5", name, constant(25))
    ops = await gather(client().call("n1", append("k", "a")), client().call("n5", append("k", "b")))
    await sleep(100)
    expect_same([nodes[0], *reversed(nodes[1:])], ops, "Clients appended a at n1 and b at n5 at the same time")
    net.link("n1", "n5", constant(200))
    write = await client().call("n1", append("other", "c"))
    read = await client().call("n5", get("other"))
    found = repr(read.body.get("value")) if read.ok else text(read.body)
    reason = f"The append of c at n1 got {text(write.body)}, and n1's messages to n5 were slow. {describe(read)} got {found} (expected: 'c')."
    check(LINEAR, found == "'c'", reason, witness=[write, read])
    happened(operations=4)


@scenario("n1 is asked to pre-accept one command after another", checks=[ATTRIBUTES], seeds=1)
async def pre_accepts():
    _, say = scripted()
    await say("n3", "commit", "Z", 7, "", append("old"))
    for id, command, seq, deps, expected_seq, expected_deps, situation in [
        ("A", get("k"), 1, "", 1, "", "n1 knew only a command on another key"),
        ("B", get("k"), 4, "", 4, "", "n1 knew only another get of that key"),
        ("C", append("k"), 1, "", 5, "A B", "n1 knew the gets A with seq 1 and B with seq 4"),
        ("D", get("k"), 9, "X", 9, "C X", "n1 knew two gets, and the append C with seq 5"),
        ("E", get("k"), 2, "", 6, "C", "n1 knew three gets, and the append C with seq 5"),
        ("F", append("k"), 1, "", 10, "A B C D E", "n1 knew A to E on that key, and D had the highest seq, 9"),
        ("G", append("old"), 1, "", 8, "Z", "n1 had already got the commit of the append Z with seq 7 on that key"),
    ]:
        await say("n2", "pre_accept", id, seq, deps, command)
        expected = ["pre_accept_ok", expected_seq, expected_deps.split()]
        reason = f"{situation}. n2 proposed {text(command)} with seq {seq} and deps {deps.split()}. By {now():,.0f} ms, n1 sent "
        check_stage(ATTRIBUTES, last_message(id) == expected, f"{reason}{last_message(id)} (expected: {expected}).", trace.messages()[-1])
    happened(messages=1)


@scenario("n1 proposes commands, and the responses agree or differ", checks=[PATH], seeds=1)
async def paths():
    caller, say = scripted()
    for number, (responses, expected, situation) in enumerate([
        ([(1, "")] * 3, ["commit", 1, []], "Three responses were equal"),
        ([(2, "A")] * 3, ["commit", 2, ["A"]], "Three responses were equal, and all added a dependency"),
        ([(2, "A"), (2, "A"), (2, "B")], ["accept", 2, ["A", "B"]], "The third response had other deps"),
        ([(2, "A"), (5, "A"), (2, "A")], ["accept", 5, ["A"]], "The second response had another seq"),
        ([(4, "A"), (3, "B C"), (2, "D")], ["accept", 4, ["A", "B", "C", "D"]], "All three responses differed"),
        ([(1, "")] * 2, ["accept", 1, []], "Only two nodes responded"),
    ], 1):
        id = f"n1.{number}"
        start(caller.call("n1", append(f"k{number}")))
        await sleep(10)
        for peer, (seq, deps) in zip(PEERS, responses):
            await say(peer, "pre_accept_ok", id, seq, deps)
        await sleep(220)
        reason = f"{situation}: {responses}. By {now():,.0f} ms, n1 sent {last_message(id)} (expected: {expected}). "
        check(PATH, last_message(id) == expected, reason + "The fast path sends commit, and the slow path sends accept.", trace.messages()[-1])
    happened(operations=6)


@scenario("n1 learns of commands in awkward orders", checks=[EXECUTION], seeds=1)
async def graphs():
    _, say = scripted()
    done = 0
    for kind, id, seq, deps, expected, situation in [
        ("commit", "C", 1, "A", "", "A is unknown"),
        ("commit", "A", 3, "B", "", "B is unknown, and C needs it through A"),
        ("pre_accept", "B", 2, "", "", "B is only pre-accepted"),
        ("commit", "V", 1, "", "V", "A and C need B, which is only pre-accepted"),
        ("accept", "B", 2, "A", "", "B is only accepted"),
        ("commit", "W", 1, "", "W", "A and C need B, which is only accepted"),
        ("commit", "B", 2, "A", "B A C", "A (seq 3) and B form a cycle, and C (seq 1) depends on it"),
        ("commit", "D", 4, "A C", "D", "its dependencies have been executed"),
        ("commit", "G", 5, "E", "", "E is unknown"),
        ("commit", "X", 9, "", "X", "X doesn't depend on the waiting G"),
        ("commit", "F", 5, "G", "", "E is unknown"),
        ("commit", "E", 5, "F D", "E F G", "E, F and G form a cycle with equal seq"),
        ("commit", "P", 1, "Q", "", "Q is unknown"),
        ("commit", "Q", 2, "P R", "", "R is unknown"),
        ("commit", "R", 8, "S", "", "S is unknown"),
        ("commit", "S", 7, "R", "S R P Q", "the cycle of P (seq 1) and Q (seq 2) depends on the cycle of R (seq 8) and S"),
    ]:
        await say("n2", kind, id, seq, deps)
        executed = (view("n1") or {}).get("executed", [])
        reason = f"n1 got {kind} for {id} with seq {seq} and deps {deps.split()}. By {now():,.0f} ms it executed {executed[done:]} "
        reason += f"(expected: {expected.split()}, because {situation})."
        check_stage(EXECUTION, executed[done:] == expected.split(), reason, trace.messages()[-1])
        done = len(executed)
    happened(messages=1)


@scenario("Clients use two keys, while messages overtake each other and n5 is cut off", checks=[SAME, LINEAR])
async def random_load():
    nodes, ops = cluster(nodes=5, latency=exponential(15)), []

    async def load(name, letters):
        caller = client()
        for letter in letters:
            key = random.choice(["j", "k"])
            ops.append(await caller.call(name, random.choice([append(key, letter), append(key, letter), get(key)]), timeout=2000))

    await gather(load("n1", "ab"), load("n3", "cd"), load("n5", "ef"))
    await sleep(400)
    net.isolate("n5")
    await gather(load("n1", "gh"), load("n2", "ij"))
    await heal(400)
    expect_same(nodes[:4], ops, "Clients used two keys at several nodes")
    check.linearizable(LINEAR, model="kv", absent="")
    happened(operations=10)


async def commit_components(caller, sizes):
    """Commits cycles of these sizes, each of which depends on the one before. Returns the seq of each ID."""
    ids, deps, expected = [f"C{number}" for number in numbers(sum(sizes), 100, 999)], {}, []
    seqs = {id: random.randint(1, 30) for id in ids}
    for size in sizes:
        cycle = ids[len(expected):][:size]
        for index, id in enumerate(cycle):
            deps[id] = [cycle[index - 1], *(random.choices(expected + cycle, k=2) if size < 10 else [])]
        deps[cycle[0]] += expected[-1:]
        expected += sorted(cycle, key=lambda id: (seqs[id], id))
    for id in random.sample(ids[1:], len(ids) - 1) + ids[:1]:
        caller.send("n1", {"type": "commit", "id": id, "seq": seqs[id], "deps": sorted(set(deps[id]) - {id}), "command": append("k")})
        await sleep(1)
    executed = (view("n1") or {}).get("executed", [])
    right = next((index for index, id in enumerate(expected) if executed[index:index + 1] != [id]), len(ids))
    reason = f"Components of {sizes} commands each depended on the one before. By {now():,.0f} ms, n1 executed {right} commands "
    reason += f"in the right order, and then {executed[right:][:5]} (expected: {expected[right:][:5]})."
    check(EXECUTION, executed == expected, reason, trace.messages()[-1])
    return seqs


@scenario("Many commands form cycles, and later proposals must depend on all of them", checks=[EXECUTION, ATTRIBUTES], seeds=1)
async def long_history():
    cluster(nodes=1)
    caller = client("script")
    seqs = await commit_components(caller, [1, 3, 1, 4, 2, 52])
    for number in range(large()):
        id, key = f"A{number}", random.choice(["k", "k", "K", "k1"])
        caller.send("n1", {"type": "accept", "id": id, "seq": 2**32 + number, "deps": [], "command": append(key)})
        if key == "k":
            seqs[id] = 2**32 + number
    for id, deps in [("P", sorted(seqs)), ("Q", [])]:
        caller.send("n1", {"type": "pre_accept", "id": id, "seq": 1, "deps": deps, "command": append("k")})
        await sleep(1)
        response, seq = caller.received()[-1], max(seqs.values()) + 1
        wrong = sorted(set(response["body"].get("deps", [])) ^ set(seqs))
        reason = f"n1 knew {len(seqs)} appends to k, and a proposal named {len(deps)} of them. At {now():,.0f} ms, n1 responded with seq "
        reason += f"{response['body'].get('seq')} (expected: {seq}). Missing or needless deps: {wrong[:5]} (expected: none)."
        check_stage(ATTRIBUTES, response["body"].get("seq") == seq and not wrong, reason, response)
        seqs[id] = seq
    happened(messages=1)
