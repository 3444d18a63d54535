"""Replicas differ in a few keys, in none or in all, and an operator starts repairs."""
from lib.chord_rings import position
from lib.evidence import group, happened
from lib.faults import crash
from lib.inputs import large, names
from lib.overlap import at_once
from lib.requests import ask_all, describe, text
from lib.ring_stores import entry, field, start_store, values_of, write
from sim import check, fault, gather, heal, net, now, random, scenario, sleep, start, trace

CHECKS = ["replicas-equal", "only-differing-leaves", "few-hashes", "few-requests"]
LEAVES = list(range(64))
# These two keys lie in the first and in the last leaf.
EDGE_KEYS = ["photo-1033", "photo-1006"]


def leaf_of(key):
    return position(key) // 1024


async def fill(caller, nodes, count, shuffled=False):
    """Gives all nodes the same entries. Returns their keys."""
    keys = [f"photo-{number}" for number in random.sample(range(1000), count)]
    for name in nodes:
        order = random.sample(keys, count) if shuffled else keys
        await caller.call(name, {"type": "stream", "leaves": [], "entries": {key: entry(["old"]) for key in order}})
    return keys


async def expect_equal(caller, nodes, context):
    ops = await ask_all(caller, nodes, {"type": "stream", "leaves": LEAVES, "entries": {}})
    ours = field(ops[0], "entries", {})
    for op in ops[1:]:
        theirs, reason = field(op, "entries", {}), f"{context} {op.node} or {nodes[0]} didn't list its entries."
        differing = [key for key in {**ours, **theirs} if ours.get(key) != theirs.get(key)]
        for key in differing[:1]:
            reason = f"{context} At {now():,.0f} ms, {key} in leaf {leaf_of(key)} has the values {values_of(ours.get(key)) or []} "
            reason += f"on {nodes[0]}, but {values_of(theirs.get(key)) or []} on {op.node}. Expected: equal entries."
        check("replicas-equal", bool(ours) and not differing, reason, witness=[ops[0], op])


def beyond_tree(requests):
    """A sentence about a requested index that the tree doesn't have, or no text."""
    for message in requests:
        indexes = message["body"].get("indexes")
        for index in indexes if isinstance(indexes, list) else []:
            if isinstance(index, int) and index > 126:
                return f" {message['src']} asked for the index {index}, but the indexes 63 to 126 are leaves and have no children."
    return ""


async def repair(caller, name, peer, keys, context):
    """Repairs two replicas that differ in these keys, and checks the result and the cost."""
    begin, leaves = now(), sorted({leaf_of(key) for key in keys})
    op = await caller.call(name, {"type": "repair", "peer": peer}, timeout=3000)
    requests = [m for m in trace.messages(src=name, type="hashes") if m["sent_at"] >= begin]
    reason = f"{context} {describe(op)} got {text(op.body)} (expected: repair_ok).{beyond_tree(requests)}"
    if not check("replicas-equal", op.ok, reason, witness=op):
        return
    await expect_equal(caller, [name, peer], f"{context} Then {name} repaired with {peer}.")
    context = f"{context} In the repair at {begin:,.0f} ms, {name}"
    extra = [leaf for leaf in field(op, "leaves", []) if leaf not in leaves]
    reason = f"{context} streamed {len(extra)} leaves that didn't differ, such as {extra[:3]}. Expected: only {leaves}."
    check("only-differing-leaves", not extra, reason, witness=op)
    asked = sum([len(m["body"].get("indexes") or []) for m in requests])
    # A repair needs the root, and both children of each inner hash above a differing leaf.
    most = 1 + 2 * sum([len({leaf >> height for leaf in leaves}) for height in range(1, 7)])
    check("few-hashes", asked <= most, f"{context} asked {peer} for {asked} hashes (expected: at most {most}).", witness=requests)
    most = 7 if leaves else 1
    reason = f"{context} sent {len(requests)} requests for hashes to {peer} (expected: at most {most})."
    check("few-requests", len(requests) <= most, reason, witness=requests)


@scenario("One of 100 photos is missing on a replica", checks=CHECKS)
async def one_missing():
    nodes, caller = start_store(2)
    await fill(caller, nodes, 100)
    key = f"photo-{random.randint(1000, 9999)}"
    await write(caller, "n1", key, entry(["new"]))
    await repair(caller, "n1", "n2", [key], f"Only {key} was missing on n2.")
    happened(operations=4)


