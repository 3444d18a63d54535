"""Transactions span several nodes, which crash, pause and lose messages."""
from lib.adversary import HUNT_WORKERS, Adversary
from lib.contracts import Contract
from lib.evidence import happened
from lib.faults import crash
from lib.outside import outcome, show_costs, show_recovery
from lib.traffic import busiest, bytes_to
from lib.txn_clients import QUIET_MS, Transactions, reads
from sim import check, clock, cluster, disks, fault, gather, heal, hunt, measure, net, now, random, scenario, service
from sim import sleep, start, uniform, wait_for, workload

START_MS, RECOVER_MS = 1500, 3000
BASIC = ["responses", "commits"]


async def begin(count, groups, workers=64):
    nodes = cluster(nodes=count, latency=uniform(2, 8), workers=workers)
    service("lin-tso")
    disks.rules(sync_ms=1, crash="lost")
    await sleep(START_MS)
    return nodes, Transactions(groups)


# Stage 1


@scenario("One node runs one transaction at a time", checks=[*BASIC, "reads"])
async def one_node():
    nodes, clients = await begin(1, 1)
    await clients.one_at_a_time(nodes, clients.new_keys(0, 0), 6)
    happened(operations=1)


# Stage 2


async def check_steps_stay(clients, nodes, owner):
    since, others = now(), [node for node in nodes if node != nodes[owner]]
    # A step takes at least 20 bytes of JSON, and a long number keeps it above 10 bytes in any encoding.
    steps = [[kind, key, number + 10**12] for kind, key, number in clients.appends(clients.new_keys(owner) * 400)]
    op = await clients.commit(nodes[owner], steps)
    clients.history.remove(op)
    await sleep(50)
    sent = bytes_to(others, since)
    reason = f"At {since:,.0f} ms, {op.node} got a transaction with 400 appends to one of its own keys. The other nodes"
    check("sharded", sent < 4000, f"{reason} then received {sent:,} bytes (expected: less than 4,000).", op)


@scenario("Transactions span three nodes, and one node is cut off", checks=[*BASIC, "reads", "atomic", "sharded"])
async def three_shards():
    nodes, clients = await begin(3, 3)
    await clients.one_at_a_time(nodes, clients.new_keys(0, 1, 2), 6)
    for owner in random.sample(range(3), 2):
        await check_steps_stay(clients, nodes, owner)
    for lonely in random.sample(range(3), 2):
        a, b = [group for group in range(3) if group != lonely]
        net.isolate(nodes[lonely])
        for sender, groups in ((a, [a, lonely, b]), (lonely, [b, lonely])):
            await clients.run(nodes[sender], clients.appends(clients.new_keys(*groups)))
        context = f"{nodes[lonely]} is cut off, but these keys don't need it. Yet"
        await clients.commit(nodes[b], clients.appends(clients.new_keys(a, b)), context)
        await heal(RECOVER_MS)
    await clients.audit(nodes, now(), "The partition ended 3 s ago, but")
    happened(operations=5, cuts=2)


async def expect_service(clients: Transactions, node: str) -> None:
    """The audits try one node after the other, so they miss a single node that refuses."""
    context = f"No fault began after {now():,.0f} ms. More than 3 s later,"
    await clients.insist([node], lambda: clients.appends(clients.new_keys(0, 1)), now() + RECOVER_MS, context)


async def hunt_transactions(contract, is_strict=False):
    groups = contract.terms["groups"]
    nodes, clients = await (begin(6, 2, HUNT_WORKERS) if groups else begin(3, 3, HUNT_WORKERS))
    keys, timeout = clients.new_keys(*list(range(clients.groups)) * 20), random.choice([500, 3000])
    uses_per_key = random.choice([1, 2, 6])
    # Transactions that avoid a failed node go on, so that this node misses many.
    avoids_victims = not groups and random.random() < 0.3
    contract = contract.but(down_ms=random.choice([1, 20]), long_streams=0.3 if avoids_victims else 0.05)
    for node in nodes if is_strict else []:
        clock.jump(node, random.choice([-3000, 0, 3000]))

    def some_keys():
        # A fault may block a key, so the clients keep moving on to new ones.
        first = len(clients.history) // uses_per_key % (len(keys) - 4)
        usable = [key for key in keys[first : first + 4] if nodes[key % 3] not in avoided()]
        return random.sample(usable, random.randint(1, min(3, len(usable))))

    def avoided() -> list[str]:
        return adversary.faults.victims if avoids_victims else []

    def used_keys() -> list[int]:
        return sorted({step[1] for op in clients.history for step in op.request["txn"]})

    async def write(node):
        # A transaction may append to a key twice, and read it before or after that.
        steps = [*reads(some_keys()[1:]), *clients.appends(some_keys() + some_keys()[2:])]
        return (await clients.run(node, random.sample(steps, len(steps)), timeout)).ok

    adversary = Adversary(nodes, contract, write, lambda node: clients.run(node, reads(some_keys()), timeout))
    await write("n1")
    working = await adversary.run()
    await clients.audit(working, now() + RECOVER_MS, f"{adversary.situation()} More than 3 s later,")
    # A lock that is left over may stop only appends.
    await clients.insist(working, lambda: clients.appends(used_keys()), now() + RECOVER_MS, f"{adversary.situation()} More than 3 s later,")
    if contract.terms["crashes"] and random.random() < 0.3:
        fault.power_cut(nodes)
        await heal(0)
        await clients.audit(nodes, now() + RECOVER_MS, f"All nodes have been up since {now():,.0f} ms. More than 3 s later,")
    await gather(*[expect_service(clients, node) for node in working])
    if is_strict:
        check.txn_list_append("serializable", models=["strict-serializable"])


