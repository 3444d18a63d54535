"""An operator adds and removes groups, while clients work and nodes fail."""
from lib.adversary import HUNT_WORKERS, Adversary
from lib.contracts import Contract
from lib.evidence import happened
from lib.faults import crash
from lib.kv_clients import Clients, Retries, check_meaning, check_twins, send_duplicates
from lib.kv_requests import KvRequests
from lib.outside import all_served, outcome, show_costs, show_recovery
from lib.shard_operator import (
    CHANGE_MS, SHARDS, Operator, audit_changes, change, check_disk_freed, group_of, groups_of, query_owners,
    shards_of, work_during, write_large_values,
)
from lib.traffic import busiest
from sim import actor, actor_send, check, client, cluster, disks, fault, gather, heal, hunt, net, now, random, scenario
from sim import service, sleep, start, uniform, wait_for

START_MS, RECOVER_MS = 1500, 3000
BASIC = ["responses", "available", "linearizable"]


async def begin(count, workers=64):
    """Starts the cluster, and writes one key in each shard. Returns the nodes and their clients."""
    nodes, clients = cluster(nodes=count, latency=uniform(2, 8), workers=workers), Clients()
    service("lin-kv")
    disks.rules(sync_ms=1, crash="lost")
    await sleep(START_MS)
    await clients.write_all(nodes, SHARDS)
    return nodes, clients


# Stage 1


@scenario("Three groups share the keys, and then two of them crash", checks=[*BASIC, "balanced", "sharded"])
async def fixed_shards():
    nodes, clients = await begin(3)
    await check_meaning(clients, nodes, random.randint(100, 200))
    all_served("available", await clients.work(nodes, range(24), 300, think=20))
    show_costs()
    owners = await query_owners(nodes, groups_of(nodes))
    if owners:
        await write_large_values(clients, nodes, owners)
        last, *others = random.sample(nodes, 3)
        fault.power_cut(others)
        context = f"{' and '.join(others)} crashed at {now():,.0f} ms, but {last} owns this key."
        await clients.write_all([last], [shard + 12 for shard in shards_of(last, owners)], context)
        await clients.read_all([last], shards_of(last, owners), context)
    clients.judge()
    happened(operations=20)


# Stage 2


async def recover(clients, nodes, event, since=None):
    """Checks that every shard is served again in time. The reads show whether a value was lost."""
    since = now() if since is None else since
    await clients.insist(nodes, "read", SHARDS, since + RECOVER_MS, f"{event} at {since:,.0f} ms.")


async def cut_power(nodes):
    fault.power_cut(nodes)
    await sleep(50)
    await heal(0)


@scenario("Nodes restart, and clients retry", checks=[*BASIC, "once"])
async def restarts():
    nodes, clients = await begin(3)
    retried = Retries(random.sample(range(100, 200), 3))
    await check_twins(nodes, 99)
    await retried.send(nodes)
    # Large values make a store that compacts its files do so before the crash.
    await clients.write_all(nodes, SHARDS, size=3000)
    victim = random.choice(nodes)
    await gather(clients.write_all(nodes, SHARDS, None), crash(victim, 20))
    await clients.insist(nodes, "write", SHARDS, now() + RECOVER_MS, f"{victim} crashed and restarted.")
    await cut_power(nodes)
    await sleep(RECOVER_MS)
    await clients.read_all(nodes, SHARDS, "All nodes lost power, and restarted 3 s ago.")
    await retried.repeat(nodes, "Then all nodes restarted.")
    clients.judge()
    happened(operations=20, restarts=4)


def lose_at_service(nodes: list[str], loss: tuple) -> None:
    for node in nodes:
        net.link(node, "lin-kv", loss=loss)
        net.link("lin-kv", node, loss=loss)


