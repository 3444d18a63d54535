"""Scripts try to get a lock at the worst moments. The checks of the history decide whether a success was too early."""
from lib.contracts import Contract
from lib.elected import SLOW_SYNC_MS, expect, finish
from lib.habits import chance
from lib.lock_clients import REFUSED, LockService, acquire, events_of, longest, release, revision_of, sleep_until
from lib.lock_clients import token_of, watch
from lib.lock_requests import LockRequests
from lib.outside import all_served, outcome, show_recovery
from lib.requests import describe
from lib.store_hunts import RESTARTS, SECOND_AUDIT, attack, replace_leader
from sim import check, client, clock, constant, disks, figure, gather, hunt, now, random, scenario, sleep, start, trace
from sim import workload

LOCKS = ["responses", "tokens", "exclusive", "progress"]
PUTS = [*LOCKS, "fenced", "events"]
FAST_PPM = 100000

# Stage 1


@scenario("Owners take turns", checks=LOCKS)
async def turns():
    async with LockService(1, LOCKS) as service:
        first = await service.take("printer", "worker-1")
        token, holds = token_of(first), f"{outcome(first)}. Then"
        await service.serve(acquire("printer", "worker-2"))
        await service.take("scanner", "worker-2")
        await service.serve(acquire("printer", "worker-1"), client())
        for body in (
            release("printer", "worker-2", token), release("printer", "worker-1", token + 1), release("fax", "worker-1", token)
        ):
            expect("responses", await service.serve(body), REFUSED, holds, [first])
        released = await service.serve(release("printer", "worker-1", token), client())
        expect("responses", await service.serve(released.request), REFUSED, f"{outcome(released)}. Then", [released])
        again = await service.take("printer", "worker-1")
        expect("responses", await service.serve(released.request), REFUSED, f"{outcome(again)}. Then", [again])
        load = workload.lock(clients=4, locks=2, lease_ms=60000, hold_ms=10, think=constant(10), ops_max=40)
        all_served("progress", await service.add_workload(load))


# Stage 2


@scenario("Owners renew or disappear, while the clocks go wrong", checks=[*LOCKS, "expires"])
async def leases():
    async def renews():
        grant = await service.take("printer", "worker-1", 2000)
        await sleep(1000)
        renewal = await service.take("printer", "worker-1", 2000)
        await sleep_until(renewal.sent_at + 2000 - 50)
        await service.serve(acquire("printer", "worker-2", 2000))
        await service.expect_free(renewal if renewal.ok else grant, "worker-2", renewal.done_at)

    async def releases():
        grant = await service.take("scanner", "worker-3", 300)
        await service.serve(release("scanner", "worker-3", token_of(grant)))
        await service.take("scanner", "worker-4", 2000)
        # The end of the first lease must not end the second one.
        await sleep(longest(300))
        await service.serve(acquire("scanner", "worker-3", 300))

    async def disappears():
        grant = await service.take("fax", "worker-5", random.randint(300, 600))
        grant = await service.expect_free(grant, "worker-5", grant.done_at)
        await service.expect_free(grant, "worker-6", grant.done_at)

    async def jumps():
        for ms in (60000, -120000, -60000):
            await sleep(1100)
            clock.jump("n1", ms)

    async with LockService(1, LOCKS) as service:
        await service.take("start", "worker-0")
        await disappears()
        clock.drift("n1", FAST_PPM)
        start(jumps())
        await gather(renews(), releases())


def set_clocks(nodes):
    for node in nodes:
        clock.skew(node, random.randint(-300000, 300000))
        clock.drift(node, random.choice([0, FAST_PPM]))


async def hunt_locks(sizes, checks, contract, has_watches=False):
    async with LockService(random.choice(sizes), checks) as service:
        set_clocks(service.nodes)
        requests = LockRequests(service, has_watches)
        await attack(service, contract.but(waiting=10 if has_watches else 30), requests.write, requests.read)
        if contract.terms["crashes"] and chance(SECOND_AUDIT):
            await service.serve(requests.any_acquire())
            await replace_leader(service, contract)
        await requests.audit()


