"""Small scenarios that together make every kind of random choice, in the API of the first release.

Commit 516774d recorded each of them with `node.py`, so this file must not change:
./dev run TASK node.py --scenario NAME --record NAME.json
"""
from sim import activity, actor, actor_reply, check, client, cluster, constant, disks, exponential, fault
from sim import gather, heal, moment, net, random, scenario, service, sleep, trace, uniform, workload


def finish():
    check("ran", trace.troubles() == [], says="a node raised an error")
    activity(True)


async def spread(caller, times):
    for _ in range(times):
        caller.send("n1", {"type": "spread"})
        await sleep(20)


def acknowledge(msg):
    actor_reply(msg, {"type": msg["body"]["type"] + "_ok"})


async def run_workloads(kinds, **options):
    for kind in kinds:
        await kind(clients=2, nodes=["server"], ops_max=8, until=60000, **options).run()


@scenario("Partitions of every shape", checks=["ran"])
async def partitions():
    cluster(nodes=7, latency=constant(1))
    caller = client()
    for shape in ["one", "minority", "minority-third", "majority", "halves", "ring", "bridge", "one-way"]:
        cut = net.partition(shape)
        await spread(caller, 1)
        net.mend(cut)
    net.flap("halves", on=10, off=10)
    await spread(caller, random.randint(2, 4))
    finish()


@scenario("Faults of messages", checks=["ran"])
async def messages():
    cluster(nodes=3, latency=exponential(3))
    actor("sink", lambda msg: None)
    caller = client()
    net.loss(1, 5)
    net.duplicate(1, 3)
    net.reorder(1, 2, 30)
    net.corrupt(1, 3)
    net.link("n1", "n2", uniform(1, 9), loss=(1, 3))
    await spread(caller, 5)
    await heal(100)
    net.authenticated(False)
    fault.lies("n1", silent=(1, 4), replay=(1, 3), forge=(1, 3))
    await gather(moment(delivered="note", timeout=100), spread(caller, 4))
    net.corrupt(1, 2, detected=False, everywhere=True)
    for number in range(6):
        caller.send("sink", {"type": "note", "value": number})
    await sleep(50)
    finish()


@scenario("Segments of a connection, and a torn write", checks=["ran"])
async def machines():
    disks.rules(crash="torn", sector=1)
    cluster(nodes=1, clients=uniform(1, 9))
    caller = client()
    await caller.rpc("n1", {"type": "store"})
    net.link("c1", "n1", chunk=(1, 7), loss=(1, 5))
    conn = await caller.connect("n1")
    conn.write("x" * 40)
    conn.end()
    await sleep(3000)
    fault.kill("n1")
    finish()


@scenario("Maelstrom's workloads, in an open loop", checks=["ran"])
async def maelstrom_workloads():
    cluster(nodes=1)
    actor("server", acknowledge)
    w = workload
    await run_workloads([w.echo, w.unique_ids, w.broadcast, w.g_set, w.g_counter, w.pn_counter], rate=100)
    await run_workloads([w.lin_kv, w.txn_list_append, w.txn_rw_register, w.kafka], rate=100, arrivals="poisson")
    finish()


@scenario("The other workloads, in a closed loop", checks=["ran"])
async def other_workloads():
    cluster(nodes=1)
    actor("server", acknowledge)
    w = workload
    await run_workloads([w.queue, w.lock, w.election, w.cache], think=uniform(1, 9))
    await run_workloads([w.proxy, w.file, w.search, w.job, w.stream], think=exponential(5))
    finish()


@scenario("Choices that have only one possible result", checks=["ran"])
async def single_values():
    cluster(nodes=2, program="push-pull")
    actor("server", acknowledge)
    await run_workloads([workload.lin_kv], values=1, rate=100)
    await run_workloads([workload.txn_list_append], key_count=1, max_txn_length=1, rate=100)
    await run_workloads([workload.cache], keys=1, put_one_in=1, rate=100)
    await run_workloads([workload.proxy], users=1, post_percent=100, repeat_percent=0, rate=100)
    await sleep(500)
    finish()


@scenario("Modules that sample some of their peers", checks=["ran"])
async def sampling_modules():
    cluster(nodes=10, program="random-cast", latency=constant(1))
    await client().rpc("n1", {"type": "broadcast", "message": 1})
    await sleep(50)
    finish()


@scenario("Modules that shuffle all their peers", checks=["ran"])
async def shuffling_modules():
    cluster(nodes=5, program="probe-node", latency=constant(1))
    net.cut("n1", "n2")
    await sleep(3000)
    finish()


@scenario("Modules that draw numbers and delays", checks=["ran"])
async def drawing_modules():
    cluster(nodes=1, program="backoff-client", latency=constant(1))
    for name in ["queue-server", "auditor", "seq-kv", "lww-kv"]:
        service(name)
    fault.pause("queue-server")
    caller = client()
    caller.send("n1", {"type": "price"})
    for number in range(8):
        await caller.call("auditor", {"type": "audit", "order": number, "id": number})
        for store in ["seq-kv", "lww-kv"]:
            await caller.call(store, {"type": "write", "key": 1, "value": number})
            await client().call(store, {"type": "read", "key": 1})
    await sleep(2000)
    finish()
