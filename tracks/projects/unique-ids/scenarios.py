"""Clients request IDs while nodes are partitioned and crash, and while their clocks jump."""
from lib.adversary import Adversary
from lib.available import PARTITIONS
from lib.evidence import happened
from lib.generated_ids import Clients
from lib.outside import show_costs
from sim import clock, cluster, constant, disks, fault, heal, hunt, net, random, scenario, sleep, start, wait_for

CHECKS = ["answered", "unique"]


def begin(count):
    # Clients are 1 ms away, so a request that starts when another one ends is certainly handled after it.
    return Clients(cluster(nodes=count, clients=constant(1)))


# Stage 1


@scenario("Clients request IDs from one node", checks=CHECKS)
async def one_node():
    clients = begin(1)
    await clients.one_by_one("n1", 3)
    await clients.generate(["n1"] * 10)
    clients.judge()
    happened(operations=13)


# Stage 2


@scenario("Three nodes are partitioned, and get 1,000 requests per second", checks=CHECKS)
async def partition():
    clients = begin(3)
    net.partition(["n1"], ["n2"], ["n3"])
    await clients.load(clients=6, rate=1000, until=150)
    await heal(0)
    await clients.generate(clients.nodes)
    clients.judge()
    show_costs()
    happened(operations=6, cuts=1)


@scenario("Twelve nodes get requests at the same moment", checks=CHECKS)
async def twelve_nodes():
    clients = begin(12)
    # Without a separator, n1's 11th ID and n11's first ID are both "n111".
    await clients.generate(clients.nodes * 2 + ["n1"] * 20)
    clients.judge()
    happened(operations=44)


async def attack(clients, contract):
    async def generate(node):
        await clients.generate([node])
        return clients.ops[-1].ok

    await Adversary(clients.nodes, contract, generate).run()
    await clients.generate(clients.nodes)


async def hunt_unique(contract):
    clients = begin(random.choice([3, 3, 12]))
    disks.rules(sync_ms=1, crash="lost")
    await attack(clients, contract)
    clients.judge()


hunt("hunt_partitions", "Partitions come at any moment", CHECKS, hunt_unique, PARTITIONS)


# Stage 3


async def restart(nodes, down_ms):
    fault.power_cut(nodes)
    await sleep(down_ms)
    for node in nodes:
        fault.restart(node)


@scenario("One node restarts, and then all three", checks=CHECKS)
async def restarts():
    clients = begin(3)
    disks.rules(sync_ms=1, crash="lost")
    victim = random.choice(clients.nodes)
    net.isolate(victim)
    for crashing in [[victim], [victim], clients.nodes, clients.nodes]:
        await clients.generate(clients.nodes * 3)
        await restart(crashing, 10)
    await heal(0)
    await clients.generate(clients.nodes * 3)
    clients.judge()
    happened(operations=45, kills=4)


RESTARTS = PARTITIONS.but(outages=["partition", "isolation", "down"], crashes=["one", "all"], down_ms=10)
hunt("hunt_restarts", "Nodes restart at any moment", CHECKS, hunt_unique, RESTARTS)


# Stage 4

SORTABLE = [*CHECKS, "size", "sorted"]


@scenario("A busy node and two quiet nodes are partitioned", checks=SORTABLE)
async def sortable():
    clients = begin(3)
    busy, quiet, other = random.sample(clients.nodes, 3)
    clock.skew(busy, 50)
    clock.skew(quiet, -50)
    net.partition([busy], [quiet], [other])
    await clients.generate([busy] * 300 + [quiet, other])
    await clients.one_by_one(busy, 3)
    for node in [quiet, other, busy, other, quiet]:
        await sleep(1001)
        await clients.one_by_one(node, 2)
    await heal(0)
    await clients.generate(clients.nodes)
    clients.judge_sortable(in_cluster=True)
    happened(operations=300, cuts=1)


async def restart_in_order(skew_ms: int) -> None:
    clients = begin(2)
    disks.rules(sync_ms=1, crash="lost")
    victim, other = random.sample(clients.nodes, 2)
    if skew_ms:
        clock.skew(victim, skew_ms)
        clock.skew(other, -skew_ms)
    for _ in range(2):
        await clients.generate([victim] * 15)
        await restart([victim], 10)
        await clients.one_by_one(victim, 2)
        await sleep(1001)
        await clients.one_by_one(other, 2)
        await sleep(1001)
    await heal(0)
    await clients.generate(clients.nodes)
    clients.judge_sortable(in_cluster=True)
    happened(operations=38, kills=2)


@scenario("IDs stay in order when a node restarts", checks=SORTABLE)
async def sortable_restart():
    await restart_in_order(0)


@scenario("A node whose clock is ahead restarts, and another node's clock is behind", checks=SORTABLE)
async def skewed_restart():
    await restart_in_order(50)