JUMPS = Contract(jump_ms=120000, long_streams=0.3)
hunt("hunt_leases", "The clock jumps at any moment", [*LOCKS, "expires"], hunt_locks, [1], LOCKS, JUMPS)


# Stage 3


@scenario("An owner sleeps past its lease, and then writes", checks=PUTS)
async def fencing():
    async def put(lock=None, token=0):
        op = await service.serve(service.put(lock, token))
        expected = {"type": "put_ok", "revision": len(accepted) + 1}
        expect("events", op, expected, f"The number of successful puts so far is {len(accepted)}, but", accepted[-1:])
        accepted.append(op)

    async def refused(lock, token, context, witness):
        expect("fenced", await service.serve(service.put(lock, token)), REFUSED, context, [witness])

    async with LockService(1, PUTS) as service:
        accepted, grant = [], await service.take("printer", "worker-1")
        await put()
        await put("printer", token_of(grant))
        await refused("printer", token_of(grant) + 1, f"{outcome(grant)}, but", grant)
        await refused("scanner", token_of(grant), "Nobody holds the lock scanner, but", grant)
        released = await service.serve(release("printer", "worker-1", token_of(grant)))
        await refused("printer", token_of(grant), f"{outcome(released)}, but", released)
        grant = await service.take("printer", "worker-1", 300)
        await sleep(longest(300))
        await refused("printer", token_of(grant), f"The lease of {describe(grant)} has ended, but", grant)
        newer = await service.take("printer", "worker-2")
        await refused("printer", token_of(grant), f"{outcome(newer)}, but", newer)
        await put("printer", token_of(newer))
        await put()


hunt("hunt_fencing", "Owners write with new and old tokens", [*PUTS, "expires"], hunt_locks, [1], PUTS, JUMPS)


# Stage 4


@scenario("The leader is cut off right after a renewal, and the owner stays with it", checks=[*LOCKS, "expires"])
async def failover():
    async def keep_renewing(node, caller):
        while service.is_loaded:
            await service.call(node, acquire("printer", "worker-1", 2000), 300, caller)
            await sleep(200)

    async with LockService(3, LOCKS) as service:
        set_clocks(service.nodes)
        await service.take("printer", "worker-1", 2000)
        await sleep(1000)
        old = await service.agree()
        renewal = await service.take("printer", "worker-1", 2000)
        service.split(service.others(old))
        cut_at, service.is_loaded = now(), True
        start(keep_renewing(old, client()))
        await service.take("scanner", "worker-2")
        show_recovery(now() - cut_at)
        await service.outlast(renewal, "worker-2")
        service.is_loaded = False


@scenario("Owners renew just as their leases end, and the disks are slow", checks=LOCKS)
async def late_renewals():
    async def renew_after(ms):
        lock, caller = f"lock-{ms}", client()
        await service.serve(acquire(lock, "worker-1", 300), caller)
        await sleep(ms)
        await service.serve(acquire(lock, "worker-1", 300), caller)
        await sleep(50)
        await service.serve(acquire(lock, "worker-2", 300), caller)

    async with LockService(3, LOCKS) as service:
        await service.take("start", "worker-0")
        disks.rules(sync_ms=SLOW_SYNC_MS)
        # A renewal needs more than 20 ms, so one of them is under way whenever the leases end.
        await gather(*[renew_after(ms) for ms in range(280, 680, 20)])


@scenario("After many puts, all nodes lose power", checks=[*PUTS, "expires"])
async def power_cut():
    async with LockService(3, PUTS) as service:
        for owner in ("worker-1", "worker-2", "worker-3"):
            grant = await service.take("printer", owner)
            await service.serve(release("printer", owner, token_of(grant)))
        kept = await service.take("scanner", "worker-1")
        # After a restart, `now()` needs this long to reach its old values again.
        await sleep(2000)
        abandoned = await service.take("fax", "worker-2", 1500)
        # These 20 kB make most designs take a snapshot.
        for _ in range(5):
            await gather(*[service.serve(service.put(padding=1000)) for _ in range(4)])
        await service.power_cut()
        await service.take("printer", "worker-4")
        await service.serve(acquire("scanner", "worker-4"))
        await service.serve(service.put("scanner", token_of(kept)))
        await service.outlast(abandoned, "worker-4")


