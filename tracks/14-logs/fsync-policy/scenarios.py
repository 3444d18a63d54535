"""Each policy gets puts between and during syncs, on a fast and on a stalled disk, and loses power."""
from lib.brokers import field, request, start_broker
from lib.evidence import happened
from lib.inputs import large
from lib.requests import describe, text
from lib.walks import take_steps, walk_hunt
from sim import (
    check, constant, disks, fault, figure, gather, heal, now, random, scenario, sleep, start, trace, wait_for,
)

SYNC_MS = 20
RULES = ["fast-puts", "appended"]


async def begin(policy):
    caller = start_broker(constant(0), SYNC_MS)
    await request(caller, "config_set", appendfsync=policy)
    return caller


async def until(ms):
    await sleep(max(0, ms - now()))


def copies(files, op):
    return files.get("wal", "").count(f'"{op.request["key"]}"')


async def put(caller, at, context, due=None, timeout=3000):
    """Sends a put at the time `at`, and requires its confirmation by the time `due`, or at once."""
    await until(at)
    op = await caller.call("n1", {"type": "put", "key": f"player-{at}", "value": random.randint(1, 99)}, timeout=timeout)
    result = f"was confirmed after {op.took():,.0f} ms" if op.ok else f"got {text(op.body)}"
    expected = f"within {due - at:,} ms" if due else "at once"
    reason = f"{context} {describe(op)} {result} (expected: a confirmation {expected})."
    check("fast-puts", op.ok and op.done_at <= (due or at) + 1, reason, op)
    count = copies(disks.files("n1"), op)
    check("appended", not op.ok or count == 1, f"{context} The file has {count} records for {describe(op)} (expected: 1).", op)
    return op


async def check_saved(op, at, context):
    await until(at)
    reason = f"{context} At {at:,} ms, the record of {describe(op)} still wasn't durable. The last tick should have synced it."
    check("small-loss", copies(disks.durable("n1"), op) > 0, reason, op)


def check_syncs(allowed, context):
    syncs = [op for op in trace.disk_ops("n1") if op["op"] == "sync"]
    times = [round(op["at"]) for op in syncs]
    right = len(set(times)) == len(times) and all(at in allowed for at in times)
    check("few-syncs", right, f"{context} n1 began syncs at {times[:8]} ms (expected: {allowed or 'none'}).", syncs[:8])


@scenario("Puts arrive between and during background syncs", checks=RULES + ["small-loss", "few-syncs"], seeds=1)
async def everysec():
    caller, context = await begin("everysec"), "The policy was everysec."
    for at in [200, 400, 990]:
        op = await put(caller, at, context)
    during = await put(caller, 1010, context + " A tick had just come.")
    await check_saved(op, 1050, context)
    await check_saved(during, 2050, "With everysec, a put arrived just after the tick at 1,000 ms, too late for that tick's sync.")
    op = await put(caller, 5300, context + " All earlier records should be durable.")
    await check_saved(op, 6050, context)
    check_syncs([1000, 2000, 6000], "With everysec, no put arrived from 1,010 to 5,300 ms.")
    happened(operations=5)


@scenario("The policy is always", checks=RULES + ["always-durable", "few-syncs"], seeds=1)
async def always():
    caller = await begin("always")

    async def durable_put(at, due):
        op = await put(caller, at, "The policy was always.", due)
        reason = f"With always, n1 confirmed {describe(op)} before its record was durable."
        check("always-durable", not op.ok or copies(disks.durable("n1"), op) > 0, reason, op)

    await gather(durable_put(100, 120), durable_put(110, 140), durable_put(2500, 2520))
    await until(3100)
    check_syncs([100, 110, 120, 2500], "With always, only the puts need syncs. The second one may begin at 110 or 120 ms.")
    happened(operations=3)


@scenario("The policy is no", checks=RULES + ["few-syncs"], seeds=1)
async def never():
    caller = await begin("no")
    for at in [100, 1500, 2700]:
        await put(caller, at, "The policy was no, which has no limit for the loss window.")
    check_syncs([], "The policy was no.")
    happened(operations=3)


