"""Clients put and get values while nodes crash, lose their disks, are cut off and join."""
from lib.adversary import HUNT_WORKERS, Adversary
from lib.available import crashed_during
from lib.contracts import Contract
from lib.outside import show_costs
from lib.outside import all_served
from lib.sibling_clients import Clients
from sim import check, clock, cluster, disks, fault, figure, gather, heal, hunt, join, net, now, random, scenario, sleep
from sim import start, trace, uniform

CHECKS = ["responses", "kept", "current", "available"]
STARTUP_MS = 1000
SETTLE_MS = 5000


async def begin(count=5, workers=64):
    nodes = cluster(nodes=count, latency=uniform(1, 10), workers=workers)
    disks.rules(sync_ms=2, crash="lost")
    for node in nodes:
        clock.skew(node, random.randint(-120_000, 120_000))
    await sleep(STARTUP_MS)
    return nodes, Clients()


async def shop(clients, nodes, keys, rounds):
    """Gets and puts at random. Some puts use an old context, or none."""
    gets = {key: [None] for key in keys}
    for _ in range(rounds):
        key = random.choice(keys)
        gets[key].append(await clients.get(random.choice(nodes), key))
        source = gets[key][-1] if random.random() < 0.6 else random.choice(gets[key])
        await clients.put(random.choice(nodes), key, source)


# Stage 1


@scenario("Two puts use the same context", checks=CHECKS)
async def siblings():
    _, clients = await begin(1)
    key, other = clients.new_keys(2)
    await clients.get("n1", key)
    await clients.put("n1", key, value="milk")
    first = await clients.get("n1", key)
    await clients.put("n1", key, first, value="eggs")
    await clients.get("n1", key)
    await clients.put("n1", key, first, value="tea")
    await clients.put("n1", key, await clients.get("n1", key), value="jam")
    await clients.read_all(["n1"], [key, other])
    clients.finish()


@scenario("Clients use old contexts, or none", checks=CHECKS)
async def old_contexts():
    nodes, clients = await begin(1)
    keys = clients.new_keys(2)
    await gather(shop(clients, nodes, keys, 8), shop(clients, nodes, keys, 8))
    await clients.read_all(nodes, keys)
    clients.finish()


# Stage 2

LARGE_KEYS = 60
LARGE_CHARACTERS = 2000
LARGE_TOTAL = LARGE_KEYS * LARGE_CHARACTERS


def disk_size(node):
    return sum([len(content) for content in disks.files(node).values()])


async def fill(clients, nodes, count, size):
    """Puts one value each to new keys, with one request at a time for each node."""
    keys = clients.new_keys(count)

    async def put_share(index):
        for key in keys[index :: len(nodes)]:
            await clients.put(nodes[index], key, size=size)

    await gather(*[put_share(index) for index in range(len(nodes))])
    return keys