async def hunt_sorted(contract, sync_ms=1, crash="lost"):
    clients = begin(random.choice([3] * 7 + [12]))
    disks.rules(sync_ms=sync_ms, sector=4, crash=random.choice(["lost", crash]))
    for node in clients.nodes:
        clock.skew(node, random.choice([-50, 0, 50]))
    await attack(clients, contract.but(waiting=random.choice([30, 300]), waiting_per_node=300))
    clients.judge_sortable(in_cluster=not contract.terms["jump_ms"])


hunt("hunt_order", "IDs stay in order while nodes restart", SORTABLE, hunt_sorted, RESTARTS.but(calm_ms=2000))


# Stage 5

HOUR_MS = 3_600_000


@scenario("A clock jumps back and forward", checks=SORTABLE)
async def clock_jumps():
    clients = begin(2)
    node = random.choice(clients.nodes)
    # One request takes 2 ms, so the first jump makes the clock repeat milliseconds in which the node made IDs.
    for jump in [-10, -random.randint(2000, 9000), HOUR_MS, -HOUR_MS, -HOUR_MS]:
        await clients.one_by_one(node, 6)
        clock.jump(node, jump)
    await clients.generate(clients.nodes * 20)
    await heal(0)
    await clients.one_by_one(node, 2)
    clients.judge_sortable(in_cluster=False)
    happened(operations=70, clock_faults=5)


hunt("hunt_clocks", "Clocks jump at any moment", SORTABLE, hunt_sorted, PARTITIONS.but(jump_ms=HOUR_MS))


# Stage 6


@scenario("A clock jumps back while its node is down, and syncs are slow", checks=SORTABLE)
async def jump_while_down():
    clients = begin(2)
    disks.rules(sync_ms=10, crash="lost")
    node = random.choice(clients.nodes)
    net.isolate(node)
    # The second restart finds the clock still behind, and the third follows IDs from a clock that was far ahead.
    for count, ahead, back in [(3, 0, 60_000), (150, 0, 0), (3, HOUR_MS, HOUR_MS)]:
        clock.jump(node, ahead)
        await clients.generate([node] * count)
        fault.kill(node)
        clock.jump(node, -back)
        await sleep(10)
        fault.restart(node)
    await heal(0)
    await clients.one_by_one(node, 3)
    clients.judge_sortable(in_cluster=False)
    happened(operations=150, kills=3)


@scenario("A node crashes in the middle of its work, and its writes are torn", checks=SORTABLE)
async def torn_writes():
    clients = begin(1)
    disks.rules(sync_ms=10, sector=4, crash="torn")
    await clients.generate(["n1"])
    moments = [{"after": "disk", "nth": nth} for nth in (1, 2, 3)] + [{"before": "disk.sync"}, {"after": "send"}] * 2
    for moment in random.sample(moments, len(moments)):
        # After a jump forward, whatever the node has saved about its IDs is out of date.
        clock.jump("n1", HOUR_MS)
        fault.crash("n1", **moment)
        requests = start(clients.generate(["n1"] * 3))
        await wait_for(crashed="n1", timeout=100)
        fault.cancel("n1")
        fault.kill("n1")
        await requests
        # Two jumps take the clock behind the IDs of the round before, so the node needs what it had saved earlier.
        clock.jump("n1", -HOUR_MS)
        await sleep(10)
        clock.jump("n1", -HOUR_MS)
        fault.restart("n1")
        await clients.generate(["n1"])
        # The clock catches up, so that the next round's jump goes beyond all earlier IDs.
        for _ in range(2):
            clock.jump("n1", HOUR_MS)
    await heal(0)
    await clients.generate(["n1"])
    clients.judge_sortable(in_cluster=False)
    happened(operations=25, kills=7)


@scenario("A clock jumps forward during a sync, and back after a crash", checks=SORTABLE)
async def jump_during_sync():
    clients = begin(1)
    disks.rules(sync_ms=10, crash="lost")
    await clients.generate(["n1"])
    # A further request can make the node save again, and so hide what the first sync has left out.
    for during, after in [(0, 0), (1, 0), (0, 1), (3, 1)]:
        clock.jump("n1", HOUR_MS)
        first = start(clients.generate(["n1"]))
        await wait_for(disk="sync", node="n1", timeout=100)
        await sleep(random.randint(1, 7))
        clock.jump("n1", HOUR_MS)
        await clients.generate(["n1"] * during)
        await first
        await clients.one_by_one("n1", after)
        fault.kill("n1")
        clock.jump("n1", -HOUR_MS)
        await sleep(10)
        fault.restart("n1")
        await clients.generate(["n1"])
        # The clock catches up, so that the next round's first jump goes beyond all earlier IDs.
        clock.jump("n1", HOUR_MS)
    clients.judge_sortable(in_cluster=False)
    happened(operations=15, kills=4)


EVERYTHING = RESTARTS.but(jump_ms=HOUR_MS, crashes_in_handlers=True)
hunt("hunt_everything", "Nodes crash and clocks jump at any moment", SORTABLE, hunt_sorted, EVERYTHING, 10, "torn", weight=4)
