"""Clients add to a counter at all nodes, and all nodes must end up with the right total."""
from lib.adversary import Adversary
from lib.available import LONG_PARTITION_MS, PARTITIONS, RECOVERY_MS, UNRELIABLE
from lib.available import changing_partitions, unreliable_network, without_storm
from lib.counters import Clients
from lib.evidence import happened
from lib.habits import chance, some_of
from lib.outside import show_costs, show_recovery
from sim import check, cluster, constant, disks, fault, figure, gather, heal, hunt, measure, net, random, scenario
from sim import service, sleep, start, uniform, wait_for, workload

SLOW_SYNC_MS = 10
# With slow syncs, so many adds outlast a timer of 5 s.
TELLING_ADDS_MAX = 500
CHECKS = ["answered", "total", "traffic"]


def begin(count, slowest=5, sync_ms=1):
    # Clients are 1 ms away, so a request that starts when another one ends is certainly handled after it.
    nodes = cluster(nodes=count, latency=uniform(1, slowest), clients=constant(1), workers=512)
    disks.rules(sync_ms=sync_ms, crash="lost")
    return Clients(nodes)


async def recover(clients):
    await heal(0)
    return await clients.wait_for_total(RECOVERY_MS, "10 s after the last add and the last fault")


async def play(clients, work, bounded=False, **least):
    if await without_storm(work):
        clients.judge(bounded)
        happened(**least)


# Stage 1


@scenario("Clients add and read at one node", checks=CHECKS)
async def one_node():
    clients = begin(1)
    service("seq-kv")

    async def work():
        await clients.wait_for_total(0, "before the first add")
        for delta in [3, 0, 3, random.randint(1, 100)]:
            await clients.add("n1", delta)
        await gather(*[clients.add("n1", delta) for delta in [1, 2, 4]])
        await recover(clients)

    await play(clients, work(), operations=8)


# Stage 2


@scenario("Three nodes are partitioned, and may use seq-kv", checks=CHECKS)
async def three_nodes():
    clients = begin(3)
    service("seq-kv")

    async def work():
        load = start(clients.load(workload.g_counter, rate=100, until=1200))
        await sleep(400)
        net.partition(["n1"], ["n2"], ["n3"])
        await load
        await gather(*[clients.add(node, random.randint(1, 4)) for node in clients.nodes])
        await sleep(100)
        await recover(clients)

    await play(clients, work(), operations=20, cuts=1)


async def crash_after_telling(clients: Clients) -> None:
    """Keeps a node busy with adds until it sends to a peer, and then crashes it. A slow timer can't avoid this moment."""
    victim, peer = random.sample(clients.nodes, 2)
    adding = [True]

    async def keep_adding() -> None:
        for _ in range(TELLING_ADDS_MAX):
            if not adding or not await clients.add(victim, random.randint(5, 9)):
                return

    fault.crash(victim, after="send", to=peer)
    load = start(keep_adding())
    await wait_for(crashed=victim, timeout=TELLING_ADDS_MAX * SLOW_SYNC_MS)
    adding.clear()
    fault.cancel(victim)
    await restart(clients, [victim])
    # No peer has yet reminded the node of what it told them, so this add may take the place of a lost one.
    await clients.add(victim, 1)
    await load
    await recover(clients)


async def hunt_total(contract, lowest=0, has_store=False):
    count = 3 if has_store else random.choice([2, 2, 3, 3, 3, 4, 5])
    sync_ms = random.choice([1, SLOW_SYNC_MS, SLOW_SYNC_MS]) if contract.terms["crashes"] else 1
    clients = begin(count, sync_ms=sync_ms)
    if has_store:
        service("seq-kv")
    # With small deltas, a sum often returns to an earlier value.
    highest = random.choice([1, 9, 9])
    # Large deltas look like nothing else, and make sums with many digits.
    unit = random.choice([1, 100_003])
    if contract.terms["crashes"] and chance(0.2):
        contract = contract.but(outage_ms=LONG_PARTITION_MS)
    contract = contract.but(waiting_per_node=3, down_ms=random.choice([1, 20]))

    def add(node):
        return clients.add(node, unit * random.randint(max(lowest, -highest), highest))

    await Adversary(clients.nodes, contract, add, lambda node: clients.read([node])).run()
    await recover(clients)
    if chance(0.25):
        # A link may have got stuck, although it has delivered everything so far.
        await add(random.choice(clients.nodes))
        await recover(clients)
    if contract.terms["crashes"] and random.random() < 0.25:
        # Nodes that have been idle, even for long, must still help those that restart.
        await sleep(random.choice([0, 0, 0, 0, 60_000]))
        fault.power_cut(some_of(clients.nodes))
        await recover(clients)
    if sync_ms == SLOW_SYNC_MS and chance(0.1):
        await crash_after_telling(clients)
    clients.judge(bounded=lowest == 0 and not has_store)


HUNTED = ["answered", "total"]
hunt("hunt_partitions", "Partitions come at any moment", HUNTED, hunt_total, PARTITIONS.but(outages=["partition", "link"]), 0, True)


# Stage 3


@scenario("Partitions come and go, and messages are lost, duplicated and delayed", checks=[*CHECKS, "reads"])
async def unreliable():
    clients = begin(5)

    async def work():
        unreliable_network()
        await gather(clients.load(workload.g_counter, rate=40, until=3000), changing_partitions(3000))
        await recover(clients)

    await play(clients, work(), bounded=True, operations=30, cuts=1)


