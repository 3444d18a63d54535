"""Clients run transactions at nodes that must respond even when they're cut off."""
from typing import Any

from lib.adversary import Adversary
from lib.available import LONG_PARTITION_MS, PARTITIONS, RECOVERY_MS, UNRELIABLE
from lib.available import changing_partitions, unreliable_network, without_storm
from lib.available_stores import Clients, agree, arrived, intermediate_read, name, newest_wins, no_dirty_write
from lib.available_stores import results, shown
from lib.evidence import happened
from lib.habits import chance, some_of
from lib.outside import show_costs, show_recovery
from sim import check, clock, cluster, constant, gather, heal, hunt, net, now, random, scenario, sleep, start, uniform

CHECKS = ["answered", "reads"]


def begin(count):
    # Clients are 1 ms away, so a request that starts when another one ends is certainly handled after it.
    return Clients(cluster(nodes=count, latency=uniform(1, 50), clients=constant(1), workers=512))


# Stage 1


@scenario("One client runs transactions, and then two clients", checks=CHECKS)
async def one_node():
    clients, latest = begin(1), {}
    for steps in [
        [["r", 101, None], ["w", 101, 6], ["r", 101, None], ["r", 102, None]],
        [["r", 101, None], ["w", 102, 0], ["w", 101, 9], ["w", 101, 4]],
        [["r", 102, None], ["r", 101, None]],
    ]:
        op = await clients.run("n1", steps)
        for kind, key, value in results(op):
            if kind == "w":
                latest[key] = value
            reason = f"{name(op)} read {shown(value)} from key {key} (expected: {shown(latest.get(key))})."
            check("reads", value == latest.get(key), reason, clients.ops[:])
    await clients.load(clients=2, rate=1000, until=40)
    clients.judge()
    happened(operations=10)


# Stage 2

CLUSTER = [*CHECKS, "traffic"]
REPLICATION_MS = 5000


async def play(clients, work, **least):
    """Returns whether the history is fit for further checks."""
    if not await without_storm(work):
        return False
    happened(**least)
    return clients.judge()


@scenario("Both nodes write the same keys at the same moment", checks=[*CLUSTER, "replicated", "no-dirty-writes"])
async def concurrent_writes():
    clients = begin(2)

    async def work():
        await gather(clients.write("n1", [100]), clients.write("n2", [101, 102]))
        for first in range(110, 140, 5):
            keys = list(range(first, first + 4))
            # The opposite orders expose a program that puts single writes in order, and not whole transactions.
            await gather(clients.write("n1", keys), clients.write("n2", keys[::-1]))
            if first % 2:
                await clients.write(random.choice(clients.nodes), keys)
        await sleep(REPLICATION_MS)
        await clients.settle(0, "5 s after the last write", {"replicated": arrived, "no-dirty-writes": no_dirty_write})

    await play(clients, work(), operations=15)


@scenario("The two nodes are partitioned", checks=CLUSTER)
async def partition():
    clients = begin(2)

    async def work():
        net.partition(["n1"], ["n2"])
        await clients.load(clients=4, rate=1000, until=50)
        await heal(300)
        await clients.load(clients=2, rate=100, until=100)

    await play(clients, work(), operations=6, cuts=1)


async def attack(clients, contract):
    """Returns whether the history is fit for further checks."""
    keys = list(range(random.choice([2, 5, 30, 90, 300])))
    steps_max = min(len(keys) + 1, random.choice([2, 4, 30]))
    # A later value needn't be higher. In some runs, each key counts from 0, so that different keys have equal values.
    counts_per_key = chance(0.25)
    direction = random.choice([1, -1])
    counts = {}

    def some_keys():
        return [random.choice(keys) for _ in range(random.randint(1, steps_max))]

    def new_value(key: int) -> int:
        counts[key] = counts.get(key, -1) + 1
        clients.last_value += direction
        return counts[key] if counts_per_key else clients.last_value

    async def write(node):
        steps = [["r", key, None] for key in some_keys()]
        for step in random.sample(steps, random.randint(1, len(steps))):
            step[0], step[2] = "w", new_value(step[1])
        return (await clients.run(node, steps)).ok

    def look(node: str) -> Any:
        """A fractured read shows only in keys that were written together."""
        recent = {step[1] for op in clients.ops[-random.choice([3, 30]):] for step in op.request["txn"]}
        return clients.read(node, some_of(sorted(recent))[:30] if recent and chance(0.5) else some_keys())

    await write("n1")
    contract = contract.but(waiting_per_node=1, long_streams=contract.terms["long_streams"] if steps_max < 30 else 0)
    await Adversary(clients.nodes, contract, write, look).run()
    # Without a read of some write, the checks have nothing to judge.
    await clients.read("n1", sorted(counts))
    return clients.judge()


hunt("hunt_partitions", "Partitions come at any moment", CHECKS, lambda: attack(begin(2), PARTITIONS))


# Stage 3