async def delayed_put(caller, at, oldest, saved_at, context):
    """Sends a put that must wait until `saved_at`, when the record from the time `oldest` becomes durable."""
    situation = f"{context} The record from {oldest:,} ms should be unsynced until {saved_at:,} ms."
    op = await put(caller, at, situation, saved_at + 20, max(3000, saved_at + 100 - at))
    reason = f"{situation} {describe(op)} was confirmed before that, although the record was over 2,000 ms old."
    check("small-loss", not op.ok or op.done_at >= saved_at, reason, op)
    return op


@scenario("One background sync takes 2.5 seconds", checks=RULES + ["small-loss", "few-syncs"], seeds=1)
async def stalled():
    caller, context = await begin("everysec"), "With everysec, a slow sync should run from 1,000 to 3,500 ms."
    await put(caller, 500, "The policy was everysec.")
    disks.rules(sync_ms=2500)
    await until(1100)
    disks.rules(sync_ms=SYNC_MS)
    for at in [1800, 2500]:
        await put(caller, at, f"{context} The oldest record was {at - 500:,} ms old, so not over the limit.")
    waits = [(2501, 500, 3500), (2900, 500, 3500), (3900, 1800, 4020)]
    ops = await gather(*[delayed_put(caller, at, oldest, saved_at, context) for at, oldest, saved_at in waits])
    await check_saved(ops[-1], 5050, context)
    check_syncs([1000, 4000, 5000], context)
    happened(operations=6)


@scenario("After a slow sync, the next record is too old as well", checks=RULES + ["small-loss"], seeds=1)
async def long_stall():
    caller = await begin("everysec")
    await put(caller, 500, "The policy was everysec.")
    disks.rules(sync_ms=3500)
    await put(caller, 1800, "With everysec, the disk was slow, but no record was over the limit.")
    disks.rules(sync_ms=SYNC_MS)
    context = "With everysec, a slow sync should run from 1,000 to 4,500 ms, and save only the record from 500 ms."
    pending = start(delayed_put(caller, 2600, 1800, 5020, context))
    await until(2700)
    is_appended = "player-2600" in disks.files("n1").get("wal", "")
    op = await pending
    reason = f"{describe(op)} had to wait for a slow sync, but its record was in the file at 2,700 ms."
    check("appended", op.done_at <= 2700 or not is_appended, reason + " The log must have the order of the confirmations.", op)
    happened(operations=3)


@scenario("The power fails at a random time", checks=RULES + ["small-loss"])
async def power_failure():
    caller, cut_at = await begin("everysec"), random.randint(2100, 3900)
    times = sorted(random.sample(range(10, cut_at - 50), 20))
    ops = [await put(caller, at, "The policy was everysec.") for at in times]
    await until(cut_at)
    fault.power_cut()
    await heal(10)
    lost = [op for op in ops if field(await request(caller, "get", key=op.request["key"]), "value") is None]
    # A record waits up to 1,000 ms for the next tick, and then for that tick's sync.
    window, most = round(cut_at - lost[0].sent_at) if lost else 0, 1000 + SYNC_MS
    reason = f"The power failed at {cut_at:,} ms, and n1 lost puts of the last {window:,} ms (expected: at most {most:,})."
    check("small-loss", window <= most, reason, lost[:1])
    figure("loss window", window, "ms", at_most=most)
    figure("syncs", disks.counters("n1")["syncs"])
    happened(operations=40, kills=1)


@scenario("Over 100 records wait for a sync of more than ten seconds", checks=RULES + ["small-loss"], seeds=1)
async def very_long_stall():
    caller, count, sync_ms = await begin("everysec"), large(), random.randint(11_500, 13_000)
    disks.rules(sync_ms=sync_ms)
    for at in range(100, 100 + count):
        await put(caller, at, "The policy was everysec.")
    await delayed_put(caller, 2110, 100, 1000 + sync_ms, "With everysec, a slow sync should begin at 1,000 ms.")
    happened(operations=100)


