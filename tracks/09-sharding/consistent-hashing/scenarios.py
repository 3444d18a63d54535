"""Nodes join and leave a hash ring. Only the keys of these nodes may move."""
from lib.evidence import happened
from lib.requests import ask_all, text
from lib.shards import stable_hash
from sim import check, client, cluster, fault, figure, gather, heal, random, scenario, uniform, view

RING_SIZE = 2**32
# With 64 points each, the share of one of five nodes is 20% with a standard deviation of 2.2%.
SHARE_MAX, POINTS_MAX = 30, 1000


async def announce(caller, nodes, version, members):
    """Each node gets the members in another order."""
    body = {"type": "members", "version": version}
    await gather(*[caller.call(node, {**body, "nodes": random.sample(members, len(members))}) for node in nodes])


async def locate(caller, nodes, members, keys):
    """Returns the first node's response, after comparing it with the others."""
    ops = await ask_all(caller, nodes, {"type": "locate", "keys": keys})
    for op in ops:
        if not check("same-owner", op.ok, f"Asked for the owners of some keys, {op.node} gave {text(op.body)}.", op):
            return op
        for key, first, name in zip(keys, ops[0].body["owners"], op.body["owners"]):
            if name not in members:
                check("same-owner", False, f"{op.node} says that {name} owns {key}, but the members are {members}.", op)
            elif name != first:
                check("same-owner", False, f"{op.node} says that {name} owns {key}, but {nodes[0]} says {first}.", op)
    return ops[0]


def judge_moves(name, node, verb, before, after):
    if before.ok and after.ok:
        moves = zip(before.request["keys"], before.body["owners"], after.body["owners"])
        needless = [(key, old, new) for key, old, new in moves if old != new and node not in (old, new)]
        for key, old, new in needless[:1]:
            reason = f"When {node} {verb}, {len(needless)} of {len(before.request['keys'])} keys moved between other "
            reason += f"nodes (expected: none). {key} moved from {old} to {new}."
            check(name, False, reason, [before, after])
        check(name, True)


@scenario("A fifth node joins", checks=["same-owner", "join-moves-few"], seeds=1)
async def one_join():
    nodes, caller, keys, ops = cluster(nodes=5), client(), [f"photo:{i}" for i in range(20)], []
    for members in (nodes[:4], nodes):
        await announce(caller, members, len(members), members)
        ops.append(await locate(caller, ["n1"], members, keys))
    judge_moves("join-moves-few", "n5", "joined", *ops)
    happened(operations=11)


@scenario("Keys lie before, on, between and after the points of a small ring", checks=["next-point"])
async def small_ring():
    nodes = random.sample(cluster(nodes=3), 3)
    keys = sorted([f"photo:{i}" for i in random.sample(range(1000), 7)], key=stable_hash)
    ring = [(stable_hash(key), node) for key, node in zip(keys[1::2], nodes)]
    caller = client()
    for index, key in enumerate(keys):
        op = await caller.call("n1", {"type": "locate", "keys": [key], "ring": ring})
        found, expected = op.body["owners"][0] if op.ok else text(op.body), nodes[index // 2 % 3]
        reason = f"On the ring {ring}, a key with the hash {stable_hash(key)} got {found} (expected: {expected})."
        check("next-point", found == expected, reason, op)
    happened(operations=7)


@scenario("A node crashes, leaves the ring and comes back", checks=["same-owner", "join-moves-few", "leave-moves-few"])
async def crash_and_return():
    nodes, caller = cluster(nodes=4, clients=uniform(1, 30)), client()
    keys, gone = [f"photo:{i}" for i in random.sample(range(10000), 60)], random.choice(nodes)
    others = [node for node in nodes if node != gone]
    await announce(caller, nodes, 1, nodes)
    before = await locate(caller, nodes, nodes, keys)
    fault.kill(gone)
    await announce(caller, others, 2, others)
    during = await locate(caller, others, others, keys)
    judge_moves("leave-moves-few", gone, "left", before, during)
    await heal(10)
    await announce(caller, nodes, 3, nodes)
    judge_moves("join-moves-few", gone, "joined", during, await locate(caller, nodes, nodes, keys))
    happened(restarts=1)


@scenario("How evenly do five nodes share the ring?", checks=["balanced"], seeds=1)
async def shares():
    nodes = cluster(nodes=5)
    await announce(client(), ["n1"], 1, nodes)
    happened(operations=1)
    ring, arcs = (view("n1") or {}).get("ring"), {}
    try:
        is_ring = ring == sorted(ring) and all(0 <= point < RING_SIZE for point, _ in ring)
        is_ring = is_ring and {name for _, name in ring} == set(nodes)
    except (TypeError, ValueError):
        is_ring = False
    if not check("balanced", is_ring, "n1's ring isn't a sorted list of (point, name) pairs with all five nodes."):
        return
    for index, (point, name) in enumerate(ring):
        arcs[name] = arcs.get(name, 0) + (point - ring[index - 1][0]) % RING_SIZE
    share, name = max([(100 * arc / RING_SIZE, name) for name, arc in arcs.items()])
    figure("largest share of the ring", round(share, 1), unit="%", at_most=SHARE_MAX, optimum=20)
    figure("points on the ring", len(ring), at_most=POINTS_MAX, optimum=5)
    reason = f"{name} owns {share:.1f}% of a ring with {len(ring):,} points (expected: at most {SHARE_MAX}%, "
    check("balanced", share <= SHARE_MAX and len(ring) <= POINTS_MAX, reason + f"and at most {POINTS_MAX:,} points).")


@scenario("Members with similar names replace each other, and return", checks=["same-owner"], seeds=1)
async def replacements():
    nodes, caller = cluster(nodes=5), client()
    keys = [""] + [f"photo:{i}" for i in random.sample(range(10000), 40)]
    # n1 sees every list. It must agree with a node that has seen only the latest.
    for version, members in enumerate([["n1", "n11", "n2"], ["n1", "n11", "n12"], ["n11"], ["n1", "n11", "n2"]], 1):
        pair = ["n1", nodes[version]]
        await announce(caller, pair, version, members)
        await locate(caller, pair, members, keys)
    happened(operations=16)
