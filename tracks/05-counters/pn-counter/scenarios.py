"""The gates of a parking garage count cars in and out, and crash at the worst moments."""
from lib.crdts import ROUND_MS, SETTLE_MS, Replicas, disturb_gossip
from lib.evidence import happened
from lib.faults import crash
from lib.inputs import large, numbers
from lib.overlap import at_once
from lib.requests import text
from sim import check, client, cluster, disks, heal, net, random, scenario, sleep, start, workload


async def restart_alone(node):
    """The node is cut off, so it must count before gossip brings its old numbers back."""
    net.isolate(node)
    await crash(node, 10)


@scenario("Five cars enter, and two leave", checks=["total"], seeds=1)
async def subtract():
    replicas = Replicas()
    await replicas.change("n1", "add", delta=5)
    await sleep(ROUND_MS)
    await replicas.change("n1", "add", delta=-2)
    await replicas.expect("total", "n1 added 5 and -2.", 3, at="n1")
    await sleep(ROUND_MS)
    await replicas.expect("total", "n1 added 5 and -2, and the nodes gossiped.", 3)
    happened(ok_operations=6)


@scenario("n3 is an exit gate, and only subtracts", checks=["total"], seeds=1)
async def exit_gate():
    replicas = Replicas()
    await replicas.change("n1", "add", delta=1)
    await replicas.change("n3", "add", delta=-4)
    await sleep(ROUND_MS)
    await replicas.expect("total", "n1 added 1, n3 added -4, and the nodes gossiped.", -3)
    happened(ok_operations=5)


@scenario("n2 crashes right after a response, and then counts again", checks=["survives-restart"])
async def restart():
    replicas = Replicas()
    disks.rules(sync_ms=5, crash="lost")
    deltas = [random.randint(20, 30), -random.randint(10, 15), random.randint(2, 5)]
    for delta in deltas:
        await sleep(ROUND_MS)
        await replicas.change("n2", "add", delta=delta)
    await restart_alone("n2")
    await replicas.change("n2", "add", delta=1)
    await heal(ROUND_MS)
    story = f"n2 added {deltas}, restarted, and added 1."
    await replicas.expect("survives-restart", story, sum(deltas) + 1)
    # The file now holds two equal lines, and whatever the first recovery has written to it.
    await replicas.change("n2", "add", delta=1)
    await restart_alone("n2")
    await replicas.change("n2", "add", delta=1)
    await replicas.change("n2", "add", delta=-2)
    await heal(ROUND_MS)
    story = f"n2 added {deltas}, restarted, added 1 twice, restarted again, and added 1 and -2."
    await replicas.expect("survives-restart", story, sum(deltas) + 1)
    happened(ok_operations=7, kills=1)


@scenario("n2 gossips during a slow sync, and then crashes", checks=["survives-restart"], seeds=1)
async def slow_sync():
    replicas = Replicas()
    disks.rules(sync_ms=ROUND_MS + 30, crash="lost")
    first = start(replicas.caller.call("n2", {"type": "add", "delta": 7}, timeout=ROUND_MS))
    await sleep(ROUND_MS)
    await restart_alone("n2")
    allowed = [9] if (await first).ok else [2, 9]
    await replicas.change("n2", "add", delta=2)
    await heal(ROUND_MS)
    story = "n2 got an add of 7, and crashed sooner than a sync can end. It restarted and added 2."
    await replicas.expect("survives-restart", story, *allowed)
    happened(ok_operations=4, kills=1)


@scenario("Four nodes count while gossip is lost, duplicated and delayed", checks=["total"])
async def unreliable():
    cluster(nodes=4)
    disks.rules(sync_ms=20)
    disturb_gossip()
    load = workload.pn_counter(clients=8, rate=100, until=900, timeout=200)
    await load.run()
    await heal(SETTLE_MS)
    await load.finish()
    check.pn_counter("total", load)
    happened(ok_operations=50, faults=1)


@scenario("A node counts many large deltas, four at a time, and restarts again and again", checks=["survives-restart"], seeds=1)
async def long_log():
    replicas = Replicas(nodes=1)
    disks.rules(sync_ms=5, crash="lost")
    deltas = numbers(large(), -(10**10), 10**10)
    for first in range(0, len(deltas), 4):
        await at_once([replicas.change("n1", "add", delta=delta) for delta in deltas[first:first + 4]])
    await crash("n1", 10)
    await sleep(50)
    await replicas.expect("survives-restart", f"n1 added {len(deltas)} deltas, four at a time, and restarted.", sum(deltas))
    total = sum(deltas)
    for delta in (0, 7, 7, -7):
        # Both clients use the same msg_id, and the second add arrives during the sync of the first.
        first = start(client().call("n1", {"type": "add", "delta": delta}))
        await sleep(3)
        await client().call("n1", {"type": "add", "delta": delta})
        await first
        await crash("n1", 10)
        await sleep(50)
        story = f"The value was {total}. Two new clients each added {delta}, 3 ms apart, and n1 restarted."
        total += 2 * delta
        await replicas.expect("survives-restart", story, total)
    replicas.caller.send("n1", {"type": "add", "delta": -1})
    await sleep(2)
    read = await replicas.caller.call("n1", {"type": "read"})
    await crash("n1", 10)
    await sleep(50)
    is_old = read.ok and read.body.get("value") == total
    story = f"During an add of -1, a read got {text(read.body)}, and n1 restarted."
    await replicas.expect("survives-restart", story, total - 1, *([total] if is_old else []))
    happened(operations=130, kills=1)