@scenario("Workers share a lock while nodes and messages fail", checks=PUTS)
async def workers():
    async with LockService(5, PUTS) as service:
        set_clocks(service.nodes)
        await service.take("start", "worker-0")
        await service.during(service.storm(4), [service.work(f"worker-{number}") for number in (1, 2, 3)])
        await service.serve(service.put())


hunt("hunt_failover", "Nodes and messages fail at any moment", [*PUTS, "expires"], hunt_locks, [3, 3, 3, 5], PUTS, RESTARTS, weight=4)


# Stage 5


@scenario("Clients watch for old, new and future revisions", checks=[*PUTS, "prompt"])
async def watches():
    def expect_soon(op, since, what):
        is_soon = bool(events_of(op)) and op.done_at <= since + 50
        reason = f"{what} at {since:,.0f} ms, but {outcome(op)}, at {op.done_at:,.0f} ms (expected: an event within 50 ms)."
        check("prompt", is_soon or not op.events, reason, op)

    async with LockService(3, PUTS) as service:
        await service.take("printer", "worker-1")
        await service.agree()
        await sleep(1000)
        leader = await service.agree()
        before = trace.stats()["sent"]
        puts = [await service.serve(service.put()) for _ in range(10)]
        # Each put also has a request and a response, which don't count.
        figure("messages per operation", (trace.stats()["sent"] - before - 20) / 10)
        figure("median latency", round(sorted([op.took() for op in puts])[5], 1), "ms")
        last = revision_of(puts[-1])
        for revision in (1, 4, last):
            op = await service.call(leader, watch(max(1, revision)))
            expect_soon(op, op.sent_at, f"The leader had revision {revision}")
        waiting = [start(service.call(leader, watch(last + ahead), caller=client())) for ahead in (1, 1, 2, 3)]
        for ahead, calls in ((1, waiting[:2]), (2, waiting[2:3])):
            await sleep(random.randint(105, 145))
            put = await service.serve(service.put())
            for call in calls:
                expect_soon(await call, put.done_at, f"Revision {last + ahead} was confirmed")
        op = await waiting[3]
        reason = f"There is no such revision, and {outcome(op)}{' at once' if op.took() < 1 else ''} "
        is_patient = op.ok and not events_of(op) and 499 <= op.took() <= 901
        check("prompt", is_patient or not op.events, reason + "(expected: no events, after 500 to 900 ms).", op)


@scenario("A leader is cut off with a put, and a node that was far behind takes over", checks=PUTS)
async def watch_after_failover():
    async with LockService(3, PUTS) as service:
        last = revision_of(await service.serve(service.put()))
        old = await service.agree()
        service.split(service.others(old))
        waiting = [start(service.call(old, body, caller=client())) for body in (watch(last + 1), service.put())]
        await service.leader()
        for _ in range(5):
            await gather(*[service.serve(service.put(padding=1000)) for _ in range(4)])
        await finish(waiting)
        await service.heal()
        await service.hand_over(old, service.put())
        await service.watch_all()


@scenario("Clients watch changing nodes while nodes and messages fail", checks=PUTS)
async def watchers():
    async def writer(caller):
        while service.is_loaded:
            await service.call(random.choice(service.nodes), service.put(), 300, caller)
            await sleep(random.randint(20, 80))

    async with LockService(3, PUTS) as service:
        await service.serve(service.put())
        await service.during(service.storm(3), [writer(client()), writer(client()), service.follow(), service.follow()])
        await service.watch_all()


hunt("hunt_watches", "Clients watch during all faults", [*PUTS, "expires", "prompt"], hunt_locks, [3, 3, 3, 5], PUTS, RESTARTS, True, weight=6)
