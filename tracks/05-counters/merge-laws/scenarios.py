"""Nodes gossip with the first merge function that the learner's test accepts. Then the test judges small tables."""
from itertools import permutations, product

from lib.crdts import ROUND_MS, SETTLE_MS, Replicas, disturb_gossip
from lib.evidence import happened
from lib.requests import text
from sim import check, client, cluster, heal, random, scenario, sleep

VALUES = [0, 1, 2]


async def choose(replicas, numbers, candidates):
    """Only the last candidate keeps the laws. Returns the start of a failure message."""
    chosen = None
    for node, number in zip(replicas.nodes, numbers):
        op = await replicas.caller.call(node, {"type": "choose", "number": number, "candidates": candidates}, 10)
        chosen = op.body.get("chosen") if op.ok else None
    story = f"The nodes started with {numbers}, and your test accepted {repr(chosen) if chosen else 'no function'}. "
    return story + f"Of their candidates, only '{candidates[-1]}' keeps all three laws."


def tables():
    """Functions that break at most one law, in few places, so that no part of the test can be left out."""
    found = [[[0, x, y], [x, 1, z], [y, z, 2]] for x, y, z in product(VALUES, repeat=3)]
    for low, middle, high in permutations(VALUES):
        found.append([[high if high in (a, b) else middle for b in VALUES] for a in VALUES])
        if low < middle:
            found.append([[high if high in (a, b) else b for b in VALUES] for a in VALUES])
    # This one is associative for all triples in ascending order.
    found.append([[0, 0, 0, 0], [0, 1, 0, 3], [0, 0, 2, 2], [0, 3, 2, 3]])
    # This one is the maximum, except for the last of eight values.
    found.append([[6 if a == b == 7 else max(a, b) for b in range(8)] for a in range(8)])
    return found


def counterexamples(table):
    values = range(len(table))
    found = [["idempotent", a] for a in values if table[a][a] != a]
    found += [["commutative", a, b] for a, b in product(values, repeat=2) if table[a][b] != table[b][a]]
    triples = product(values, repeat=3)
    return found + [["associative", a, b, c] for a, b, c in triples if table[table[a][b]][c] != table[a][table[b][c]]]


@scenario("Three nodes choose between the sum and the maximum", checks=["converges"], seeds=1)
async def sum_or_maximum():
    replicas = Replicas()
    story = await choose(replicas, [1, 2, 4], ["sum", "maximum"])
    await sleep(3 * ROUND_MS)
    await replicas.expect("converges", story, 4)
    happened(messages=1)


@scenario("Four nodes choose again, and gossip is duplicated and delayed", checks=["converges"])
async def unreliable():
    replicas = Replicas(nodes=4)
    story = await choose(replicas, random.sample([0, 1, 2, 4], 4), ["last received", "average", "bitwise or"])
    disturb_gossip()
    await sleep(600)
    await heal(SETTLE_MS)
    await replicas.expect("converges", story, 7)
    happened(faults=1)


@scenario("Your test judges 38 small functions", checks=["finds-broken-laws", "no-false-alarms"], seeds=1)
async def small_functions():
    nodes, caller = cluster(nodes=1), client()
    for table in tables():
        op = await caller.call(nodes[0], {"type": "test", "table": table}, timeout=10)
        result, valid = op.body.get("result") if op.ok else text(op.body), counterexamples(table)
        reason = f"For join(a, b) = {table}[a][b], your test gave {result}"
        if valid:
            reason += f" (expected: for example {valid[0]})."
            check("finds-broken-laws", result in valid, reason, op)
        else:
            check("no-false-alarms", result is None, f"{reason} (expected: None, because all laws hold).", op)
    happened(operations=38)


@scenario("Only three of ten values can break a law", checks=["finds-broken-laws"], seeds=1)
async def ten_values():
    nodes, caller = cluster(nodes=1), client()
    broken = {counterexamples(table)[0][0]: table for table in tables() if len(table) == 3 and counterexamples(table)}
    for small in broken.values():
        # The maximum keeps all laws, so only the small table among the values 7 to 9 breaks one.
        table = [[7 + small[a - 7][b - 7] if min(a, b) >= 7 else max(a, b) for b in range(10)] for a in range(10)]
        valid = [[found[0]] + [7 + value for value in found[1:]] for found in counterexamples(small)]
        op = await caller.call(nodes[0], {"type": "test", "table": table}, timeout=10)
        result = op.body.get("result") if op.ok else text(op.body)
        reason = f"A function is the maximum, except among the values 7 to 9. Your test gave {result} "
        check("finds-broken-laws", result in valid, f"{reason}(expected: for example {valid[0]}).", op)
    happened(operations=3)
