"""Nodes with different weights join and leave."""
import math

from lib.evidence import happened
from lib.requests import text
from sim import check, client, cluster, fault, figure, heal, random, scenario, uniform


async def locate(caller, node, weights, keys, count):
    """Tells a node the members in a random order. Returns its response with the replicas, or None for a bad one."""
    await caller.call(node, {"type": "members", "nodes": random.sample(list(weights.items()), len(weights))})
    op = await caller.call(node, {"type": "locate", "keys": keys, "count": count})
    where, wanted = f"At {op.sent_at:,.0f} ms, {node}", min(count, len(weights))
    if not check("same-replicas", op.ok, f"{where} gave {text(op.body)} (expected: the replicas of some keys).", op):
        return None
    for key, names in zip(keys, op.body["replicas"]):
        if not isinstance(names, list) or not len(names) == len([name for name in weights if name in names]) == wanted:
            reason = f"{where} named {names} for {key} (expected: a list of {wanted} different members of {weights})."
            check("same-replicas", False, reason, op)
            return None
    return op


def judge_share(name, owners, node, share, situation, op):
    """A right program is more than 5.5 standard deviations off in one of 26 million tests."""
    mean = len(owners) * share
    spread, found = 5.5 * math.sqrt(mean * (1 - share)), owners.count(node)
    low, high = math.ceil(mean - spread), math.floor(mean + spread)
    reason = f"{situation}, {node} gets {found} of {len(owners):,} keys (expected: about {mean:.0f}, "
    check(name, low <= found <= high, reason + f"between {low} and {high}).", op)


def judge_order(name, first, second, ignored, situation):
    if first and second:
        for key, a, b in zip(first.request["keys"], first.body["replicas"], second.body["replicas"]):
            old, new = [each for each in a if each != ignored], [each for each in b if each != ignored]
            if old[:len(new)] != new[:len(old)]:
                reason = f"{first.node} ranked {key} as {a}. {situation}, {second.node} ranked it as {b} (expected: "
                reason += f"the same order for all nodes but {ignored})." if ignored else "the same order)."
                check(name, False, reason, [first, second])
                return
        check(name, True)


def judge_growth(first, second, grown):
    """A node whose weight has risen must not fall behind in any ranking."""
    if first and second:
        for key, a, b in zip(first.request["keys"], first.body["replicas"], second.body["replicas"]):
            if b.index(grown) > a.index(grown):
                reason = f"{first.node} ranked {key} as {a}. After {grown}'s weight had risen, {second.node} ranked it "
                reason += f"as {b} (expected: {grown} in the same or an earlier place)."
                check("few-moves", False, reason, [first, second])
                return


@scenario("n1 has three times as much space as n2 or n3", checks=["fair-shares", "same-replicas"], seeds=1)
async def unequal_disks():
    cluster(nodes=3)
    weights = {"n1": 1.5, "n2": 0.5, "n3": 0.5}
    op = await locate(client(), "n1", weights, [f"video:{i}" for i in range(1500)], 1)
    if op:
        owners = [names[0] for names in op.body["replicas"]]
        for node, weight in weights.items():
            judge_share("fair-shares", owners, node, weight / 2.5, f"With the weights {weights}", op)
        figure("share of n1", round(100 * owners.count("n1") / len(owners), 1), unit="%")
    happened(operations=2)


@scenario("One of four equal nodes leaves", checks=["spreads-load", "same-replicas"], seeds=1)
async def second_choice():
    nodes, caller = cluster(nodes=4), client()
    keys = [f"video:{i}" for i in range(1000)]
    before = await locate(caller, "n1", dict.fromkeys(nodes, 1), keys, 1)
    if before:
        orphans = [key for key, names in zip(keys, before.body["replicas"]) if names[0] == "n4"]
        check("spreads-load", len(orphans) > 0, "n4 owns none of 1,000 keys (expected: about 250).", before)
        after = await locate(caller, "n1", dict.fromkeys(nodes[:3], 1), orphans, 1)
        if after:
            owners = [names[0] for names in after.body["replicas"]]
            for node in nodes[:3]:
                judge_share("spreads-load", owners, node, 1 / 3, "When n4's keys move to the other nodes", after)
    happened(operations=2)


@scenario("A node crashes, and comes back with a larger disk", checks=["same-replicas", "few-moves"])
async def larger_disk():
    nodes, caller = random.sample(cluster(nodes=4, clients=uniform(1, 20)), 4), client()
    weights, gone = dict(zip(nodes, [1, 1, 2.5, 0.5])), nodes[0]
    keys = [f"video:{i}" for i in random.sample(range(10000), 40)]
    first = await locate(caller, gone, weights, keys, 4)
    for count in (1, 3):
        other = await locate(caller, nodes[count], weights, keys, count)
        judge_order("same-replicas", first, other, None, f"With the same members and a count of {count}")
    fault.kill(gone)
    without = await locate(caller, nodes[1], {node: weights[node] for node in nodes[1:]}, keys, 4)
    judge_order("few-moves", first, without, gone, f"After {gone} had left")
    await heal(10)
    weights[gone] = 4
    back = await locate(caller, gone, weights, keys, 4)
    judge_order("few-moves", first, back, gone, f"After {gone} had joined with the weight 4")
    other = await locate(caller, nodes[3], weights, keys, 4)
    judge_order("same-replicas", back, other, None, "With the same members")
    # A small rise hardly changes the scores, so a hash that depends on the weight shows in many of the 40 keys.
    grown = await locate(caller, nodes[3], {**weights, nodes[1]: 1.25}, keys, 4)
    judge_growth(other, grown, nodes[1])
    happened(restarts=1)


@scenario("Twelve members have tiny or huge weights, and one is replaced", checks=["same-replicas", "fair-shares"], seeds=1)
async def replacements():
    nodes, caller = cluster(nodes=4), client()
    keys = [f"video:{'archive/' * 9}{i}" for i in random.sample(range(10000), 40)]
    # n1 sees every list. It must agree with a node that has seen only the latest.
    for fresh, large, unit in zip(nodes[1:], ["n12", "n13", "n12"], [1e-6, 1e-6, 10**12]):
        weights = {**{f"n{i}": unit for i in range(1, 12)}, large: 22 * unit}
        op = await locate(caller, "n1", weights, keys, 12)
        judge_order("same-replicas", op, await locate(caller, fresh, weights, keys, 12), None, "With the same members")
        if op:
            owners = [names[0] for names in op.body["replicas"]]
            judge_share("fair-shares", owners, large, 2 / 3, f"With the weights {weights}", op)
    happened(operations=12)


@scenario("Two members swap their weights", checks=["same-replicas"], seeds=1)
async def swapped_weights():
    nodes = cluster(nodes=3)
    caller = client()
    keys = [f"video:{i}" for i in random.sample(range(10000), 40)]
    large, small, other = random.sample(nodes, 3)
    await locate(caller, "n1", {large: 4, small: 1, other: 2}, keys, 3)
    swapped = {large: 1, small: 4, other: 2}
    first = await locate(caller, "n1", swapped, keys, 3)
    second = await locate(caller, "n2", swapped, keys, 3)
    situation = f"Just before, {large} and {small} had swapped their weights. Knowing only the new weights"
    judge_order("same-replicas", first, second, None, situation)
    happened(operations=6)