@scenario("Transactions write a key several times, while the other node reads it", checks=[*CLUSTER, "read-committed"])
async def intermediate_values():
    clients = begin(2)

    async def work():
        await gather(clients.write("n1", [100] * 4), clients.write("n2", [101] * 4))
        load = start(clients.load(clients=4, rate=80, until=1500, key_count=3, max_txn_length=6))
        await sleep(800)
        net.partition(["n1"], ["n2"])
        await sleep(300)
        await heal(0)
        await load
        await sleep(1000)
        await gather(*[clients.read(node, [100, 101]) for node in clients.nodes])
        show_costs()

    if await play(clients, work(), operations=30, cuts=1):
        # The ready-made check finds an intermediate read too, but its message doesn't name the values.
        problem = intermediate_read(clients)
        if problem:
            check("read-committed", False, *problem)
        else:
            check.txn_rw_register("read-committed", models=["read-committed"])


async def hunt_committed():
    if await attack(begin(2), PARTITIONS):
        check.txn_rw_register("read-committed", models=["read-committed"])


hunt("hunt_anomalies", "Transactions meet while partitions come and go", [*CHECKS, "read-committed"], hunt_committed)


# Stage 4

AGREEMENT = {"replicated": agree, "newest-wins": newest_wins, "no-dirty-writes": no_dirty_write}


def begin_with_wrong_clocks():
    clients = begin(3)
    for node, ms in zip(random.sample(clients.nodes, 3), [-60_000, 0, 60_000]):
        clock.skew(node, ms)
    return clients


async def recover(clients):
    await heal(0)
    return await clients.settle(RECOVERY_MS, "10 s after the last write and the last fault", AGREEMENT)


@scenario("Nodes with wrong clocks overwrite each other's values", checks=[*CLUSTER, *AGREEMENT])
async def overwrites():
    clients = begin_with_wrong_clocks()

    async def work():
        # One node is far busier than the others, so a number that each node counts for itself can't order the writes.
        for _ in range(5):
            await clients.write("n1", [100])
        for number, node in enumerate(clients.nodes):
            await clients.write(node, [110 + 2 * number, 111 + 2 * number])
        if await recover(clients) is None:
            return
        for number in range(3):
            await clients.write(clients.nodes[number - 1], [110 + 2 * number])
            await clients.write(clients.nodes[number - 2], [111 + 2 * number])
        await recover(clients)

    await play(clients, work(), operations=10)


@scenario("Every node is cut off for 20 seconds", checks=[*CLUSTER, *AGREEMENT])
async def long_partition():
    clients = begin_with_wrong_clocks()

    async def work():
        net.partition(["n1"], ["n2"], ["n3"])
        ends = now() + LONG_PARTITION_MS
        for first in (100, 110, 120):
            for own_key, node in enumerate(clients.nodes, first + 2):
                await clients.write(node, [first, first + 1, own_key])
            await sleep(3000)
        await sleep(max(0, ends - now()))
        show_recovery(await recover(clients), at_most=RECOVERY_MS)

    await play(clients, work(), operations=9, cuts=1)


async def unreliable_load(clients, **options):
    unreliable_network()
    await gather(clients.load(rate=50, until=2000, **options), changing_partitions(2400))
    await recover(clients)


@scenario("Partitions come and go, and messages are lost, duplicated and delayed", checks=[*CLUSTER, *AGREEMENT])
async def unreliable():
    clients = begin_with_wrong_clocks()
    await play(clients, unreliable_load(clients, max_writes_per_key=6), operations=20, cuts=1)


async def hunt_agreement(is_atomic):
    # Only clocks that agree give equal timestamps.
    clients = begin_with_wrong_clocks() if random.random() < 0.7 else begin(3)
    if await attack(clients, UNRELIABLE):
        await recover(clients)
        if is_atomic:
            check.read_atomic("read-atomic")


hunt("hunt_network", "The network fails at any moment", [*CHECKS, *AGREEMENT], hunt_agreement, False, weight=2)


# Stage 5


@scenario("Clients read while two nodes catch up on large transactions", checks=[*CLUSTER, *AGREEMENT, "read-atomic"])
async def catching_up():
    clients = begin_with_wrong_clocks()
    writer, *readers = random.sample(clients.nodes, 3)

    async def keep_reading(node, keys):
        for _ in range(25):
            if all(value is not None for value, _ in (await clients.read(node, keys)).values()):
                return
            await sleep(20 if len(clients.ops) < 30 else 100)

    async def work():
        cut, ends = net.isolate(writer), []
        # With these sizes, a program that cuts its backlog into pieces of a round size splits some transaction.
        for number, size in enumerate([2, 7, 30, 13, 29, 27], 1):
            await clients.write(writer, list(range(100 * number, 100 * number + size)))
            ends += [100 * number, 100 * number + size - 1]
        await sleep(200)
        unreliable_network()
        net.heal(cut)
        await gather(*[keep_reading(node, ends) for node in readers])
        await recover(clients)

    if await play(clients, work(), operations=8, cuts=1):
        check.read_atomic("read-atomic")


@scenario("Transactions over a few keys run in an unreliable network", checks=[*CLUSTER, *AGREEMENT, "read-atomic"])
async def few_keys():
    clients = begin_with_wrong_clocks()
    work = unreliable_load(clients, key_count=5, min_txn_length=3, max_txn_length=6)
    if await play(clients, work, operations=20, cuts=1):
        check.read_atomic("read-atomic")


hunt("hunt_fractures", "Clients read while the network fails", [*CHECKS, *AGREEMENT, "read-atomic"], hunt_agreement, True, weight=4)
