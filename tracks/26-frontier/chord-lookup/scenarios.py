"""Lookups travel through rings whose tables are right and never change."""
from lib.chord_rings import RING_SIZE, configure, describe_lookup, distance, look_up, position, start_nodes, tables
from lib.evidence import happened
from sim import check, gather, random, scenario

CHECKS = ["right-owner", "few-hops"]


def best_path(by_node, origin, target):
    """The nodes that a lookup visits if each one takes its farthest finger before the target."""
    path = [origin]
    while True:
        here, table = position(path[-1]), by_node[path[-1]]
        left = distance(here, target) or RING_SIZE
        before = [name for name in table["successors"] + table["fingers"] if 0 < distance(here, position(name)) < left]
        if not before:
            return path
        path.append(max(before, key=lambda name: distance(here, position(name))))


async def judge(caller, by_node, origin, target):
    op = await look_up("right-owner", caller, origin, target, list(by_node))
    if op:
        path, best = op.body.get("path") or [], best_path(by_node, origin, target)
        route = ", ".join([str(name) for name in path])
        reason = f"{describe_lookup(op)} took {len(path) - 1} hops: {route}. The fingers allow {len(best) - 1}: {', '.join(best)}."
        for index in range(1, min(len(path), len(best))):
            if path[index] != best[index]:
                sender, finger = best[index - 1], best[index]
                reason += f" {sender} didn't choose {finger}, which is the nearest node before the target that it knows."
                break
        check("few-hops", len(path) <= len(best), reason, witness=op)


@scenario("A lookup goes to the far side of 16 nodes", checks=CHECKS)
async def far_side():
    nodes, caller = start_nodes(16)
    by_node = tables(nodes, 1)
    await configure(caller, by_node)
    # n2 is the first of the 16 nodes, and n14 is the last but one.
    await judge(caller, by_node, "n2", position("n14") - random.randint(1, 1000))
    happened(operations=17)


@scenario("Targets lie around position 0, and exactly at nodes", checks=CHECKS)
async def boundaries():
    nodes, caller = start_nodes(6)
    by_node = tables(nodes, 1)
    await configure(caller, by_node)
    for target in [RING_SIZE - 1, 0]:
        await judge(caller, by_node, "n5", target)
    for offset in [1, -1, 0]:
        await gather(*[judge(caller, by_node, "n6", position(name) + offset) for name in nodes])
    await gather(*[judge(caller, by_node, name, position(name)) for name in nodes])
    happened(operations=30)


@scenario("One node is alone, and three others know no fingers yet", checks=CHECKS)
async def new_rings():
    nodes, caller = start_nodes(4)
    alone = tables(nodes[:1], 1)
    new = {name: {**table, "fingers": [name] * 16} for name, table in tables(nodes[1:], 1).items()}
    await configure(caller, {**alone, **new})
    await gather(*[judge(caller, alone, "n1", target) for target in [0, position("n1"), RING_SIZE - 1]])
    await gather(*[judge(caller, new, name, position(other)) for name in new for other in new])
    happened(operations=16)


@scenario("Random lookups among 32 nodes", checks=CHECKS)
async def large_ring():
    nodes, caller = start_nodes(32)
    by_node = tables(nodes, 1)
    await configure(caller, by_node)
    await gather(*[judge(caller, by_node, random.choice(nodes), random.randrange(RING_SIZE)) for _ in range(20)])
    happened(operations=52)


@scenario("Some fingers are unknown, and the same lookups return once they are known", checks=CHECKS, seeds=1)
async def missing_fingers():
    nodes, caller = start_nodes(12)
    complete, partial = tables(nodes, 1), {}
    for name, table in complete.items():
        partial[name] = {**table, "fingers": [random.choice([name, finger]) for finger in table["fingers"]]}
    lookups = [(name, position(random.choice(nodes))) for name in nodes]
    for by_node in [partial, complete]:
        await configure(caller, by_node)
        await gather(*[judge(caller, by_node, origin, target) for origin, target in lookups])
    happened(operations=48)
