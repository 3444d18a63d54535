"""Clients broadcast numbers, and every number must reach every node."""
from lib.adversary import Adversary
from lib.available import LONG_PARTITION_MS, RECOVERY_MS, UNRELIABLE
from lib.available import changing_partitions, unreliable_network, without_storm
from lib.broadcasts import Clients
from lib.contracts import Contract
from lib.evidence import happened
from lib.habits import chance, some_of
from lib.outside import FIRST_VALUE, show_recovery
from lib.requests import open_loop
from sim import check, cluster, constant, fault, figure, gather, heal, hunt, measure, net, now, random, scenario, sleep
from sim import start, uniform, wait_for

CHECKS = ["answered", "delivered", "exact"]


def begin(count, latency=None):
    # A program may keep one handler waiting for each value that it still has to deliver.
    return Clients(cluster(nodes=count, latency=latency or uniform(1, 20), workers=512))


# Stage 1


@scenario("Clients broadcast and read at one node", checks=CHECKS)
async def one_node():
    clients = begin(1)
    await clients.load(clients=2, rate=10, until=3000)
    await clients.send_grid()
    await clients.wait_for_values(1000, "1 s after the last broadcast")
    clients.judge()
    happened(operations=15)


# Stage 2


async def play(clients, work, **least):
    if await without_storm(work):
        clients.judge()
        happened(**least)


@scenario("Each of five nodes gets one value", checks=[*CHECKS, "traffic"])
async def one_value_each():
    clients = begin(5)

    async def work():
        await clients.send_grid()
        # No other value is under way, so later traffic can't hide a value that got stuck.
        for node, value in zip(random.sample(clients.nodes, 5), [17, 0, 5, 1000, 3]):
            await clients.broadcast(node, value)
            if await clients.wait_for_values(5000, "5 s later") is None:
                return

    await play(clients, work(), operations=10)


@scenario("Clients broadcast and read at five nodes", checks=[*CHECKS, "traffic"])
async def five_nodes():
    clients = begin(5)

    async def work():
        await clients.load(rate=10, until=5000)
        await clients.wait_for_values(5000, "5 s after the last broadcast")

    await play(clients, work(), operations=30)


# Stage 3


async def recover(clients):
    await heal(0)
    return await clients.wait_for_values(RECOVERY_MS, "10 s after the faults ended")


@scenario("One node after the other is cut off", checks=[*CHECKS, "traffic"])
async def cut_off():
    clients = begin(5)

    async def work():
        await clients.send_grid()
        for number, node in enumerate(random.sample(clients.nodes, 5)):
            other = random.choice([name for name in clients.nodes if name != node])
            net.isolate(node)
            # The two sides have equally many values, and the newest value has the smallest number.
            value = FIRST_VALUE + 100 - 2 * number
            await gather(clients.broadcast(node, value), clients.broadcast(other, value - 1))
            await sleep(random.randint(1100, 1500))
            if await recover(clients) is None:
                return

    await play(clients, work(), operations=10, cuts=1)


@scenario("Partitions come and go, and messages are lost, duplicated and delayed", checks=[*CHECKS, "traffic"])
async def unreliable():
    clients = begin(5)

    async def work():
        unreliable_network()
        await gather(clients.load(rate=40, until=4000), changing_partitions(4000))
        await recover(clients)

    await play(clients, work(), operations=30, cuts=1)


@scenario("A partition lasts 20 seconds", checks=[*CHECKS, "traffic"])
async def long_partition():
    clients = begin(5)

    async def work():
        await clients.send_grid()
        net.partition("halves")
        began = now()
        await open_loop(40, 400, lambda number: clients.broadcast(random.choice(clients.nodes), FIRST_VALUE + number))
        await sleep(began + LONG_PARTITION_MS - now())
        show_recovery(await recover(clients), at_most=RECOVERY_MS)

    await play(clients, work(), operations=40, cuts=1)


async def recover_under_load(clients: Clients) -> None:
    """New values must not keep the old ones waiting."""
    senders = some_of(clients.nodes)[:2]
    pause = random.choice([50, 100])
    ended = []

    async def keep_broadcasting() -> None:
        value = FIRST_VALUE + 2000
        while not ended:
            value += 1
            await clients.broadcast(senders[value % len(senders)], value)
            await sleep(pause)

    load = start(keep_broadcasting())
    ended.append(await recover(clients))
    await load


