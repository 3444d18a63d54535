"""A scenario for replicas.py with far more requests and faults than any bug needs."""
from sim import activity, check, client, cluster, disks, exponential, fault, heal, net, random, scenario, sleep


@scenario("Updates, lost and duplicated messages, partitions and crashes", checks=["agree"])
async def noisy():
    nodes, caller = cluster(nodes=5, latency=exponential(10)), client()
    disks.rules(sync_ms=0)
    net.loss(1, 6)
    net.duplicate(1, 6)
    values, count = {}, 0
    for value in range(1, 17):
        key, target = random.choice(["a", "b", "c"]), nodes[value % len(nodes)]
        cut = net.isolate(target) if value % 4 == 0 else None
        if (await caller.call(target, {"type": "set", "key": key, "value": value})).ok:
            values[key], count = value, count + 1
        if value % 2 == 0:
            fault.kill(target)
            fault.restart(target)
        await sleep(40)
        if cut is not None:
            net.heal(cut)
    await heal(600)
    for name in nodes:
        op = await caller.call(name, {"type": "read"})
        if not op.ok:
            continue
        got = [op.body["values"], op.body["count"]]
        check("agree", got == [values, count], f"{name} has the values and count {got} (expected: {[values, count]}).", op)
    activity(count > 0)