CUTS = Contract(outages=["isolation"], outage_ms=4000, waiting=1, faults=6)
hunt("hunt_partitions", "A node is cut off at any step of a transaction", [*BASIC, "atomic"], hunt_transactions, CUTS)


# Stage 3


async def wait_until_ready(clients, nodes, event):
    """Waits until a transaction on new keys of all groups commits."""
    def steps():
        return clients.appends(clients.new_keys(*range(clients.groups)))

    await clients.insist(nodes, steps, now() + RECOVER_MS, f"{event} at {now():,.0f} ms. More than 3 s later,")


async def cut_power(nodes):
    fault.power_cut(nodes)
    await sleep(50)
    await heal(0)


@scenario("A node crashes at each step of a transaction, and then all nodes lose power", checks=[*BASIC, "atomic"])
async def crashes():
    nodes, clients = await begin(3, 3)
    first, second, _ = random.sample(nodes, 3)
    plans = [(first, "send", nth) for nth in (1, 2, 3, 4)] + [(first, "synced", nth) for nth in (1, 2)]
    for victim, after, nth in [*plans, (second, "send", 1), (second, "synced", 2)]:
        fault.crash(victim, after=after, nth=nth)
        interrupted = start(clients.run(first, clients.appends(clients.new_keys(0, 1, 2))))
        await wait_for(crashed=victim, timeout=200)
        fault.cancel(victim)
        # The long outage tempts the other nodes to decide alone.
        await crash(victim, 1500 if nth > 1 and victim == first else 100)
        await interrupted
        await wait_until_ready(clients, nodes, f"{victim} restarted")
    await cut_power(nodes)
    await sleep(RECOVER_MS)
    await clients.audit(nodes, now(), "All nodes have been running for 3 s, but")
    happened(operations=10, kills=10)


CRASHES = CUTS.but(outages=["down", "isolation"], crashes=["one", "all"], crashes_in_handlers=True)
hunt("hunt_crashes", "Nodes crash at any step of a transaction", [*BASIC, "atomic"], hunt_transactions, CRASHES, weight=2)


# Stage 4


async def compete(clients, node, keys, since):
    """One of the clients that want the same keys. It tries until it has committed one transaction."""
    attempts = []
    while now() < since + 5000:
        attempts.append(await clients.run(node, clients.appends(keys)))
        if attempts[-1].ok or not attempts[-1].events:
            return
        await sleep(random.randint(1, 300))
    reason = f"Six clients competed for two keys. One of them tried {len(attempts)} transactions in 5 s, and none committed."
    check("commits", False, f"{reason} The last one: {outcome(attempts[-1])}.", attempts[-3:])


async def repeat(clients, nodes, make_steps, count):
    for _ in range(count):
        await clients.run(random.choice(nodes), make_steps())
        await sleep(random.randint(1, 60))


@scenario("Many clients send transactions at the same time", checks=[*BASIC, "atomic", "snapshot-isolation"])
async def concurrent():
    nodes, clients = await begin(3, 3)
    context = "Thirty transactions on different keys were sent at once, and"
    plans = [clients.appends(clients.new_keys(*random.sample(range(3), 2))) for _ in range(30)]
    await gather(*[clients.commit(nodes[number % 3], steps, context) for number, steps in enumerate(plans)])
    show_costs()
    # Opposite orders of the keys cause a deadlock if a store locks them as they come.
    keys, since = clients.new_keys(*random.sample(range(3), 2)), now()
    await gather(*[compete(clients, nodes[number % 3], keys[::1 if number % 2 else -1], since) for number in range(6)])
    keys = clients.new_keys(0, 1, 2)
    readers = [repeat(clients, [node], lambda: reads(keys), 6) for node in nodes[1:]]
    await gather(repeat(clients, nodes, lambda: clients.appends(keys), 6), *readers)
    load = workload.txn_list_append(clients=4, rate=80, until=400, key_count=6, timeout=500, distinct_values=True)
    await load.run()
    # The audit reads every key that these clients have used, so it will also show the order of the workload's appends.
    await clients.run("n1", reads(sorted({0, *[step[1] for op in load.ops() for step in op["request"]["txn"]]})))
    await clients.audit(nodes, now() + RECOVER_MS, "The other clients stopped 3 s ago, but")
    # A pass of the ready-made check notes that it didn't look for stale reads. This stage allows them, so that is no gap.
    if measure.txn_list_append(models=["snapshot-isolation"])["valid"] is True:
        check("snapshot-isolation", True)
    else:
        check.txn_list_append("snapshot-isolation", models=["snapshot-isolation"])
    happened(operations=40)


