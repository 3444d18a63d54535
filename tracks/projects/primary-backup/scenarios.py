"""Servers crash, pause and get cut off, while the coordinator n1 stays up."""
from lib.adversary import HUNT_WORKERS, Adversary
from lib.contracts import Contract
from lib.evidence import happened
from lib.habits import chance
from lib.kv_clients import Clients, Retries, check_meaning, check_twins, read, send_duplicates, write
from lib.kv_requests import KvRequests
from lib.outside import all_served, outcome, serves_again, show_costs, show_recovery, time_to_recover
from lib.replicated_store import judge_registers
from lib.traffic import bytes_to
from sim import check, client, cluster, constant, fault, gather, heal, hunt, net, now, random, scenario, sleep, start
from sim import uniform, wait_for, workload

RECOVER_MS, BETWEEN_FAULTS_MS = 1500, 2000
LATENCY = uniform(2, 8)
BASIC = ["responses", "available", "linearizable"]


async def begin(servers, workers=64):
    """Starts the cluster, and gives it its time to get ready. Returns the servers and their clients."""
    nodes = cluster(nodes=servers + 1, latency=LATENCY, workers=workers)
    await sleep(RECOVER_MS)
    return nodes[1:], Clients()


# Stage 1


@scenario("One server reads, writes and compares", checks=BASIC)
async def one_server():
    servers, clients = await begin(1)
    for key in random.sample(range(50), 2):
        await check_meaning(clients, servers, key)
    all_served("available", await clients.work(servers * 3, range(50, 53), 200, think=20))
    clients.judge()
    happened(operations=5)


# Stage 2


@scenario("Clients send requests again", checks=["responses", "available", "once"])
async def retries():
    servers, _ = await begin(1)
    retried = Retries([1, 2, 3])
    await retried.send(servers)
    await retried.repeat(servers)
    await check_twins(servers, 4)
    caller = client()
    old, new = [{**write(5, seq * 10), "client": caller.name, "seq": seq} for seq in (1, 2)]
    ops = [await caller.call("n2", body, timeout=500) for body in (old, new, old, read(5))]
    reason = f"{caller.name} wrote 10 and then 20. A late copy of the first write arrived, and {outcome(ops[3])}"
    is_undone = ops[0].ok and ops[1].ok and ops[3].ok and ops[3].body.get("value") != 20
    check("once", not is_undone, f"{reason} (expected: 20).", ops)
    all_served("available", [ops[0], ops[1], ops[3]])
    check("responses", True)
    happened(operations=5)


# Stage 3


async def by_speed(clients, servers):
    """The servers, the fastest reader first. In most designs, that one is in charge. Any other order is fair too."""
    net.latency(constant(5))
    took = {name: round((await clients.serve(name, read(0))).took()) for name in servers}
    net.latency(LATENCY)
    return sorted(random.sample(servers, len(servers)), key=lambda name: took[name])


async def recover(clients, servers, event, think=400):
    """Keeps the servers busy while they may recover from `event`. Then they must serve, and know every value."""
    since = now()
    context = f"{event} at {since:,.0f} ms."
    load = start(clients.work(servers, range(3), RECOVER_MS, think=think))
    await sleep(RECOVER_MS)
    await clients.read_all(servers, context=context)
    await clients.write_all(servers, range(len(servers)), context)
    await load
    return time_to_recover(clients.history, since)


async def fail_over(rank):
    servers, clients = await begin(2)
    retried = Retries([90, 91, 92])
    await clients.write_all(servers, range(8))
    await retried.send(servers)
    await check_twins(servers, 93)
    victim = (await by_speed(clients, servers))[rank]
    await clients.write_all([victim], [8])
    fault.kill(victim, disk="erase")
    servers.remove(victim)
    took = await recover(clients, servers, f"{victim} crashed", think=50)
    await retried.repeat(servers, f"Then {victim} crashed.")
    clients.judge()
    happened(operations=10, kills=1)
    return took


@scenario("Two servers share the work, and some values are large", checks=[*BASIC, "small-coordinator"])
async def two_servers():
    servers, clients = await begin(2)
    load = workload.lin_kv(clients=4, nodes=servers, rate=40, until=1000, timeout=500)
    await load.run()
    all_served("available", load)
    ops = [op for op in load.ops() if op["type"] != "cas" or op["code"] not in (20, 22)]
    if any(op["ok"] or op["type"] == "write" for op in ops):
        judge_registers(load.ops(), ops)
    else:
        # With a few seeds, no client writes. Then it's right that no key exists.
        check("linearizable", True)
    show_costs(load)
    since = now()
    for key in range(10):
        await clients.write_all(servers, [90 + key], size=4000)
    await sleep(max(0, since + 1000 - now()))
    rate = bytes_to(["n1"], since) / (now() - since)
    reason = f"Clients wrote 40 kB from {since:,.0f} ms on, and n1 received {rate:,.0f} kB per second (at most 20)."
    check("small-coordinator", rate <= 20, f"{reason} Keep the values on the servers.")
    happened(operations=10)