@scenario("Every node is cut off for 20 seconds", checks=[*CHECKS, "reads"])
async def long_partition():
    clients = begin(3)

    async def work():
        net.partition(["n1"], ["n2"], ["n3"])
        for _ in range(2):
            await gather(*[clients.add(node, random.randint(1, 9)) for node in clients.nodes])
            await clients.read(clients.nodes)
            await sleep(LONG_PARTITION_MS / 2 - 2000)
        await sleep(3000)
        show_recovery(await recover(clients), at_most=RECOVERY_MS)

    await play(clients, work(), bounded=True, operations=12, cuts=1)


hunt("hunt_network", "The network fails at any moment", [*HUNTED, "reads"], hunt_total, UNRELIABLE, weight=3)


# Stage 4


@scenario("The counter goes up and down in an unreliable network", checks=CHECKS)
async def up_and_down():
    clients = begin(3)

    async def work():
        # Every node's adds first reach all nodes, and are then taken back.
        await gather(*[clients.add(node, 50) for node in clients.nodes])
        if await recover(clients) is None:
            return
        unreliable_network()
        await gather(clients.load(workload.pn_counter, rate=40, until=2000), changing_partitions(2000))
        await gather(*[clients.add(node, -100) for node in clients.nodes])
        await sleep(400)
        await recover(clients)

    await play(clients, work(), operations=6)


hunt("hunt_negative", "The counter goes up and down while the network fails", HUNTED, hunt_total, UNRELIABLE, -9, weight=3)


# Stage 5


async def restart(clients, nodes):
    fault.power_cut(nodes)
    await sleep(50)
    for node in nodes:
        fault.restart(node)
    await clients.read(nodes)


@scenario("A node crashes while it's cut off, and then all nodes crash", checks=[*CHECKS, "reads"])
async def restarts():
    clients = begin(3, sync_ms=10)
    victim = random.choice(clients.nodes)

    async def work():
        for node in clients.nodes * 3:
            await clients.add(node, random.randint(1, 9))
        if await recover(clients) is None:
            return
        net.isolate(victim)
        for crashing in [[victim], [victim], clients.nodes]:
            await gather(*[clients.add(victim, random.randint(1, 9)) for _ in range(3)])
            await restart(clients, crashing)
        await recover(clients)

    await play(clients, work(), bounded=True, operations=9)


@scenario("A node crashes in the middle of its work", checks=[*CHECKS, "reads"])
async def crashes_while_adding():
    clients = begin(3, sync_ms=10)
    victim, peer, _ = random.sample(clients.nodes, 3)

    async def keep_adding(adding, pause):
        await sleep(pause)
        while adding and await clients.add(victim, random.randint(5, 9)):
            await sleep(pause)

    async def work():
        # With two clients, the node nearly always has an add that isn't on the disk yet.
        moments = [{"after": "send", "to": clients.caller.name, "nth": 2}, {"before": "disk.sync", "nth": 3}]
        for moment in [*moments, {"after": "send", "to": peer}]:
            adding = [True]
            fault.crash(victim, **moment)
            load = start(gather(keep_adding(adding, 0), keep_adding(adding, 3)))
            await wait_for(crashed=victim, timeout=1500)
            adding.clear()
            fault.cancel(victim)
            await restart(clients, [victim])
            await load
        # This add is smaller than any that the crash lost, and may take the place of a lost one in the node's numbering.
        await clients.add(victim, 1)
        await recover(clients)

    await play(clients, work(), bounded=True, operations=6, kills=3)


RESTARTS = UNRELIABLE.but(
    outages=[*UNRELIABLE.terms["outages"], "down"], outage_ms=2000, crashes=["one", "several", "all"], crashes_in_handlers=True,
)
hunt("hunt_crashes", "Nodes crash at any moment", [*HUNTED, "reads"], hunt_total, RESTARTS, weight=9)
hunt("hunt_everything", "The counter goes up and down while nodes crash", HUNTED, hunt_total, RESTARTS, -9, weight=6)


# Stage 6

# 16 nodes have 240 links. One message of 75 bytes per link and second makes 90,000 bytes in 5 s, and acknowledgements fit
# in too. A message with all 16 sums has about 260 bytes, so the budget has room for 770 of them, but not for 4 per link.
BYTES_MAX = 200_000


@scenario("16 nodes must send few bytes", checks=CHECKS)
async def small_messages():
    clients = begin(16, slowest=20)

    async def work():
        await clients.load(workload.pn_counter, rate=100, until=3000)
        await sleep(2000)
        cost = measure.bytes_per_operation()
        if cost.get("value") is not None:
            reason = f"The nodes sent each other {cost['bytes']:,} bytes (expected: at most {BYTES_MAX:,}): {cost['messages']:,} "
            reason += f"messages with {cost['bytes'] / max(1, cost['messages']):,.0f} bytes on average."
            check("traffic", cost["bytes"] <= BYTES_MAX, reason)
            figure("bytes between nodes", cost["bytes"], at_most=BYTES_MAX)
        show_costs()
        await clients.wait_for_total(0, "2 s after the last request")

    await play(clients, work(), operations=100)


async def hunt_sparse() -> None:
    clients = begin(16, slowest=20)
    for _ in range(random.randint(1, 6)):
        await clients.add(random.choice(clients.nodes), random.randint(-9, 9))
        await sleep(random.choice([0, 10, 300]))
    await recover(clients)
    clients.judge()
    happened(operations=1)


hunt("hunt_large", "16 nodes get only a few adds", HUNTED, hunt_sparse)