@scenario("The disk stalls again and again, and puts repeat", checks=RULES + ["small-loss"], seeds=1)
async def repeated_stalls():
    caller, context = await begin("everysec"), "The policy was everysec."
    for base in range(0, 24_000, 6000):
        await put(caller, base + 500, context)
        disks.rules(sync_ms=2200)
        await wait_for(disk="sync", timeout=501)
        await put(caller, base + 1000, context)
        disks.rules(sync_ms=SYNC_MS)
        story = f"With everysec, a slow sync should begin at {base + 1000:,} ms, just before a put in the same millisecond."
        times = [2600] + list(range(3900, 3912))
        ops = await gather(*[delayed_put(caller, base + at, base + 1000, base + 4020, story) for at in times])
        await check_saved(ops[-1], base + 5050, story)
    ops = [await request(caller, "put", key="idle", value=0) for _ in range(3)]
    count = copies(disks.files("n1"), ops[0])
    check("appended", count == 3, f"After three equal puts, the file has {count} records for them (expected: 3).", ops)
    happened(operations=60)


class PolicyWalk:
    """Puts and syncs take no time to travel, so a record's age counts from its confirmation."""

    def __init__(self, caller, policy):
        self.caller, self.policy = caller, policy
        self.running, self.unsynced = [], []
        self.held_until = -100  # the end of the last sync at which some record was too old

    def too_old(self, limit_ms):
        return [op for op in self.unsynced if now() - op.done_at > limit_ms]

    async def watch_syncs(self):
        while await wait_for(synced=True):
            if self.too_old(1999):
                self.held_until = now()
            files = disks.durable("n1")
            self.unsynced = [op for op in self.unsynced if copies(files, op) == 0]

    async def watch_ticks(self):
        for tick in range(1000, 300_000, 1000):
            await until(tick + 2)
            if self.too_old(3):
                kinds, op = [step["op"] for step in trace.disk_ops("n1")], self.unsynced[0]
                reason = f"The record of {describe(op)} was unsynced at the tick at {tick:,} ms, but no sync was "
                reason += "running afterwards. Expected: that tick begins one."
                is_syncing = kinds.count("sync") > kinds.count("synced") or self.held_until >= tick
                check("small-loss", is_syncing, reason, op)

    async def put(self, key):
        may_wait = self.too_old(1999) or now() <= self.held_until + 21
        op = await self.caller.call("n1", {"type": "put", "key": key, "value": 1}, timeout=100_000)
        context = f"With {self.policy}, {describe(op)}"
        if not op.events or not check("fast-puts", op.ok, f"{context} got {text(op.body)}. Expected: put_ok.", op):
            return
        context += f" was confirmed at {now():,.0f} ms"
        count, is_durable = copies(disks.files("n1"), op), copies(disks.durable("n1"), op) > 0
        check("appended", count == 1, f"{context}, and the file had {count} records for it (expected: 1).", op)
        if self.policy == "always":
            check("always-durable", is_durable, f"{context}, before its record was durable.", op)
            return
        for old in self.too_old(2001)[:1]:
            reason = f"{context}. The record from {old.done_at:,.0f} ms was still unsynced, so the put had to wait."
            check("small-loss", False, reason, [old, op])
        is_prompt = op.took() <= 1 or (may_wait and now() <= self.held_until + 21)
        reason = f"{context}. No unsynced record was over 2,000 ms old when it arrived, or in the last 20 ms."
        check("fast-puts", is_prompt, f"{reason} Expected: an earlier confirmation.", op)
        if not is_durable:
            self.unsynced.append(op)


async def walk():
    policy = random.choice(["everysec", "everysec", "everysec", "always"])
    store = PolicyWalk(await begin(policy), policy)
    start(store.watch_syncs())
    start(store.watch_ticks())

    async def send():
        # A waiting put may poll, so many of them would use up the hunt's events.
        if len(store.running) < 3 or not store.too_old(2000) or random.randrange(4) == 0:
            store.running.append(start(store.put(f"player-{len(store.running)}")))
        await sleep(random.choice([0, 5, 15]))

    async def wait():
        await sleep(random.choice([100, 400, 900, 1000 - now() % 1000]))

    async def change_disk():
        disks.rules(sync_ms=random.choice([SYNC_MS, 500, 1010, 1300, 2200] if policy == "everysec" else [5, SYNC_MS]))

    await take_steps(170, [send, send, wait, wait, change_disk])
    disks.rules(sync_ms=SYNC_MS)
    for running in store.running:
        await running
    await sleep(3500)


walk_hunt("Puts arrive at any time, and the disk's speed changes", RULES + ["small-loss", "always-durable"], walk)