@scenario("The server that responds fastest crashes", checks=[*BASIC, "once"])
async def fastest_crashes():
    show_recovery(await fail_over(0), at_most=RECOVER_MS)


@scenario("The other server crashes", checks=[*BASIC, "once"])
async def other_crashes():
    await fail_over(1)


async def attack(count, contract, must_recover=True):
    """Returns the servers that must work, the clients, and the adversary's requests."""
    servers, clients = await begin(count, HUNT_WORKERS)
    requests = KvRequests(clients.record, has_retries=True, may_have_crowd=True)
    if chance(0.15):
        # With these keys, the store comes close to its limit of 100 values.
        await clients.write_all(servers, range(100, 140))
        if not must_recover:
            await clients.expect_service(servers, [100], 0, "")
    contract = contract.but(groups=[servers], entries=servers, disk="erase", crashes_in_handlers=True, waiting=12, long_streams=0.1)
    contract = contract.but(down_ms=random.choice([1, 20]))
    working = await Adversary(["n1", *servers], contract, requests.write, requests.read).run()
    return [name for name in servers if name in working], clients, requests


async def hunt_store(count, contract):
    servers, clients, requests = await attack(count, contract)
    down = []
    # With all other copies gone, a read shows what one server really has.
    while contract.terms["crashes"] and chance(0.7):
        await sleep(BETWEEN_FAULTS_MS)
        await requests.write(random.choice(servers))
        if len(servers) > 1:
            down.append(servers.pop(random.randrange(len(servers))))
            fault.kill(down[-1], disk="erase")
        else:
            servers.append(down.pop(random.randrange(len(down))))
            fault.restart(servers[-1])
    context = f"No fault began or ended after {now():,.0f} ms."
    await sleep(RECOVER_MS)
    await clients.read_all(servers, sorted({*requests.keys(), *clients.latest}), context)
    await clients.write_all(servers, range(len(servers)), context)
    await requests.audit_retries(servers)
    await clients.expect_service(servers, range(len(servers)), 0, context)
    clients.judge()


HUNTED = [*BASIC, "once"]
hunt("hunt_failover", "A server crashes at any moment", HUNTED, hunt_store, 2, Contract(tolerated=["down"], faults=1))


# Stage 4


async def begin_with_values(count):
    servers, clients = await begin(count)
    await clients.write_all(servers, range(5))
    return await by_speed(clients, servers), clients


async def heal_and_judge(clients, servers):
    await heal(0)
    await recover(clients, servers, "All faults ended")
    clients.judge()


@scenario("Each server in turn is cut off, but clients still reach it", checks=BASIC)
async def cut_off():
    servers, clients = await begin_with_values(2)
    for turn in range(2):
        if turn == 1:
            await sleep(BETWEEN_FAULTS_MS - RECOVER_MS)
            servers = (await by_speed(clients, servers))[::-1]
        victim, other = servers
        net.isolate(victim)
        doubtful = start(clients.write_all([victim], [3, 6 + turn], None))
        await recover(clients, [other], f"{victim} was cut off")
        await doubtful
        await gather(clients.read_all([victim], [0], None), clients.write_all([victim], [4], None))
        await clients.read_all([other], [4])
        await heal_and_judge(clients, servers)
    happened(operations=10, cuts=2)


@scenario("A server is paused, and requests wait for it", checks=BASIC)
async def paused():
    (victim, other), clients = await begin_with_values(2)
    fault.pause(victim)
    await recover(clients, [other], f"{victim} was paused")
    waiting = start(gather(clients.read_all([victim], [0], None), clients.write_all([victim], [4], None)))
    await sleep(10)
    await heal_and_judge(clients, [victim, other])
    await waiting
    happened(operations=10, pauses=1)


@scenario("A server loses its link to the coordinator", checks=BASIC)
async def no_coordinator():
    servers, clients = await begin_with_values(2)
    net.cut(servers[0], "n1")
    await sleep(RECOVER_MS)
    for writer, reader in (servers[::-1], servers):
        await clients.write_all([writer], [3], None)
        await clients.read_all([reader], [3], None)
    await heal_and_judge(clients, servers)
    happened(operations=10, cuts=1)


@scenario("The link between the servers breaks, and then the partition grows", checks=BASIC)
async def growing_partition():
    (victim, other), clients = await begin_with_values(2)
    net.cut(victim, other)
    for key in (3, 4):
        await gather(clients.write_all([victim], [key], None), sleep(500))
    net.cut(victim, "n1")
    await sleep(RECOVER_MS)
    await clients.read_all([other], [3, 4], None)
    await heal_and_judge(clients, [victim, other])
    happened(operations=10, cuts=2)


SPLITS = Contract(
    outages=["partition", "link", "pause"], tolerated=["partition"], outage_ms=3000, calm_ms=BETWEEN_FAULTS_MS, faults=2,
)
hunt("hunt_split_brain", "A server is cut off or paused at any moment", HUNTED, hunt_store, 2, SPLITS, weight=3)


# Stage 5


async def recover_fully(clients, servers, event):
    """As `recover`, and waits until the next crash is allowed."""
    await gather(recover(clients, servers, event), sleep(BETWEEN_FAULTS_MS))