def check_share(node):
    size = disk_size(node)
    reason = f"The disk of {node} holds {size:,} bytes at {now():,.0f} ms (expected: at least {LARGE_TOTAL // 5:,}, a fifth of the values)."
    check("shared", size >= LARGE_TOTAL // 5, reason)


@scenario("Clients change the same keys through different nodes", checks=CHECKS)
async def concurrent_puts():
    nodes, clients = await begin()
    keys = clients.new_keys(2)
    await gather(*[shop(clients, nodes, keys, 6) for _ in range(3)])
    await clients.read_all(nodes, keys)
    show_costs()
    clients.finish()


@scenario("The power fails right after a response", checks=CHECKS)
async def power_cut():
    nodes, clients = await begin()
    keys, node = clients.new_keys(3), random.choice(nodes)
    for key in keys:
        await clients.put(node, key)
    old = await clients.get(node, keys[0])
    await clients.update(node, keys[1])
    fault.power_cut()
    clients.expect_up_to_date(f"The power failed at {now():,.0f} ms, and all nodes restarted.")
    await sleep(20)
    await heal(STARTUP_MS)
    # A node that counts from 0 again gives these values the versions of older ones.
    for key in keys:
        await clients.put(node, key)
    await clients.put(node, keys[0], old)
    await clients.read_all(nodes, keys)
    clients.finish()


@scenario("Clients put 60 large values", checks=CHECKS + ["shared"])
async def large_values():
    nodes, clients = await begin()
    keys = await fill(clients, nodes, LARGE_KEYS, LARGE_CHARACTERS)
    await sleep(1000)
    # Three copies leave 666 bytes per copy for its key and version. A node then holds 36 keys on average, and needs 12.
    total = sum([disk_size(node) for node in nodes])
    reason = f"The disks hold {total:,} bytes for {LARGE_TOTAL:,} bytes of values (expected: at most 4 times as many)."
    check("shared", total <= 4 * LARGE_TOTAL, reason)
    for node in nodes:
        check_share(node)
    figure("bytes on disk per byte of values", round(total / LARGE_TOTAL, 2), at_most=4)
    await clients.read_all(nodes, random.sample(keys, 5))
    clients.finish()


async def attack(nodes, clients, contract):
    """Returns the keys, and the nodes outside of the last outage. A fault may hit any request, so each may fail."""
    keys, size = clients.new_keys(random.choice([2, 6, 20])), random.choice([0, 0, LARGE_CHARACTERS])
    gets = {key: [None] for key in keys}

    async def get(node):
        key = random.choice(keys)
        gets[key].append(await clients.get(node, key))

    def put(node):
        key = random.choice(keys)
        source = gets[key][-1] if random.random() < 0.7 else random.choice(gets[key])
        # Many large siblings wouldn't fit into a message.
        return clients.put(node, key, source, size if len(clients.puts[key]) < 4 else 0)

    clients.may_refuse = nodes
    return keys, await Adversary(nodes, contract, put, get).run()


async def hunt_up_to_date(contract):
    nodes, clients = await begin(5, HUNT_WORKERS)
    keys, working = await attack(nodes, clients, contract)
    if contract.terms["crashes"] == ["one"]:
        all_served("available", [op for op in clients.ops if op.ok or not crashed_during(op)], "At most one node was down.")
    clients.expect_up_to_date(f"No fault began or ended after {now():,.0f} ms.")
    await gather(*[clients.update(random.choice(working), key) for key in keys])
    await clients.read_all(working, keys)


POWER_CUTS = Contract(crashes=["all"], crashes_in_handlers=True, calm_ms=STARTUP_MS, startup_ms=STARTUP_MS, faults=3, waiting=40)
hunt("hunt_power_cuts", "The power fails at any moment", CHECKS, hunt_up_to_date, POWER_CUTS)


# Stage 3


async def crash(victim, disk="keep"):
    """Crashes a node, and loses its messages that are still on their way."""
    cut = net.isolate(victim)
    fault.kill(victim, disk=disk)
    await sleep(11)
    net.heal(cut)


@scenario("Each node crashes right after it has confirmed a put", checks=CHECKS)
async def one_down():
    nodes, clients = await begin()
    keys = clients.new_keys(3)
    for victim in random.sample(nodes, 5):
        rest = [node for node in nodes if node != victim]
        await clients.update(victim, random.choice(keys))
        clients.expect_up_to_date(f"{victim} crashed at {now():,.0f} ms.")
        await gather(crash(victim), *[clients.update(random.choice(rest), key) for key in keys])
        await heal(STARTUP_MS)
        clients.expect_up_to_date(f"{victim} was down, and restarted at {now() - STARTUP_MS:,.0f} ms.")
        await clients.read_all([victim], keys)
    clients.finish()


ONE_DOWN = POWER_CUTS.but(crashes=["one"], outages=["down"], tolerated=["down"], victims=1, loses_last_messages=True)
hunt("hunt_crashes", "A node crashes at any moment", CHECKS, hunt_up_to_date, ONE_DOWN)


# Stage 4


def split(clients, nodes, sizes):
    """Splits the nodes, in their order, into groups of these sizes."""
    groups = [nodes[sum(sizes[:index]) : sum(sizes[: index + 1])] for index in range(len(sizes))]
    net.partition(*groups)
    clients.expect_within_groups(groups)
    return groups


async def settle(clients):
    await heal(SETTLE_MS)
    clients.expect_up_to_date(f"All faults ended at {now() - SETTLE_MS:,.0f} ms.")


@scenario("The network splits twice, and the power fails before it heals", checks=CHECKS + ["agree"])
async def partitions():
    nodes, clients = await begin()
    # With three copies on five nodes, a given pair has no copy of one key in ten. There are three pairs below.
    keys = clients.new_keys(10)

    async def change_everywhere(key, groups, source):
        await gather(*[clients.put(random.choice(group), key, source) for group in groups])
        await gather(*[clients.get(random.choice(group), key) for group in groups])

    await gather(*[clients.put(random.choice(nodes), key) for key in keys])
    for sizes in [(2, 2, 1), (2, 3)]:
        sources = await gather(*[clients.get(random.choice(nodes), key) for key in keys])
        groups = split(clients, random.sample(nodes, 5), sizes)
        await gather(*[change_everywhere(key, groups, source) for key, source in zip(keys, sources)])
        if len(groups) == 3:
            # Nodes that hold values for others must keep them for as long as the partition lasts.
            await sleep(3000)
        else:
            fault.power_cut()
            await sleep(20)
        await settle(clients)
        await gather(*[clients.compare([random.choice(group) for group in groups], key) for key in keys])
    clients.finish()


async def hunt_agreement(contract, replaces_disks=False):
    nodes, clients = await begin(5, HUNT_WORKERS)
    clients.allow_stale_gets("")
    keys, working = await attack(nodes, clients, contract)
    if working != nodes:
        clients.expect_within_groups([working, [node for node in nodes if node not in working]])
        await gather(*[clients.update(random.choice(nodes), key) for key in keys])
    elif contract.terms["tolerated"] and random.random() < 0.5:
        order = random.sample(nodes, 5)
        groups = [order[:2], order[2:4], order[4:]]
        net.partition(*groups)
        clients.expect_within_groups(groups)
        await gather(*[shop(clients, group, keys[:3], 3) for group in groups])
    await settle(clients)
    # No request helps the nodes to notice the copies that are missing.
    for victim in random.sample(nodes, 5) if replaces_disks else []:
        await crash(victim, disk="erase")
        await settle(clients)
    for key in keys:
        await clients.compare(nodes, key)


SPLITS = POWER_CUTS.but(outages=["partition"], tolerated=["partition"], crashes=["one", "several", "all"], outage_ms=4000)
hunt("hunt_partitions", "The network splits at any moment", CHECKS + ["agree"], hunt_agreement, SPLITS)


# Stage 5


@scenario("All five nodes lose their disks, two of them at the end of a partition", checks=CHECKS)
async def lost_disks():
    nodes, clients = await begin()
    unread, busy = await fill(clients, nodes, 8, 0), clients.new_keys(2)
    for victim, sizes in zip(random.sample(nodes, 5), [(1, 4), (2, 3), None, None, None]):
        await gather(*[clients.update(victim, key) for key in busy])
        if sizes:
            split(clients, [victim] + random.sample([node for node in nodes if node != victim], 4), sizes)
            keys = clients.new_keys(4)
            await gather(*[clients.put(victim, key) for key in keys])
            unread += keys
        await crash(victim, disk="erase")
        await heal(0)
        restarted = now()
        clients.allow_stale_gets(f"{victim} restarted with an empty disk at {restarted:,.0f} ms.")
        await sleep(STARTUP_MS)
        # A node that counts from 0 again gives these values the versions of older ones.
        await gather(*[clients.put(victim, key) for key in busy])
        await sleep(max(0, restarted + SETTLE_MS - now()))
        clients.expect_up_to_date(f"{victim} restarted with an empty disk at {restarted:,.0f} ms.")
    clients.expect_up_to_date("Every node has lost its disk once, at least 5 s after the one before.")
    await clients.read_all(nodes, unread + busy)
    clients.finish()


LOST_DISKS = SPLITS.but(crashes=["one"], disk="erase", tolerated=[], loses_last_messages=True, calm_ms=SETTLE_MS, faults=5)
hunt("hunt_lost_disks", "Nodes lose their disks at any moment", CHECKS + ["agree"], hunt_agreement, LOST_DISKS)
hunt("hunt_repair", "All disks are replaced after other faults", CHECKS + ["agree"], hunt_agreement, SPLITS, True)


# Stage 6

# Each node can exchange two messages of 250 bytes with each of its 4 peers every second: 5 * 4 * 2 * 250.
IDLE_BYTES_PER_SECOND = 10_000
# That is 5 s of idle traffic and 40,000 bytes for the repair. The 120 values of one node alone have 24,000.
REPAIR_BYTES = 90_000


async def bytes_sent_within(ms):
    def total():
        return sum([counts["bytes"] for counts in trace.stats()["types"].values()])

    before = total()
    await sleep(ms)
    return total() - before


@scenario("The store is idle, and then one node misses five puts", checks=CHECKS + ["cheap"])
async def cheap_repair():
    nodes, clients = await begin()
    keys = random.sample(await fill(clients, nodes, 200, 200), 5)
    await sleep(SETTLE_MS)
    idle = await bytes_sent_within(5000) // 5
    reason = f"With no requests and no faults, the nodes sent {idle:,} bytes per second (expected: at most {IDLE_BYTES_PER_SECOND:,})."
    check("cheap", idle <= IDLE_BYTES_PER_SECOND, reason)
    [lonely], rest = split(clients, random.sample(nodes, 5), (1, 4))
    await gather(*[clients.update(random.choice(rest), key) for key in keys])
    await sleep(20)
    await heal(0)
    clients.expect_up_to_date(f"{lonely} was cut off until {now():,.0f} ms.")
    repair = await bytes_sent_within(SETTLE_MS)
    reason = f"{lonely} missed five puts. In the 5 s after the partition, the nodes sent {repair:,} bytes (expected: at most {REPAIR_BYTES:,})."
    check("cheap", repair <= REPAIR_BYTES, reason)
    figure("idle traffic", idle, "bytes/s", at_most=IDLE_BYTES_PER_SECOND)
    figure("repair traffic", repair, "bytes", at_most=REPAIR_BYTES)
    await clients.read_all([lonely], keys)
    clients.finish()


# Stage 7


@scenario("A sixth node joins while clients put and get", checks=CHECKS + ["shared"])
async def new_node():
    nodes, clients = await begin()
    keys, busy = await fill(clients, nodes, LARGE_KEYS, LARGE_CHARACTERS), clients.new_keys(3)
    await sleep(1000)
    before = sum([disk_size(node) for node in nodes])
    newcomer, joined = join(), now()
    clients.allow_stale_gets(f"{newcomer} joined at {joined:,.0f} ms.")
    await shop(clients, nodes, busy, 4)
    await sleep(max(0, joined + STARTUP_MS - now()))
    await shop(clients, [newcomer], busy, 3)
    await sleep(max(0, joined + SETTLE_MS - now()))
    clients.expect_up_to_date(f"{newcomer} joined at {joined:,.0f} ms.")
    check_share(newcomer)
    growth = sum([disk_size(node) for node in nodes]) - before
    reason = f"After {newcomer} joined, the five old disks grew by {growth:,} bytes (expected: at most {LARGE_TOTAL // 5:,})."
    check("shared", growth <= LARGE_TOTAL // 5, reason)
    await clients.read_all([newcomer], random.sample(keys, 10) + busy)
    await clients.read_all(nodes, random.sample(keys, 10) + busy)
    clients.finish()


async def hunt_newcomer() -> None:
    nodes, clients = await begin(5, HUNT_WORKERS)
    clients.allow_stale_gets("")
    working = start(attack(nodes, clients, Contract(faults=4, recovery_ms=500, waiting=40)))
    await sleep(random.randint(10, 500))
    everyone = [*nodes, join()]
    await sleep(STARTUP_MS)
    keys, _ = await working
    await shop(clients, everyone, keys, 6)
    await settle(clients)
    if random.random() < 0.5:
        # A restart gives a node the new list of nodes.
        await crash(random.choice(everyone), disk=random.choice(["keep", "erase"]))
        await settle(clients)
    for key in keys:
        await clients.compare(everyone, key)


hunt("hunt_join", "A sixth node joins at any moment", CHECKS + ["agree"], hunt_newcomer)
