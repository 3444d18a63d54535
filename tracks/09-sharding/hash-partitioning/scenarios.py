"""Clients write through one node and read through another, so all nodes must agree on each key's owner."""
from lib.evidence import happened
from lib.requests import describe, text
from sim import check, client, cluster, constant, exponential, figure, gather, random, scenario

KEYS = 1000
# With random owners, a node's count is this many standard deviations off in less than 1 of 10 million cases.
DEVIATIONS = 6


async def write_then_read(caller, key, writer, reader):
    value = random.choice(["tea", "milk", "rice", "salt"])
    put = await caller.call(writer, {"type": "put", "key": key, "value": value})
    if check("reads-find-writes", put.ok, f"{describe(put)} got {text(put.body)} (expected: put_ok).", put):
        get = await caller.call(reader, {"type": "get", "key": key})
        reason = f"{describe(get)} got {text(get.body)}, but {value} had been written through {writer}."
        check("reads-find-writes", get.ok and get.body["value"] == value, reason, [put, get])


async def locate(caller, keys, nodes):
    op = await caller.call("n1", {"type": "locate", "keys": keys, "nodes": nodes})
    owners, fair = op.body["owners"] if op.ok else [], KEYS // len(nodes)
    for key, name in [(key, name) for key, name in zip(keys, owners) if name not in nodes][:1]:
        reason = f"With the list {nodes}, the owner of {key} is {name} (expected: a name from the argument `nodes`)."
        check("even-spread", False, reason, op)
    tolerance = round(DEVIATIONS * (fair * (1 - 1 / len(nodes))) ** 0.5)
    for node in nodes:
        reason = f"With {len(nodes)} nodes, {node} owns {owners.count(node):,} of {KEYS:,} keys such as {keys[0]} "
        reason += f"(expected: {fair - tolerance} to {fair + tolerance})."
        check("even-spread", abs(owners.count(node) - fair) <= tolerance, reason, op)
    return owners


@scenario("A client writes through n1 and reads through n2", checks=["reads-find-writes"], seeds=1)
async def one_key():
    cluster(nodes=4, latency=constant(10))
    await write_then_read(client(), "cart:17", "n1", "n2")
    happened(operations=1)


@scenario("30 keys are written and read through random nodes", checks=["reads-find-writes"])
async def many_keys():
    nodes, caller = cluster(nodes=4, latency=exponential(10)), client()
    numbers = random.sample(range(1000), 30)
    await gather(*[write_then_read(caller, f"cart:{number}", *random.sample(nodes, 2)) for number in numbers])
    happened(operations=30)


@scenario("1,000 keys are spread over four nodes, and then over five", checks=["even-spread"])
async def fifth_node():
    nodes, caller, first = cluster(nodes=5), client(), random.randint(1, 100000)
    keys = [f"cart:{(first + i) * 10}" for i in range(KEYS)]
    before, after = await locate(caller, keys, nodes[:4]), await locate(caller, keys, nodes)
    moved = len([old for old, new in zip(before, after) if old != new])
    figure("keys that move when a fifth node joins", 100 * moved / KEYS, unit="%", optimum=20)
    happened(operations=2)


@scenario("n2 has left, and the keys differ only in the middle", checks=["even-spread"], seeds=1)
async def other_list():
    nodes = [node for node in cluster(nodes=5) if node != "n2"]
    await locate(client(), [f"cart:eu:{i * 10}:items" for i in range(KEYS)], nodes)
    happened(operations=1)


@scenario("Long keys are spread over twelve nodes, one is replaced, and seven join", checks=["even-spread"], seeds=1)
async def long_keys():
    cluster(nodes=1)
    caller, keys = client(), [f"cart:{'münchen:' * 8}{i * 12}" for i in range(KEYS)]
    for first, count in [(1, 12), (2, 12), (2, 19)]:
        await locate(caller, keys, [f"n{first + i}" for i in range(count)])
    happened(operations=2)
