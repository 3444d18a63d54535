"""A register that is judged from outside. Only one node serves requests, and each design chooses which."""
from sim import activity, check, client, cluster, fault, random, scenario, sleep, start, uniform


async def serve(caller, nodes, body):
    """Tries one node after the other, until a request succeeds or is left out."""
    for name in nodes:
        op = await caller.call(name, body, timeout=50)
        if op.ok or not op.events:
            break
    return op


@scenario("The leader restarts after every write", checks=["kept"])
async def restarts():
    nodes, caller = cluster(nodes=3, latency=uniform(1, 5)), client()
    for name in nodes:
        await caller.call(name, {"type": "topology"})
    for value in range(1, 5):
        write = await serve(caller, nodes, {"type": "write", "value": value})
        if write.ok:
            fault.kill(write.node)
            fault.restart(write.node)
        await sleep(300)
        read = await serve(caller, nodes, {"type": "read"})
        if write.ok and read.ok:
            check("kept", read.body["value"] == value, f"A read returned {read.body['value']} after a write.", [write, read], write)
    activity(True)


@scenario("A node that is down doesn't respond", checks=["silent"])
async def silence():
    nodes, caller = cluster(nodes=3), client()
    leader = (await serve(caller, nodes, {"type": "read"})).node
    fault.kill(leader)
    last = await serve(caller, nodes, {"type": "write", "value": 1})
    check("silent", not last.ok, "A write succeeded without the leader.", last)
    activity(True)


@scenario("A write and a read start 1 ms apart, in either order", checks=["ordered"])
async def race():
    cluster(nodes=1, clients=uniform(1, 100))
    first, second = random.sample([{"type": "write", "value": 1}, {"type": "read"}], 2)
    waiting = start(client().call("n1", first))
    await sleep(1)
    ops = [await client().call("n1", second), await waiting]
    if all(op.events for op in ops):
        check("ordered", all(op.ok or op.code == 11 for op in ops), "A request failed.", ops)
    activity(True)
