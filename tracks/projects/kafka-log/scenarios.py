"""Clients send, poll and commit while brokers crash, lose their disks and are cut off."""
from lib.kafka_clients import PROBE_MS, RECOVERY_MS, STARTUP_MS, Clients
from lib.kafka_hunts import EVERYTHING, FAILOVER, LOST_DISKS, POWER_CUTS, hunt_log, hunt_without_faults
from lib.outside import all_served, show_recovery
from sim import check, client, cluster, crypto, disks, fault, figure, gather, heal, hunt, measure, net, now, random
from sim import scenario, service, sleep, start, trace, uniform, wait_for, workload

CHECKS = ["responses", "offsets", "kept", "committed", "available"]


async def begin(count):
    nodes = cluster(nodes=count, latency=uniform(0.5, 2))
    service("lin-kv")
    await sleep(STARTUP_MS)
    return Clients(nodes)


async def random_load(clients, operations):
    """Maelstrom's workload as in Gossip Glomers, but clients change their keys more often, because the run is shorter."""
    load = workload.kafka(
        clients=2 * len(clients.nodes), rate=1000, ops_max=operations, timeout=1000, assign_every=16, distinct_values=True
    )
    await load.run()
    return load


# Stage 1


@scenario("A client sends, polls and commits", checks=CHECKS)
async def first_messages():
    clients = await begin(1)
    key = clients.keys[0]
    await clients.poll_ends("n1")
    await clients.list_offsets("n1")
    await clients.send("n1", key)
    await clients.commit("n1", [key])
    for _ in range(3):
        await clients.use("n1")
    await clients.send("n1", key, padding="text")
    await clients.list_offsets("n1")
    await clients.read_back("n1", offsets={key: end for key, (end, _) in clients.ends.items()})
    await clients.judge()


@scenario("Two clients use one broker", checks=CHECKS)
async def one_broker():
    clients = await begin(1)
    await clients.judge(await random_load(clients, 80))


# Stage 2


@scenario("Clients send to the same key on both brokers at the same moment", checks=CHECKS)
async def same_key():
    clients = await begin(2)
    second, poller = {node: client() for node in clients.nodes}, client()
    for key in clients.keys + clients.keys[:2]:
        sends = [clients.send(node, key) for node in clients.nodes]
        sends += [clients.send(node, key, caller=second[node]) for node in clients.nodes]
        # The polls come while the sends are under way, when a later offset may be stored before an earlier one.
        sending = start(gather(*sends))
        for _ in range(3):
            await sleep(random.uniform(1, 4))
            await clients.poll_ends(random.choice(clients.nodes), caller=poller)
        await sending
    await clients.judge()


@scenario("Clients commit on one broker and list on the other", checks=CHECKS)
async def shared_offsets():
    clients = await begin(2)
    for first, second in [("n1", "n2"), ("n2", "n1")]:
        await clients.use(first)
        await clients.list_offsets(second)
        one, other = random.sample(clients.keys, 2)
        await gather(clients.send(first, one), clients.send(second, other))
        await gather(clients.commit(first, [one]), clients.commit(second, [other]))
        await gather(clients.list_offsets(first), clients.list_offsets(second))
    await clients.judge()


# Stage 3

# Half of the requests reach the wrong broker, so forwarding costs 1 message on average. A copy on the other broker
# costs 2 more, even if every operation needs one. That leaves 0.5 for heartbeats.
MESSAGES_MAX = 3.5
LATENCY_MAX_MS = 50


@scenario("Four clients send up to 1,000 requests per second", checks=CHECKS + ["cheap"])
async def busy():
    clients = await begin(2)
    before = trace.stats()["sent"]
    load = await random_load(clients, 200)
    cost = (measure.messages_per_operation().get("messages", 0) - before) / max(1, len(load.ops()))
    reason = f"The brokers and lin-kv sent {cost:.2f} messages per operation (expected: at most {MESSAGES_MAX})."
    check("cheap", cost <= MESSAGES_MAX, reason)
    latency = measure.latency(load, quantile=0.5).get("value") or 0
    check("cheap", latency <= LATENCY_MAX_MS, f"The median latency was {latency:.0f} ms (expected: at most {LATENCY_MAX_MS} ms).")
    figure("messages per operation", round(cost, 2), at_most=MESSAGES_MAX)
    figure("median latency", round(latency, 1), "ms", at_most=LATENCY_MAX_MS)
    await clients.judge(load)