async def attack(nodes, clients, contract, members, groups):
    """Of the `members`, each of the `groups` has an operator."""
    requests = KvRequests(clients.record, has_retries=True, has_late_copies=False)
    operators = [Operator(group) for group in groups]
    size = random.choice([0, 0, 3000])

    async def write(node):
        if size and random.random() < 0.3:
            # Large values make a store compact its files. They would flood a failure message, so no check sees them.
            filler = {"type": "write", "key": 120 + random.choice(SHARDS), "value": clients.new_value(size)}
            return (await requests.callers.call(node, filler)).ok
        idle = [operator for operator in operators if not operator.is_busy]
        return await (random.choice(idle).send(node) if idle and random.random() < 0.3 else requests.write(node))

    adversary = Adversary(nodes, contract, write, requests.read)
    lossy = nodes if contract.terms["loss"] and random.random() < 0.5 else []
    lose_at_service(lossy, contract.terms["loss"])
    working = await adversary.run()
    lose_at_service(lossy, (0, 1))
    context, keys = adversary.situation(), {*SHARDS, *requests.keys()}
    await clients.insist(working, "read", sorted(keys), now() + RECOVER_MS + len(groups) * CHANGE_MS, context)
    check("changes", True)
    check("balanced", True)
    if random.random() < 0.4:
        if operators:
            await audit_changes(working, members, operators)
        if contract.terms["crashes"]:
            await gather(*[crash(node, 20) for node in working])
        context = f"No fault or change began after {now():,.0f} ms."
        await clients.insist(working, "read", sorted(keys), now() + RECOVER_MS + len(groups) * CHANGE_MS, context)
    await requests.audit_retries(working)
    await clients.expect_service(working, random.sample(SHARDS, len(working)), RECOVER_MS + len(groups) * CHANGE_MS, context)
    clients.judge()


async def hunt_store(contract, operators=0, count=None):
    nodes, clients = await begin(count or (random.choice([3, 3, 4]) if operators else 3), HUNT_WORKERS)
    members = ["g1", "g2"] if count == 6 else groups_of(nodes)
    await attack(nodes, clients, contract, members, random.sample(members, operators))


HUNTED = [*BASIC, "once"]
HUNTED_MOVES = [*HUNTED, "changes", "balanced"]
RESTARTS = Contract(outages=["down"], crashes=["one", "all"], crashes_in_handlers=True, faults=6)
hunt("hunt_restarts", "Nodes restart at any moment", HUNTED, hunt_store, RESTARTS)


# Stage 3

MOVES = [*BASIC, "changes"]


@scenario("Groups leave and join, and are switched off", checks=[*MOVES, "balanced", "sharded"])
async def join_and_leave():
    nodes, clients = await begin(4)
    a, b, c, d = random.sample(nodes, 4)
    members, owners = groups_of(nodes), await query_owners(nodes, groups_of(nodes))
    steps = [("leave", a), ("leave", b), ("leave", b), ("join", a), ("join", c), ("leave", c), ("leave", d)]
    if owners:
        await write_large_values(clients, nodes, owners)
    for number, (kind, node) in enumerate(steps):
        if not owners or not await change([random.choice(nodes)], kind, group_of(node)):
            return
        members = [group for group in members if group != group_of(node)] + [group_of(node)] * (kind == "join")
        if number == 0:
            await check_disk_freed(node, 3)
            # Small values make the other moves cheaper to simulate.
            await clients.insist(nodes, "write", SHARDS, now() + RECOVER_MS, f"{group_of(node)} has left.")
        if node == d:
            fault.power_cut([b, c, d])
            nodes = [a]
        owners = await query_owners(nodes, members, owners)
    await recover(clients, [a], f"Only {group_of(a)} is a member, and the other groups were switched off")
    op = await client().call(a, {"type": "leave", "group": group_of(a)}, timeout=CHANGE_MS)
    reason = f"{group_of(a)} is the last member, but {outcome(op)} (expected: error 22, precondition failed)."
    check("changes", op.code == 22 or not op.events, reason, op)
    clients.judge()
    happened(operations=20)


# Stage 4


@scenario("Shards move while clients work, and one move gets stuck", checks=[*MOVES, "balanced", "once"])
async def live_moves():
    nodes, clients = await begin(3)
    mover, *others = random.sample(nodes, 3)
    group, first = group_of(mover), await query_owners(nodes, groups_of(nodes))
    if not first:
        return
    moving = shards_of(mover, first)
    retried = Retries([120 + shard for shard in moving[:3]])
    await retried.send(nodes)
    has_left, ops = await work_during(clients, nodes * 2, moving * 3 + list(SHARDS), change(others, "leave", group))
    second = has_left and await query_owners(nodes, groups_of(others), first)
    if not second:
        return
    await sleep(RECOVER_MS)
    await clients.read_all(nodes, SHARDS)
    await retried.repeat(nodes, f"Then {group} left.")

    fault.kill(mover)
    start(client().call(others[0], {"type": "join", "group": group}, timeout=CHANGE_MS))
    await sleep(300)
    stuck = await clients.write_all(others, SHARDS, None)
    fault.restart(mover)
    third = await change(others, "join", group, context=f"{mover} is back.")
    third = third and await query_owners(nodes, groups_of(nodes), second)
    if third:
        for during, old, new, event in ((ops, first, second, "left"), (stuck, second, third, "was down and joining")):
            steady = [op for op in during if old[op.request["key"]] == new[op.request["key"]]]
            all_served("available", steady, f"This key kept its owner while {group} {event}.")
        await recover(clients, nodes, f"{group} joined")
    clients.judge()
    happened(operations=20)