async def hunt_values(sizes, contract, latency=None):
    clients = begin(random.choice(sizes), latency)
    count = random.choice([2, 10, 100, 400])
    # A program may send ranges of values, or their sum.
    pool = random.choice([range(FIRST_VALUE, FIRST_VALUE + 1000), range(FIRST_VALUE, FIRST_VALUE + count), range(count + 1)])
    values = random.sample(pool, count)
    if chance(0.3):
        values.sort(reverse=True)
    topologies = random.choice([0, 0, 0.3])

    async def broadcast(node):
        return bool(values) and await clients.broadcast(node, values.pop())

    async def look(node):
        if random.random() < topologies:
            await clients.send_grid([node])
        elif random.random() < 0.2:
            await clients.read(node)

    await clients.send_grid()
    await Adversary(clients.nodes, contract, broadcast, look).run()
    if chance(0.3):
        await recover_under_load(clients)
    if await recover(clients) is not None and len(clients.nodes) <= 5 and chance(0.5):
        # A link may have got stuck, although it has delivered everything so far.
        await clients.broadcast(random.choice(clients.nodes), FIRST_VALUE + 1000)
        await clients.wait_for_values(RECOVERY_MS, "10 s later")
    clients.judge()
    if not clients.confirmed():
        # The shortest runs broadcast nothing, so they have no values to judge.
        check("exact", True)


hunt("hunt_network", "The network fails at any moment", CHECKS, hunt_values, [2, 3, 4, 5, 5, 5], UNRELIABLE, weight=30)


# Stage 4

# Maelstrom runs the load for 20 s and counts messages for 10 s more. These runs keep that ratio.
LOAD_MS, SETTLE_MS = 3000, 1500
# About 300 operations at 30 messages each make 9,000 messages, and the clients' messages add 700.
# A program that sends 13,000 has missed both budgets by far, and the rest of its run would only cost time.
HOPELESS = 13_000


def check_latency(name, item, limit):
    took, op, read = item
    if took < limit:
        check("latency", True)
        return
    reason = f"The {name} latency was {took:,.0f} ms (expected: under {limit:,} ms). A client broadcast "
    reason += f"{op.request['message']} at {op.node} at {op.sent_at:,.0f} ms, and a read at {read.node} still missed it at "
    reason += f"{read.done_at:,.0f} ms. Every hop takes 100 ms, plus the time that a value waits."
    check("latency", False, reason, [op, read])


async def under_load(messages, median, highest, qualifier=""):
    clients, stopped = begin(25, constant(100)), []

    async def stop_hopeless_run():
        await wait_for(sent=True, nth=HOPELESS)
        stopped.append(now())
        fault.power_cut()

    start(stop_hopeless_run())
    await clients.load(rate=100, until=LOAD_MS)
    await sleep(SETTLE_MS)
    cost = measure.messages_per_operation(per=["broadcast", "read"])
    await clients.wait_for_values(2000 - SETTLE_MS, "2 s after the last operation")
    if stopped:
        reason = f"{HOPELESS:,} messages had been sent at {stopped[0]:,.0f} ms, so the run was stopped. With under {messages} "
        check("traffic", False, reason + f"messages per operation, the whole run has about {messages * 300:,} at most.")
        happened(operations=25)
        return
    if cost.get("value") is not None:
        reason = f"The nodes sent each other {cost['messages']:,} messages for {cost['calls']} operations. That is "
        check("traffic", cost["value"] < messages, reason + f"{cost['value']:.1f} per operation (expected: under {messages}).")
        figure(f"messages per operation{qualifier}", round(cost["value"], 2), at_most=messages)
    reads = clients.judge()
    latencies = clients.latencies(reads) if reads else []
    if latencies:
        for name, item, limit in [("median", latencies[len(latencies) // 2], median), ("highest", latencies[-1], highest)]:
            check_latency(name, item, limit)
            figure(f"{name} latency{qualifier}", round(item[0]), "ms", at_most=limit)
    happened(operations=150)


@scenario("25 nodes must be fast (challenge 3d)", checks=[*CHECKS, "traffic", "latency"])
async def fast():
    await under_load(messages=30, median=400, highest=600)


@scenario("25 nodes are partitioned", checks=[*CHECKS, "traffic"])
async def large_partition():
    clients = begin(25, constant(100))

    async def work():
        net.partition("halves")
        await clients.load(rate=20, until=2000)
        await recover(clients)

    await play(clients, work(), operations=25, cuts=1)


ONE_PARTITION = Contract(outages=["partition"], calm_ms=1, faults=1, recovery_ms=500, waiting=2, waiting_per_node=1)
hunt("hunt_large", "25 nodes are partitioned at any moment", CHECKS, hunt_values, [25], ONE_PARTITION, constant(100), weight=2)


# Stage 5


@scenario("25 nodes must send few messages (challenge 3e)", checks=[*CHECKS, "traffic", "latency"])
async def cheap():
    await under_load(messages=20, median=1000, highest=2000, qualifier=" in stage 5")