# Stage 4

LARGE_MESSAGES = 60
LARGE_CHARACTERS = 4000


def three_brokers(workers=64):
    nodes = cluster(nodes=3, latency=uniform(1, 10), workers=workers)
    service("lin-kv")
    disks.rules(sync_ms=2, crash="torn", sector=16)
    return Clients(nodes)


async def warm_up(workers=64):
    """Starts three brokers, and gives each of them messages and commits to lose."""
    clients = three_brokers(workers)
    await sleep(STARTUP_MS)
    await gather(*[clients.use(node) for node in clients.nodes])
    all_served("available", clients.ops)
    return clients


def random_text(characters):
    """Text that can't be compressed to less than half of its size."""
    return crypto.hex(crypto.hkdf(str(random.random()), length=characters // 2))


@scenario("Clients send large messages", checks=CHECKS + ["metadata"])
async def large_messages():
    clients = three_brokers()
    await sleep(STARTUP_MS)

    async def produce(node):
        for _ in range(LARGE_MESSAGES // 3):
            await clients.send(node, random.choice(clients.keys), padding=random_text(LARGE_CHARACTERS))
            await sleep(10)

    await gather(*[produce(node) for node in clients.nodes])
    await clients.commit("n1", clients.keys)
    await clients.list_offsets("n2")
    await clients.judge()
    # The budget is 1,000 bytes per message: enough for a read and several compare-and-sets, and for leases.
    budget = LARGE_MESSAGES * LARGE_CHARACTERS // 4
    requests = [message for message in trace.messages(dest="lin-kv") if message["sent_at"] >= STARTUP_MS]
    total = sum([message["bytes"] for message in requests])
    reason = f"lin-kv received {total:,} bytes while clients sent and read {LARGE_MESSAGES} messages (expected: at most {budget:,})."
    check("metadata", total <= budget, reason, sorted(requests, key=lambda message: -message["bytes"])[:3])
    figure("bytes to lin-kv", total, at_most=budget)


def others(clients, victim):
    return [node for node in clients.nodes if node != victim]


def busiest(nodes, since):
    """The broker that has sent the most messages lately. If there is one leader, this is it."""
    return max(nodes, key=lambda node: len([m for m in trace.messages(src=node) if m["sent_at"] >= since]))


async def tear_writes(clients, since):
    """Each broker loses power at its next write. The leader is last, because followers only write what it sends."""
    leader = busiest(clients.nodes, since)
    for group in [others(clients, leader), [leader]]:
        for node in group:
            fault.crash(node, after="disk", silent=True)
        await gather(*[clients.send(node, random.choice(clients.keys), 50) for node in group])


def disk_bytes(clients):
    return sum([len(content) for node in clients.nodes for content in disks.files(node).values()])


async def cut_power(clients, history, bytes_before):
    """`history` begins a failure message. It tells what happened to the disks earlier."""
    fault.power_cut(clients.nodes)
    context = f"{history} The power failed at {now():,.0f} ms, and the brokers restarted {PROBE_MS} ms later.".strip()
    bytes_after = disk_bytes(clients)
    if bytes_after < bytes_before:
        context += f" Their files shrank from {bytes_before:,} to {bytes_after:,} bytes. Only synced data is safe."
    await sleep(PROBE_MS)
    await heal(0)
    await clients.expect_recovery(clients.nodes, context, risks_data=True)


@scenario("The power fails during writes, and right after responses", checks=CHECKS)
async def power_cuts():
    clients = await warm_up()
    pollers = {node: client() for node in clients.nodes}
    history = ""
    # Torn writes come first, because a broker that leaves them in the file loses data only in the next crash.
    for moment in ["write", "poll", "send", "commit"]:
        node, key = random.choice(clients.nodes), random.choice(clients.keys)
        bytes_before = disk_bytes(clients)
        if moment == "write":
            await tear_writes(clients, STARTUP_MS)
        elif moment == "poll":
            start(clients.send(node, key, PROBE_MS))
            await wait_for(disk=True, timeout=200)
            await gather(*[clients.poll_ends(other, 1, pollers[other]) for other in clients.nodes])
        else:
            await clients.send(node, key)
        if moment == "commit":
            await clients.commit(node, [key])
        await cut_power(clients, history, bytes_before)
        history = "An earlier power failure may have left torn writes in the files, and the brokers have written more since."
    clients.check_history()


hunt("hunt_requests", "Clients use many keys and long logs, and nothing fails", CHECKS, hunt_without_faults, begin)
hunt("hunt_power_cuts", "The power fails at any moment", CHECKS, hunt_log, warm_up, POWER_CUTS)


# Stage 5


def cut_from_brokers(clients, victim):
    net.partition([victim], others(clients, victim))


async def crash(victim, disk="keep"):
    """Crashes a broker, and loses its messages that are still on their way."""
    cut = net.isolate(victim)
    fault.kill(victim, disk=disk)
    await sleep(11)
    net.heal(cut)


async def keep_trying(clients, node, ms):
    """Sends, polls and commits on a broker that may not be able to do any of it."""
    until = now() + ms
    while now() < until:
        began, key = now(), random.choice(clients.keys)
        if await clients.send(node, key, 100):
            await clients.commit(node, [key], 100)
        await clients.poll_ends(node, 100)
        await sleep(max(0, began + PROBE_MS - now()))


@scenario("One broker after the other loses its disk, and then the power fails", checks=CHECKS)
async def lost_disks():
    clients = await warm_up()
    intact, restarted = list(clients.nodes), STARTUP_MS
    for moment in ["after a response", "during a cut", "after a cut"]:
        victim = busiest(intact, restarted)
        intact.remove(victim)
        first = len(clients.ops)
        if moment != "after a response":
            cut_from_brokers(clients, victim)
            await keep_trying(clients, victim, 1700 if moment == "during a cut" else 700)
        lone_sends = [op for op in clients.ops[first:] if op.ok and op.request["type"] == "send"]
        if moment != "during a cut":
            await heal(0)
            await clients.must_work(victim, now() + RECOVERY_MS, f"All brokers have been connected since {now():,.0f} ms.")
        await crash(victim, disk="erase")
        await heal(0)
        restarted = now()
        await clients.send(victim, random.choice(clients.keys), PROBE_MS)
        context = f"{victim} restarted with an empty disk at {restarted:,.0f} ms."
        if lone_sends:
            confirmed = lone_sends[-1].done_at
            context = f"{victim} confirmed a send at {confirmed:,.0f} ms, while it couldn't reach another broker. {context}"
        await clients.expect_recovery(clients.nodes, context, restarted, risks_data=True)
        await sleep(max(0, restarted + RECOVERY_MS - now()))
    # The copies that the brokers have fetched since must be on their disks, too.
    history = "One broker after the other lost its disk, and had 3 s to save new copies of the messages."
    await cut_power(clients, history, disk_bytes(clients))
    clients.check_history()


hunt("hunt_lost_disks", "Brokers lose their disks at any moment", CHECKS, hunt_log, warm_up, LOST_DISKS)


# Stage 6


@scenario("n1 is down from the start, and whenever a broker returns, the next one crashes", checks=CHECKS)
async def rolling_crashes():
    clients = three_brokers()
    # Many programs give the first broker a special role.
    down, step, slowest = "n1", random.choice([1, 2]), 0
    fault.kill(down)
    await sleep(STARTUP_MS)
    await clients.expect_recovery(["n2", "n3"], "n1 has been down from the start.", since=0)
    for _ in range(3):
        # The survivor of the last round crashes next, so each broker has its turn.
        victim = clients.nodes[(clients.nodes.index(down) + step) % 3]
        survivor = next(node for node in others(clients, down) if node != victim)
        sending = start(clients.use(survivor, PROBE_MS))
        await clients.send(victim, random.choice(clients.keys))
        fault.restart(down)
        crashed, down = now(), victim
        await gather(crash(victim), sending)
        context = f"{victim} crashed at {crashed:,.0f} ms, and the other two brokers have been up since then."
        slowest = max(slowest, await clients.expect_recovery(others(clients, victim), context, crashed))
    show_recovery(slowest)
    await heal(0)
    await clients.expect_recovery(clients.nodes, f"All brokers have been up since {now():,.0f} ms.")
    clients.check_history()


@scenario("A broker that has missed messages returns while both others are down", checks=CHECKS)
async def stale_broker():
    clients = await warm_up()
    stale, first, last = random.sample(clients.nodes, 3)
    await crash(stale)
    await clients.expect_recovery([first, last], f"{stale} crashed at {now():,.0f} ms.")
    fault.power_cut([first, last])
    await sleep(20)
    fault.restart(stale)
    await keep_trying(clients, stale, 2000)
    fault.restart(first)
    await clients.expect_recovery([stale, first], f"{stale} and {first} have been up since {now():,.0f} ms.")
    clients.check_history()


hunt("hunt_failover", "Brokers crash and return at any moment", CHECKS, hunt_log, warm_up, FAILOVER)


# Stage 7


def cut_from_all(clients, victim):
    net.isolate(victim)


def pause(clients, victim):
    fault.pause(victim)


@scenario("Brokers are cut off or paused, and clients keep using them", checks=CHECKS)
async def replaced_brokers():
    clients = await warm_up()
    latecomers, since = [client() for _ in range(3)], STARTUP_MS
    faults = [
        (cut_from_brokers, "cut off from the other brokers", True),
        (pause, "paused", True),
        (cut_from_all, "cut off from the other brokers and lin-kv", True),
        (cut_from_brokers, "cut off from the other brokers", False),
    ]
    for cause, description, hits_leader in faults:
        leader = busiest(clients.nodes, since)
        victim = leader if hits_leader else random.choice(others(clients, leader))
        sending = start(keep_trying(clients, victim, 500 if hits_leader else 2000))
        await sleep(random.uniform(0, 15))
        cause(clients, victim)
        since = now()
        await clients.expect_recovery(others(clients, victim), f"{victim} has been {description} since {since:,.0f} ms.")
        await sending
        # A paused broker finds these requests waiting when it continues.
        late = start(gather(
            clients.list_offsets(victim, PROBE_MS, latecomers[0]),
            clients.send(victim, random.choice(clients.keys), PROBE_MS, latecomers[1]),
            clients.poll_ends(victim, PROBE_MS, latecomers[2]),
        ))
        await sleep(30)
        await heal(0)
        await late
    await clients.expect_recovery(clients.nodes, f"All faults have been over since {now():,.0f} ms.")
    clients.check_history()


@scenario("A broker is cut off after each of its messages for a send", checks=CHECKS)
async def lost_responses():
    clients = await warm_up()
    victim = random.choice(others(clients, busiest(clients.nodes, STARTUP_MS)))
    # The receiver acts on the message, but the broker never learns of it.
    for nth in range(1, 6):
        sending = start(clients.send(victim, random.choice(clients.keys), 2000))
        if await wait_for(delivered=True, src=victim, nth=nth, timeout=150):
            cut = net.isolate(victim)
            await sleep(30)
            net.heal(cut)
        await sending
    await clients.expect_recovery(clients.nodes, f"All faults have been over since {now():,.0f} ms.")
    clients.check_history()


@scenario("Messages are lost while brokers crash, pause and are cut off", checks=CHECKS)
async def all_faults():
    clients = await warm_up()
    causes = random.sample([cut_from_brokers, cut_from_all, pause, lambda _, victim: fault.kill(victim)], 4)
    sending = start(gather(*[keep_trying(clients, node, 4000) for node in clients.nodes]))
    for cause in causes:
        net.loss(1, 10)
        cause(clients, random.choice(clients.nodes))
        await sleep(random.uniform(400, 1600))
        await heal(0)
    await sending
    await clients.expect_recovery(clients.nodes, f"All faults have been over since {now():,.0f} ms.")
    clients.check_history()


hunt("hunt_everything", "Brokers are cut off or paused at any moment", CHECKS, hunt_log, warm_up, EVERYTHING, weight=3)