@scenario("Equal replicas got their keys in different orders, and then they drift apart", checks=CHECKS)
async def drift():
    nodes, caller = start_store(2)
    keys = await fill(caller, nodes, 60, shuffled=True)
    await repair(caller, "n1", "n2", [], "Both replicas had the same entries, written in different orders.")
    # In a leaf with several keys, each of them must count.
    shared = sorted(max(group(keys, leaf_of).values(), key=len))
    for key in [shared[0], shared[-1]]:
        await write(caller, "n2", key, entry([f"new-{now():.0f}"], ["old"]))
        await repair(caller, "n1", "n2", [key], f"Both replicas had the same keys, but {key} was overwritten on n2.")
    changed = EDGE_KEYS + random.sample(keys, 2)
    for name, key in zip(nodes * 2, changed):
        await write(caller, name, key, entry(["extra"]))
    await repair(caller, "n2", "n1", changed, "Each replica had missed two writes.")
    happened(operations=10)


@scenario("A replica loses its disk", checks=CHECKS)
async def erased():
    nodes, caller = start_store(2)
    keys = await fill(caller, nodes, 40)
    fault.kill("n1", disk="erase")
    await heal(10)
    await repair(caller, "n1", "n2", keys, "n1 had lost its disk.")
    happened(kills=1)


@scenario("Repairs run while writes and messages are lost", checks=["replicas-equal"])
async def random_faults():
    nodes, caller = start_store(3)
    keys = await fill(caller, nodes, 20)
    net.loss(1, 10)
    net.duplicate(1, 10)
    repairs = [start(caller.call(nodes[i], {"type": "repair", "peer": nodes[i - 1]}, timeout=2000)) for i in range(3)]
    for number in range(6):
        await write(caller, random.choice(nodes), random.choice(keys), entry([f"new-{number}"], ["old"]))
        await sleep(random.randint(0, 10))
    await crash(random.choice(nodes), 50)
    await gather(*repairs)
    await heal(100)
    for peer in ["n2", "n3", "n2"]:
        await caller.call("n1", {"type": "repair", "peer": peer}, timeout=3000)
    await expect_equal(caller, nodes, "After the faults, n1 repaired with n2, with n3, and with n2 again.")
    happened(kills=1, ok_operations=9)


@scenario("Two repairs overlap, a peer falls silent, and most leaves differ", checks=CHECKS, seeds=1)
async def two_peers():
    nodes, caller = start_store(3)
    await fill(caller, nodes, 5)
    keys = {peer: f"video-{random.randint(1000, 9999)}" for peer in nodes[1:]}
    for peer, key in keys.items():
        await write(caller, peer, key, entry(["new"]))
    for op in await at_once([caller.call("n1", {"type": "repair", "peer": peer}, timeout=3000) for peer in keys]):
        leaf, found = leaf_of(keys[op.request["peer"]]), field(op, "leaves", [])
        reason = f"Two repairs ran at once. {describe(op)} got {text(op.body)} (expected: leaf {leaf}, the only one that differed)."
        check("replicas-equal", leaf in found, reason, witness=op)
        check("only-differing-leaves", len(found) <= 1, reason, witness=op)
    many = names(large(150), "Foto-é")
    await caller.call("n2", {"type": "stream", "leaves": [], "entries": {key: entry(["old"]) for key in many}})
    cut = net.drop("hashes")
    op = await caller.call("n1", {"type": "repair", "peer": "n2"}, timeout=15_000)
    check("replicas-equal", not op.ok, f"n2 had other entries, and was silent. {describe(op)} got {text(op.body)} (expected: no success).", witness=op)
    net.heal(cut)
    await repair(caller, "n1", "n2", [*many, keys["n3"]], f"n1 lacked {len(many)} keys, and its last repair had failed.")
    await write(caller, "n2", "zebra", entry([], ["old"]))
    await repair(caller, "n1", "n2", ["zebra"], "Only n2 had an entry for zebra, with an overwritten ID and no values.")
    happened(operations=7)


@scenario("Nearly equal keys share a leaf, and arrive in opposite orders", checks=CHECKS, seeds=1)
async def similar_keys():
    (nodes, caller), pairs = start_store(2), []
    for first, second in [("photo-", "Photo-"), ("film-", "film-0"), ("song-", " song-"), ("café-", "cafe-"), ("ab-", "ba-")]:
        number = next(it for it in range(2000) if leaf_of(f"{first}{it}") == leaf_of(f"{second}{it}"))
        pairs.append([f"{first}{number}", f"{second}{number}"])
    for pair in pairs:
        for name, keys in zip(nodes, [pair, pair[::-1]]):
            for key in keys:
                await write(caller, name, key, entry(["old"]))
        await repair(caller, "n1", "n2", [], f"Both replicas had the same entries, and got {pair} in opposite orders.")
    for name, key in zip(nodes, pairs[0]):
        await write(caller, name, key, entry(["new"], ["old"]))
    await repair(caller, "n1", "n2", pairs[0], f"Each replica had overwritten another one of {pairs[0]}.")
    happened(operations=20)