# Stage 5

STRICT = [*BASIC, "atomic", "serializable"]


@scenario("Transactions read each other's keys, and the clocks differ", checks=STRICT)
async def write_skew():
    nodes, clients = await begin(3, 3)
    for node, ms in zip(nodes, random.sample([-3000, 0, 3000], 3)):
        clock.jump(node, ms)

    async def read_and_append(node, read_key, append_key):
        await sleep(random.randint(0, 10))
        await clients.run(node, [*reads([read_key]), *clients.appends([append_key])])

    for number in range(6):
        a, b = number % 3, (number + 1) % 3
        x, y = clients.new_keys(a, b)
        await gather(read_and_append(nodes[a], x, y), read_and_append(nodes[b], y, x))
        # A read that starts directly after a response must see that transaction, whatever its node's clock shows.
        keys = clients.new_keys(a, b)
        await clients.commit(nodes[a], clients.appends(keys))
        await clients.run(nodes[(a + 1 + number // 3) % 3], reads(keys[1:]))
    await clients.audit(nodes, now() + RECOVER_MS, "The other clients stopped 3 s ago, but")
    check.txn_list_append("serializable", models=["strict-serializable"])
    happened(operations=20)


@scenario("A node is paused in a transaction, and messages are lost, duplicated and late", checks=STRICT)
async def unreliable():
    nodes, clients = await begin(3, 3)
    for nth in (2, random.randint(3, 4)):
        keys = clients.new_keys(1, 2)
        fault.pause("n1", after="send", nth=nth)
        interrupted = start(clients.run("n1", [*reads(keys), *clients.appends(keys)], timeout=2500))
        await sleep(1500)
        await clients.run("n2", [*reads(keys), *clients.appends(keys)])
        await heal(QUIET_MS)
        await interrupted
    net.loss(1, 20)
    net.duplicate(1, 10)
    net.reorder(1, 10, 300)
    keys = clients.new_keys(*[0, 1, 2] * 4)

    def steps():
        first, second, third = random.sample(keys, 3)
        return [*reads([first]), *clients.appends([second, third])]

    await gather(*[repeat(clients, [node], steps, 8) for node in nodes])
    await heal(0)
    await clients.audit(nodes, now() + RECOVER_MS, "The faults ended more than 3 s ago, but")
    check.txn_list_append("serializable", models=["strict-serializable"])
    happened(operations=20, faults=3)


UNRELIABLE = Contract(outages=["pause"], loss=(1, 20), duplicates=(1, 10), delays=(1, 10), late_ms=300)
hunt("hunt_network", "Nodes pause, and messages fail", STRICT, hunt_transactions, UNRELIABLE, True, weight=2)
hunt("hunt_conflicts", "Nodes crash among many transactions", STRICT, hunt_transactions, CRASHES.but(waiting=30), True, weight=2)


# Stage 6


@scenario("Each group of three loses a node for good, and later all nodes lose power", checks=STRICT)
async def replicated():
    nodes, clients = await begin(6, 2)
    await wait_until_ready(clients, nodes, "The cluster was ready")
    victims = [busiest(nodes[:3]), busiest(nodes[3:])]
    others, keys, interrupted = [node for node in nodes if node not in victims], [], []
    # The crash finds each of these transactions at another step.
    for number in range(6):
        keys += clients.new_keys(0, 1)
        interrupted.append(start(clients.run(victims[number % 2], clients.appends(keys[-2:]))))
        await sleep(10)
    fault.power_cut(victims)
    since = now()
    context = f"{' and '.join(victims)} crashed at {since:,.0f} ms. More than 3 s later,"
    op = await clients.insist(others, lambda: clients.appends(keys), since + RECOVER_MS, context)
    show_recovery(now() - since if op.ok else None)
    await gather(*interrupted)
    await cut_power(nodes)
    await clients.audit(nodes, now() + RECOVER_MS, "All nodes restarted more than 3 s ago, but")
    check.txn_list_append("serializable", models=["strict-serializable"])
    happened(operations=8, kills=6)


FAILOVER = Contract(
    groups=[["n1", "n2", "n3"], ["n4", "n5", "n6"]], outages=["isolation", "down"], tolerated=["down"], crashes=["all"], faults=3,
)
hunt("hunt_groups", "The power fails, and each group loses a node", STRICT, hunt_transactions, FAILOVER, True)
