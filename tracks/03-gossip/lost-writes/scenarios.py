"""Clients read and write keys at three nodes. A write names what its client has read before."""
from lib.evidence import happened
from lib.faults import crash_when, cut_for
from lib.requests import ask_all, describe, open_loop
from sim import check, client, cluster, constant, disks, exponential, fault, gather, heal, net, random, scenario, sleep

# In 3 s, every node begins 15 exchanges. With three nodes, it misses another one with a chance of 1 in 2^30.
SPREAD_MS = 3000


class Writes:
    """Makes writes with different values, and remembers what each client had read."""

    def __init__(self):
        self.all, self.keys = {}, {}

    async def write(self, caller, node, key):
        """A client reads the key, and writes a new value at the same node."""
        get = await caller.call(node, {"type": "get", "key": key})
        values, seen = (get.body["values"], get.body["seen"]) if get.ok else ([], {})
        value = len(self.all) + 1
        self.all[value] = {"read": values, "op": None}
        op = await caller.call(node, {"type": "put", "key": key, "value": value, "seen": seen})
        self.all[value]["op"] = op
        self.keys.setdefault(key, []).append(value)
        return op

    async def judge(self, caller, nodes):
        """Every confirmed write is still there, or a client that had read it has replaced it."""
        for node, key in [(node, key) for node in nodes for key in self.keys]:
            get = await caller.call(node, {"type": "get", "key": key})
            left = list(get.body["values"]) if get.ok else []
            known = []
            while left:
                value = left.pop()
                left += self.all[value]["read"] if value not in known else []
                known.append(value)
            for value in [value for value in self.keys[key] if self.all[value]["op"].ok and value not in known]:
                op = self.all[value]["op"]
                reason = f"{describe(op)} was confirmed, and no remaining value replaced it. At {get.sent_at:,.0f} ms, {node} has "
                reason += f"{get.body['values'] if get.ok else 'no response'}."
                check("no-lost-write", False, reason, [op, get])
        check("no-lost-write", True)


async def judge_only(name, caller, nodes, op, why):
    """These nodes have only the value of this write."""
    for node in nodes:
        get = await caller.call(node, {"type": "get", "key": op.request["key"]})
        values = get.body["values"] if get.ok else "no response"
        reason = f"{describe(op)} {why} At {get.sent_at:,.0f} ms, {node} has {values} (expected: [{op.request['value']}])."
        check(name, values == [op.request["value"]], reason, [op, get])


@scenario(
    "Two clients write the same key while one node is cut off. Then somebody reads both values and writes one",
    checks=["no-lost-write", "settles"],
)
async def partition():
    nodes, caller, writes = cluster(nodes=3, latency=constant(10)), client(), Writes()
    await writes.write(caller, "n2", "cart")
    await sleep(SPREAD_MS)
    for near, far in [("n1", "n3"), ("n3", "n1"), ("n1", "n3")]:
        cut = net.isolate("n3")
        for node in [near, near, far, near]:
            await writes.write(caller, node, "cart")
        net.heal(cut)
        await sleep(SPREAD_MS)
        await writes.judge(caller, nodes)
    op = await writes.write(caller, random.choice(nodes), "cart")
    await sleep(SPREAD_MS)
    await judge_only("settles", caller, nodes, op, "replaced all values.")
    happened(ok_operations=20, cuts=3)


@scenario("One client after another reads and writes, and messages are duplicated", checks=["no-false-conflict"])
async def in_turn():
    nodes, caller, writes = cluster(nodes=3, latency=exponential(20)), client(), Writes()
    net.duplicate(1, 3)
    for node in random.sample(nodes, 3):
        # The others hear of the first write, and then only of the last of two.
        for wait_ms in [1000, 0, 1000]:
            op = await writes.write(caller, node, "cart")
            await judge_only("no-false-conflict", caller, [node], op, "came after all other writes had been read.")
            await sleep(wait_ms)
    await heal(SPREAD_MS)
    await judge_only("no-false-conflict", caller, nodes, op, "came after all other writes had been read.")
    happened(ok_operations=20, faults=1)