@scenario("Messages are lost, duplicated and late during moves", checks=MOVES)
async def unreliable():
    nodes, clients = await begin(3)
    await send_duplicates(clients, nodes, random.choice(SHARDS))
    net.loss(1, 20)
    net.duplicate(1, 10)
    net.reorder(1, 10, 300)
    lose_at_service(nodes, (1, 20))
    group = group_of(random.choice(nodes))
    for kind in ("leave", "join"):
        request = client().call(random.choice(nodes), {"type": kind, "group": group}, timeout=1500)
        await work_during(clients, nodes, SHARDS, request)
    lose_at_service(nodes, (0, 1))
    await heal(0)
    await change(nodes, "join", group, RECOVER_MS + CHANGE_MS, "The network works again.")
    await recover(clients, nodes, "The last change ended")
    clients.judge()
    happened(operations=20, faults=3)


UNRELIABLE = Contract(loss=(1, 20), duplicates=(1, 10), delays=(1, 10), late_ms=300)
hunt("hunt_moves", "Shards move on an unreliable network", HUNTED_MOVES, hunt_store, UNRELIABLE, 1)


# Stage 5


async def begin_with_outsider(workers=64):
    """n1 leaves, so that it can be a controller that holds no shards. The scenario then moves g3 in and out."""
    nodes, clients = await begin(3, workers)
    return nodes[1:], clients, await change(nodes, "leave", "g1")


def interrupted_change(kind):
    return start(client().call("n1", {"type": kind, "group": "g3"}, timeout=CHANGE_MS))


@scenario("The controller or an owner crashes at each step of a change", checks=MOVES)
async def crashes():
    others, clients, is_ready = await begin_with_outsider()
    plans = [("n1", "send", nth) for nth in (2, 3, 4, 5)]
    plans += [(node, random.choice(["send", "synced"]), random.randint(1, 2)) for node in others]
    random.shuffle(plans)
    longest = 0
    for number, (victim, after, nth) in enumerate(plans):
        kind = ["leave", "join"][number % 2]
        if not is_ready:
            return
        fault.crash(victim, after=after, nth=nth)
        interrupted_change(kind)
        await wait_for(crashed=victim, timeout=300)
        fault.cancel(victim)
        fault.kill(victim)
        event, since = f"{victim} crashed during a {kind} of g3, and stayed down", now()
        # The crashed node's last messages are still on their way.
        await sleep(50)
        if victim != "n1":
            fault.restart(victim)
            event, since = f"{victim} crashed during a {kind} of g3, and restarted", now()
        await recover(clients, others, event, since)
        longest = max(longest, now() - since)
        await clients.write_all(others, random.sample(SHARDS, 4), None)
        is_ready = await change(others, kind, "g3", RECOVER_MS + CHANGE_MS, f"{event} at {since:,.0f} ms.")
        fault.restart(victim)
        await sleep(50)
    await recover(clients, others, "The last change ended")
    show_recovery(longest)
    clients.judge()
    happened(operations=20, kills=6)


hunt("hunt_crashes", "Nodes crash at any step of a change", HUNTED_MOVES, hunt_store, RESTARTS, 1, weight=2)


# Stage 6


@scenario("Three operators send changes at the same moment", checks=[*MOVES, "balanced"])
async def competing():
    nodes, clients = await begin(4)
    a, b, c, d = groups_of(random.sample(nodes, 4))
    if not await change(nodes, "leave", a):
        return
    plans = zip(random.sample(nodes, 3), [("join", a), ("leave", b), ("leave", c)])
    changes = gather(*[change([node], kind, group, 2 * CHANGE_MS) for node, (kind, group) in plans])
    done, _ = await work_during(clients, nodes, SHARDS, changes)
    if all(done):
        await query_owners(nodes, [a, d])
        await recover(clients, nodes, "The last change ended")
    clients.judge()
    happened(operations=20)


