"""A register that is judged from outside. Only one node serves requests, and each design chooses which."""
from sim import activity, check, client, cluster, fault, scenario, sleep, uniform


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
            check("kept", read.body["value"] == value, f"A read returned {read.body['value']} after a write.", [write, read])
    activity(True)


@scenario("A node that is down doesn't respond", checks=["silent"])
async def silence():
    nodes, caller = cluster(nodes=3), client()
    leader = (await serve(caller, nodes, {"type": "read"})).node
    fault.kill(leader)
    last = await serve(caller, nodes, {"type": "write", "value": 1})
    check("silent", not last.ok, "A write succeeded without the leader.", last)
    activity(True)
