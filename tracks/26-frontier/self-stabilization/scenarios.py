"""The scenario overwrites the variables of nodes, and waits for the right tree."""
from lib.evidence import happened
from lib.moments import latest_event
from sim import check, client, cluster, fault, heal, net, now, random, scenario, sleep, trace, uniform, view

CONVERGES, CLOSURE, RULES = "convergence", "closure", "follows-rules"
RING = [(1, 2), (2, 3), (3, 4), (4, 5), (5, 1)]
LINE = RING[:-1]
N = 5
# Old entries expire in 4 rounds. A false root dies out in N more rounds, and the real one spreads in another N.
SETTLE_MS = (4 + 2 * N) * 100


def neighbours(links):
    return {f"n{i}": [f"n{a + b - i}" for a, b in links if i in (a, b)] for i in range(1, N + 1)}


async def setup(links):
    """Returns between two rounds. All later waits are whole rounds."""
    cluster(nodes=N, neighbours=neighbours(links), latency=uniform(5, 20))
    await sleep(N * 100 + 50)
    return client("fault")


def right_tree(links):
    tree, near = {}, neighbours(links)
    for start in near:
        level = [] if start in tree else [(start, "")]
        for distance in range(N):
            for name, parent in sorted(level):
                tree.setdefault(name, [int(start[1:]), distance, parent])
            level = [(other, name) for name, _ in level for other in near[name] if other not in tree]
    return tree


def expect(check_name, name, expected, situation):
    state = (view(name) or {}).get("state")
    reason = f"{situation}. At {now():,.0f} ms, {name}'s root, distance and parent are {state} (expected: {expected})."
    witness = None if state == expected else [latest_event(), *trace.messages(src=name)[-1:]]
    check(check_name, state == expected, reason, witness)


def expect_tree(links, situation, check_name=CONVERGES, down=()):
    for name, expected in right_tree(links).items():
        if name not in down:
            expect(check_name, name, expected, situation)


def entry(root, distance, age=0):
    return {"root": root, "distance": distance, "age": age}


@scenario("One node suddenly believes in the root 0", checks=[CONVERGES], seeds=1)
async def false_root():
    caller = await setup(RING)
    expect_tree(RING, "The nodes started without any fault")
    for heard, what in [
        ({"n2": entry(0, 0)}, "the root 0"),
        ({"n2": entry(0, -1_000_000)}, "the root 0 at the distance -1,000,000"),
        ({"n9": entry(0, 0, -1_000_000)}, "the root 0 in an entry with the age -1,000,000"),
    ]:
        caller.send("n3", {"type": "corrupt", "heard": heard, "state": [0, 1, "n2"]})
        await sleep(SETTLE_MS)
        expect_tree(RING, f"{SETTLE_MS:,} ms earlier, a fault gave n3 {what}")
    happened(messages=1)


@scenario("A node without neighbours gets one set of entries after another", checks=[RULES], seeds=1)
async def single_rounds():
    caller = await setup([(1, 2)])
    for heard, expected, rule in [
        ({"n4": entry(4, 0)}, [3, 0, ""], "Its own number is lower"),
        ({"n4": entry(3, 0)}, [3, 0, ""], "It is the root itself"),
        ({"n2": entry(2, 0), "n4": entry(1, 3)}, [1, 4, "n4"], "The lowest root wins, and the distance N - 1 is possible"),
        ({"n2": entry(2, 0), "n4": entry(1, 4)}, [2, 1, "n2"], "The distance N is impossible"),
        ({"n2": entry(2, 0), "n4": entry(1, -1)}, [2, 1, "n2"], "A negative distance is impossible"),
        ({"n2": entry(1, 2), "n4": entry(1, 1)}, [1, 2, "n4"], "The shorter path wins"),
        ({"n4": entry(1, 1), "n2": entry(1, 1), "n5": entry(1, 1)}, [1, 2, "n2"], "Of equal paths, the lowest name wins"),
        ({"n2": entry(2, 0, 2), "n4": entry(1, 0, 3), "n5": entry(1, 0, 70)}, [2, 1, "n2"], "After this round's step, only age 3 is in range"),
        ({"n2": entry(1, 0, -1)}, [3, 0, ""], "After this round's step, the age 0 is out of range"),
    ]:
        caller.send("n3", {"type": "corrupt", "heard": heard, "state": [1, 1, "n1"]})
        await sleep(100)
        state, witness = (view("n3") or {}).get("state"), trace.messages(dest="n3")[-1]
        check(RULES, state == expected, f"In the round at {now() - 50:,.0f} ms, n3 chose {state} from {heard} (expected: {expected}). {rule}.", witness)
    happened(messages=1)


@scenario("Hellos are lost, and then the root crashes", checks=[CONVERGES, CLOSURE], seeds=1)
async def root_crashes():
    await setup(LINE)
    expect_tree(LINE, "Five nodes in a line started without any fault")
    cut = net.cut("n2", "n3")
    for rounds in range(5):
        if rounds == 2:
            net.heal(cut)
        await sleep(100)
        expect_tree(LINE, "The tree was correct, and at most two hellos in a row were lost between n2 and n3", CLOSURE)
    fault.kill("n1")
    await sleep(SETTLE_MS)
    expect_tree(LINE[1:], f"The root n1 crashed {SETTLE_MS:,} ms earlier", down=["n1"])
    await heal(SETTLE_MS)
    expect_tree(LINE, f"n1 restarted {SETTLE_MS:,} ms earlier")
    happened(kills=1)


@scenario("All variables of all nodes are overwritten", checks=[CONVERGES])
async def scrambled():
    links = random.sample(RING + [(1, 3), (2, 5)], 5)
    caller = await setup(links)

    def number():
        return random.choice([-5000, -1, 0, 0, 1, 1, 2, 3, 5000])

    for name in neighbours(links):
        heard = {f"n{other}": entry(number(), number(), number()) for other in random.sample(range(1, 9), 4)}
        caller.send(name, {"type": "corrupt", "heard": heard, "state": [number(), number(), "n7"]})
    await sleep(SETTLE_MS)
    expect_tree(links, f"All nodes got random values {SETTLE_MS:,} ms earlier, and the links are {links}")
    happened(messages=1)


@scenario("In a larger cluster, one node gets random entries and a random parent", checks=[RULES], seeds=1)
async def random_entries():
    nodes = [f"n{number}" for number in range(1, random.randint(8, 10))]
    cluster(nodes=len(nodes), neighbours={name: [] for name in nodes})
    caller, limit = client("fault"), len(nodes) - 1
    await sleep(50)
    for _ in range(40):
        root, distance = random.choice([-2**40, 0, 1, 2, 3]), random.choice([0, 1, limit - 1])
        pool = [(root, distance)] * 3 + [(root + 1, 0), (root - 1, limit), (root, -1)]
        senders = random.sample(["n0", "n1", "n2", "n4", "n5", "n6", "n7", "n8", "n9"], random.choice([3, 5, 9]))
        heard = {name: entry(*random.choice(pool), random.choice([-1, 0, 0, 1, 2, 3, 2**32])) for name in senders}
        state = [root, distance + 1, random.choice(senders)]
        caller.send("n3", {"type": "corrupt", "heard": heard, "state": state})
        for rounds in [1, 2]:
            await sleep(100)
            good = [[e["root"], e["distance"] + 1, name] for name, e in heard.items() if 0 <= e["age"] <= 3 - rounds and 0 <= e["distance"] < limit]
            expect(RULES, "n3", min([[3, 0, ""], *good]), f"N is {len(nodes)}. {rounds * 100} ms earlier, a fault gave n3 {state} and {heard}")
    happened(messages=1)