@scenario("The servers crash one by one, and the first returns to replace the last", checks=[*BASIC, "once"])
async def one_by_one():
    servers, clients = await begin_with_values(3)
    retried, crashed = Retries([90, 91, 92]), []
    await retried.send(servers)
    while len(servers) > 1:
        crashed.append(servers.pop(0))
        fault.kill(crashed[-1], disk="erase")
        await recover_fully(clients, servers, f"{crashed[-1]} crashed")
        servers = await by_speed(clients, servers)
    last, returned = servers[0], crashed[0]
    fault.restart(returned)
    # The first message to the empty server probably starts the state transfer, so these writes arrive during it.
    await wait_for(sent=True, src=last, dest=returned, timeout=1000)
    for key in range(10, 18):
        start(clients.write_all([last], [key], None))
        await sleep(4)
    await sleep(BETWEEN_FAULTS_MS)
    fault.kill(last, disk="erase")
    await recover(clients, [returned], f"{returned} had restarted, and the last other server, {last}, crashed")
    await retried.repeat([returned], "Then every server crashed once.")
    clients.judge()
    happened(operations=10, kills=3)


@scenario("Servers crash and restart before anybody misses them", checks=BASIC)
async def quick_restarts():
    servers, clients = await begin_with_values(3)
    # Nothing is written between the crashes, so no write can reveal that a copy is gone.
    for victim in servers[::-1]:
        await sleep(BETWEEN_FAULTS_MS if victim != servers[-1] else 0)
        fault.kill(victim, disk="erase")
        await sleep(20)
        fault.restart(victim)
    await recover(clients, servers, f"Each server crashed and restarted, and the last one was {servers[0]}")
    clients.judge()
    happened(operations=10, restarts=3)


RESTARTS = Contract(outages=["down"], tolerated=["down"], crashes=["one"], calm_ms=BETWEEN_FAULTS_MS, faults=4)
hunt("hunt_transfers", "One server after the other loses its memory", HUNTED, hunt_store, 3, RESTARTS, weight=2)


# Stage 6


@scenario("Messages are lost, duplicated and late, and a server crashes", checks=BASIC)
async def unreliable():
    servers, clients = await begin_with_values(3)
    await send_duplicates(clients, servers[1:], 3)
    net.loss(1, 20)
    net.duplicate(1, 10)
    net.reorder(1, 10, 300)
    await clients.work(servers, [3], 800, think=20)
    victim, since = servers.pop(0), now()
    fault.kill(victim, disk="erase")
    ops = await clients.work(servers, range(3), 3000, think=200)
    serves_again("available", ops, since, 3000, f"{victim} crashed at {since:,.0f} ms.")
    await heal_and_judge(clients, [*servers, victim])
    happened(operations=10, kills=1)


async def read_after_loss(clients, servers):
    for _ in range(3):
        await gather(clients.read_all(servers, range(3), None), sleep(700))
    clients.judge()


@scenario("The last copy is lost before its state transfer arrives", checks=BASIC)
async def lost_during_transfer():
    (last, *others), clients = await begin_with_values(3)
    for name in others:
        net.cut(last, name)
        fault.kill(name, disk="erase")
    await sleep(20)
    for name in others:
        fault.restart(name)
    await sleep(RECOVER_MS)
    fault.kill(last, disk="erase")
    await read_after_loss(clients, others)
    happened(operations=10, kills=3)


@scenario("All servers lose their memory at once", checks=BASIC)
async def all_lost():
    servers, clients = await begin_with_values(3)
    for name in servers:
        fault.kill(name, disk="erase")
    await sleep(random.choice([20, 1000]))
    await heal(0)
    await read_after_loss(clients, servers)
    happened(operations=10, kills=3)


async def hunt_safety(contract):
    servers, clients, requests = await attack(random.choice([2, 3, 3, 3]), contract, must_recover=False)
    await sleep(RECOVER_MS)
    if len(servers) > 1 and random.random() < 0.5:
        fault.kill(servers.pop(random.randrange(len(servers))), disk="erase")
        await sleep(RECOVER_MS)
    await clients.read_all(servers, sorted({*requests.keys(), *clients.latest}), None)
    await requests.audit_retries(servers)
    check("responses", True)
    # After these faults, the store may refuse for good. So only the requests before them can fail this check.
    check("available", True)
    clients.judge()


UNRELIABLE = Contract(tolerated=["down"], loss=(1, 20), duplicates=(1, 10), delays=(1, 10), late_ms=300)
# Rule 1 holds whatever fails. Most crashes hit one server, because a store that has lost all copies can't be wrong.
TOO_FAST = UNRELIABLE.but(
    outages=["link", "partition", "pause", "down", "one-way", "type", "freeze"], crashes=["one", "one", "one", "several"],
    duplicates=(1, 1), faults=4,
)
hunt("hunt_network", "A server crashes on an unreliable network", HUNTED, hunt_store, 3, UNRELIABLE, weight=2)
hunt("hunt_bad_days", "Faults come too fast", HUNTED, hunt_safety, TOO_FAST, weight=4)
