"""Clients put and get values while nodes crash, lose their disks, are cut off and join."""
from lib.contracts import Contract
from lib.outside import show_costs
from lib.sibling_cluster import LARGE_CHARACTERS, SETTLE_MS, STARTUP_MS, begin, crash, settle, shop, split
from lib.sibling_hunts import hunt_agreement, hunt_groups, hunt_newcomer, hunt_up_to_date
from sim import check, disks, fault, figure, gather, heal, hunt, join, now, random, scenario, sleep, trace

CHECKS = ["responses", "kept", "current", "available"]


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


POWER_CUTS = Contract(
    crashes=["all"], crashes_in_handlers=True, calm_ms=STARTUP_MS, startup_ms=STARTUP_MS, faults=3, waiting=40, long_streams=0.1,
)
hunt("hunt_power_cuts", "The power fails at any moment", CHECKS, hunt_up_to_date, POWER_CUTS)


# Stage 3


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


SPLITS = POWER_CUTS.but(outages=["partition"], tolerated=["partition"], crashes=["one", "several", "all"], outage_ms=4000)
hunt("hunt_partitions", "The network splits at any moment", CHECKS + ["agree"], hunt_agreement, SPLITS)
hunt("hunt_groups", "One partition follows the other", CHECKS + ["agree"], hunt_groups, False, weight=2)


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
hunt("hunt_handoff", "A node loses its disk as a partition ends", CHECKS + ["agree"], hunt_groups, True, weight=2)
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


hunt("hunt_join", "A sixth node joins at any moment", CHECKS + ["agree"], hunt_newcomer)