@scenario("Six clients write at the same time. Nodes are cut off, and one crashes", checks=["no-lost-write", "settles"])
async def busy():
    nodes, writes, callers = cluster(nodes=3, latency=exponential(20)), Writes(), [client() for _ in range(6)]
    disks.rules(sync_ms=5, crash="lost")
    net.duplicate(1, 5)
    load = open_loop(80, 25, lambda i: writes.write(callers[i % 6], random.choice(nodes), f"cart-{i % 2}"))
    await gather(load, cut_for(1000, net.isolate(nodes[0])), crash_when(nodes[1], "put_ok", 200))
    await heal(SPREAD_MS)
    await writes.judge(callers[0], nodes)
    op = await writes.write(callers[0], random.choice(nodes), "cart-0")
    await sleep(SPREAD_MS)
    await judge_only("settles", callers[0], nodes, op, "replaced all values.")
    happened(ok_operations=80, kills=1)


@scenario("Two clients write the same value at two nodes, at the same time", checks=["no-lost-write"], seeds=1)
async def same_value():
    nodes, caller = cluster(nodes=3, latency=constant(10)), client()
    put = {"type": "put", "key": "cart", "value": 7, "seen": {}}
    first, second = await ask_all(caller, random.sample(nodes, 2), put)
    await sleep(SPREAD_MS)
    # A client that had read only one of the two may still replace it. Then the other one must be left.
    for get in await ask_all(caller, nodes, {"type": "get", "key": "cart"}):
        values = get.body["values"] if get.ok else "no response"
        reason = f"{first.node} and {second.node} each confirmed a write of 7. At {get.sent_at:,.0f} ms, {get.node} has "
        reason += f"{values} (expected: [7, 7])."
        check("no-lost-write", values == [7, 7], reason, [first, second, get])
    happened(ok_operations=5)


@scenario("Many clients write at one node, and none has read another's value", checks=["no-lost-write"], seeds=1)
async def many_versions():
    fault.power_cut(cluster(nodes=3)[1:])
    caller, written = client(), [random.randint(1, 9) for _ in range(random.randint(21, 24))]
    for value in written:
        await caller.call("n1", {"type": "put", "key": "cart", "value": value, "seen": {}})
    get = await caller.call("n1", {"type": "get", "key": "cart"})
    values = get.body["values"] if get.ok else []
    reason = f"n1 got {len(written)} concurrent writes, some with equal values. It then had {len(values)} values (expected: all)."
    check("no-lost-write", sorted(values) == sorted(written), reason, get)
    happened(operations=22)


@scenario("Versions with large numbers and wrong clocks arrive late and twice", checks=["no-lost-write", "no-false-conflict"], seeds=1)
async def late_versions():
    fault.power_cut(cluster(nodes=3)[1:])
    peer, counts, versions, arrived = client("n9"), {"n2": 7, "n20": 253, "n3": 2**32 - 3}, [], []
    for value in range(24):
        name, seen = random.choice(list(counts)), {}
        counts[name] += 1
        # Each client has read all writes but the last few.
        for earlier in versions[:max(0, value - random.randint(0, 5))]:
            seen[earlier["node"]] = earlier["number"]
        versions.append({"value": value, "node": name, "number": counts[name], "seen": seen, "ms": random.randrange(10**12)})
    for version in [versions[max(0, i // 2 - random.choice([0, 0, 1, 2, 7]))] for i in range(48)]:
        arrived.append(version)
        await peer.call("n1", {"type": "swap", "table": {"cart": [version]}})
        get = await peer.call("n1", {"type": "get", "key": "cart"})
        covered = {name: max([other["seen"].get(name, 0) for other in arrived]) for name in counts}
        expected = sorted({other["value"] for other in arrived if other["number"] > covered[other["node"]]})
        values = sorted(get.body["values"]) if get.ok else []
        reason = f"n1 received the version {version}, and then had the values {values} (expected: {expected})."
        check("no-lost-write", set(values) >= set(expected), reason, get)
        check("no-false-conflict", len(values) <= len(expected), reason, get)
    happened(operations=96)