@scenario("A controller is paused, and copies of its messages arrive after later changes", checks=MOVES)
async def old_controller():
    others, clients, is_ready = await begin_with_outsider()
    copies = []

    def pass_on(msg):
        copies.append(msg)
        actor_send(msg["src"], msg["dest"], msg["body"])

    async def move_and_write(kind):
        is_done = await change(others, kind, "g3", RECOVER_MS + CHANGE_MS)
        await clients.insist(others, "write", SHARDS, now() + RECOVER_MS, f"The {kind} of g3 ended at {now():,.0f} ms.")
        return is_done

    async def deliver_copies():
        for msg in copies:
            actor_send(msg["src"], msg["dest"], msg["body"])
            await sleep(5)
        await sleep(50)
        await recover(clients, others, "Old messages of n1 arrived")

    actor("network", pass_on)
    detours = [net.through("n1", name, "network", one_way=True) for name in [*others, "lin-kv"]]
    is_ready = is_ready and await change(["n1"], "leave", "g3")
    for detour in detours:
        net.heal(detour)
    copies = copies[-30:]
    if not is_ready or not await move_and_write("join"):
        return
    await deliver_copies()
    fault.pause("n1", before="send", nth=random.randint(2, 5))
    interrupted_change("leave")
    await wait_for(paused="n1", timeout=300)
    await recover(clients, others, "n1 was paused during a leave of g3")
    if not await move_and_write("leave"):
        return
    await deliver_copies()
    if await move_and_write("join"):
        await heal(300)
        await recover(clients, ["n1", *others], "n1 continued its old change")
    clients.judge()
    happened(operations=20)


async def hunt_outsider():
    others, clients, is_ready = await begin_with_outsider(HUNT_WORKERS)
    contract = Contract(groups=[["n1"]], outages=["pause", "down"], tolerated=["down"], late_ms=10_000)
    if is_ready:
        await attack(["n1", *others], clients, contract, ["g2", "g3"], ["g3"])


hunt("hunt_operators", "Three operators send changes at any moment", HUNTED_MOVES, hunt_store, Contract(), 3, 4)
hunt("hunt_controller", "A controller stops, and its old messages arrive", HUNTED_MOVES, hunt_outsider, weight=2)


# Stage 7


@scenario("Each group of three loses a node during a move, and later all nodes lose power", checks=MOVES)
async def replicated():
    nodes, clients = await begin(6)
    crashed, cut_off = random.sample([busiest(nodes[:3]), busiest(nodes[3:])], 2)
    others, group = [node for node in nodes if node not in (crashed, cut_off)], random.choice(["g1", "g2"])
    start(client().call(crashed, {"type": "leave", "group": group}, timeout=CHANGE_MS))
    await sleep(random.randint(15, 70))
    fault.kill(crashed)
    net.isolate(cut_off)
    event = f"During a leave of {group}, {crashed} crashed and {cut_off} was cut off"
    await clients.insist(others, "read", SHARDS, now() + RECOVER_MS, f"{event} at {now():,.0f} ms.")
    if await change(others, "leave", group, 2 * CHANGE_MS, f"{event}."):
        await clients.insist(others, "write", SHARDS, now() + RECOVER_MS, f"{event}.")
        await clients.read_all([cut_off], SHARDS, None)
        await cut_power(nodes)
        await recover(clients, nodes, "All nodes lost power, and restarted")
    clients.judge()
    happened(operations=20, cuts=1, kills=6)


@scenario("Clients work while shards move between groups of three", checks=MOVES)
async def replicated_moves():
    nodes, clients = await begin(6)
    group = random.choice(["g1", "g2"])
    for kind in ("leave", "join"):
        is_done, _ = await work_during(clients, nodes * 2, SHARDS, change(nodes, kind, group))
        if not is_done:
            break
        await recover(clients, nodes, f"The {kind} of {group} ended")
    clients.judge()
    happened(operations=20)


GROUPS = [["n1", "n2", "n3"], ["n4", "n5", "n6"]]
FAILOVER = Contract(groups=GROUPS, outages=["isolation", "down"], tolerated=["isolation", "down"], crashes=["all"], faults=4)
hunt("hunt_groups", "Each group loses a node at any moment", HUNTED_MOVES, hunt_store, FAILOVER, 1, 6, weight=4)
