"""Puts arrive together, during a sync, and around syncs that fail."""
from lib.brokers import expect, field, request, start_broker
from lib.evidence import happened
from lib.inputs import large
from lib.requests import describe, text
from lib.storage import crash_under_load, restart
from lib.store_walks import StoreWalk
from lib.walks import take_steps, walk_hunt
from sim import check, client, cluster, constant, disks, figure, gather, random, scenario, sleep, trace

SYNC_MS = 10
RULES = ["short-waits", "durable-first"]
values = list(range(1000, 2000))


def is_durable(op):
    return f"{op.request['value']}]" in disks.durable("n1").get("wal", "")


def appended_during_failed_sync():
    """A sentence about the first record that was appended between the start of a sync and its failure, or an empty text."""
    running, early = 0, None
    for op in trace.disk_ops("n1"):
        if op["op"] == "sync":
            running += 1
        elif op["op"] == "append" and running > 0:
            early = early or op
        elif op["op"] == "synced":
            if early and not op["ok"]:
                return f" At {early['at']:,.0f} ms, n1 appended during the failed sync."
            running, early = running - 1, None
    return ""


async def put(caller, delay_ms, context, key=None):
    await sleep(delay_ms)
    value = values.pop()
    op = await request(caller, "put", key=key or f"seat-{value}", value=value)
    reason = f"{context} n1 confirmed {describe(op)}, but its record wasn't durable."
    check("durable-first", not op.ok or is_durable(op), reason, op)
    return op


async def puts(caller, delays, context, most_ms=2 * SYNC_MS, key=None):
    """Sends a put after each delay, and requires confirmations within `most_ms`."""
    ops = await gather(*[put(caller, delay, context, key) for delay in delays])
    op = max(ops, key=lambda op: op.took() if op.ok else 1000)
    result = f"was confirmed after {op.took():,.0f} ms" if op.ok else f"got {text(op.body)}"
    reason = f"{context} {describe(op)} {result} (expected: a confirmation within {most_ms} ms, as a sync takes {SYNC_MS})."
    check("short-waits", op.ok and op.took() <= most_ms + 1, reason, op)
    return ops


async def check_syncs(most, context):
    await sleep(50)
    syncs = [op for op in trace.disk_ops("n1") if op["op"] == "sync"]
    check("few-syncs", len(syncs) <= most, f"{context} n1 began {len(syncs)} syncs (expected: at most {most}).", syncs[-1:])
    return len(syncs)


@scenario("Twelve puts arrive together", checks=RULES + ["few-syncs"], seeds=1)
async def burst():
    caller, context = start_broker(constant(0), SYNC_MS), "All puts arrived together, and then the store was idle."
    await puts(caller, [5] * 12, context)
    await check_syncs(2, context)
    await puts(caller, [0] + [2] * 30, "All puts that arrive during one sync should share the next.")
    happened(operations=12)


@scenario("Single puts, and puts during a sync", checks=RULES + ["log-order"])
async def overlapping():
    caller = start_broker(constant(0), SYNC_MS)
    for context in ["The store was idle.", "The store was idle again after its first put."]:
        await puts(caller, [random.randint(20, 40)], context, SYNC_MS)
    ops = await puts(caller, [20, 23, 24, 32, 34, 37], "Puts arrived while the syncs of earlier puts were running.", key="row-1")
    if all(op.ok for op in ops):
        before = await request(caller, "get", key="row-1")
        await restart()
        after = await request(caller, "get", key="row-1")
        reason = f"Puts of row-1 arrived shortly after each other. A get returned {field(before, 'value')}, but after a restart "
        reason += f"it returned {field(after, 'value')}. Both should return the last value in the log."
        check("log-order", field(before, "value") == field(after, "value"), reason, [before, after])
    happened(operations=8)


@scenario("Syncs fail while more puts arrive", checks=RULES + ["failed-sync"], seeds=1)
async def failing():
    caller = start_broker(constant(0), SYNC_MS)
    await puts(caller, [5], "The store was idle.")
    for delays in [[0], [0, 0, 0, 4, 6]]:
        await sleep(20)
        disks.fail_sync("n1", "wal")
        ops = await gather(*[put(caller, delay, "A sync failed and erased the records that it covered.") for delay in delays])
        reason = f"The sync for {describe(ops[0])} failed. The put got {text(ops[0].body)} "
        check("failed-sync", ops[0].code == 11, reason + "(expected: error 11, temporarily unavailable).", ops[0])
        await puts(caller, [20, 22], "An earlier sync had failed.")
        for op in ops:
            reason = f"{describe(op)} was waiting when a sync failed. It got {text(op.body)}, and its record is "
            reason += f"{'' if is_durable(op) else 'not '}in the log. Expected: a refusal for the failed group, and a confirmation for the next one."
            refused = op.code == 11 and op.sent_at == ops[0].sent_at and not is_durable(op)
            check("failed-sync", op.ok or refused, reason + appended_during_failed_sync(), op)
    await restart()
    op = await request(caller, "get", key=ops[-1].request["key"])
    reason = f"A put arrived during a sync that failed. After a restart, {describe(op)} got {text(op.body)} (expected: value "
    reason += f"{ops[-1].request['value']}).{appended_during_failed_sync()}"
    check("failed-sync", field(op, "value") == ops[-1].request["value"], reason, op)
    happened(operations=10)


@scenario("400 puts per second", checks=RULES + ["few-syncs"])
async def busy():
    caller, context = start_broker(constant(0), SYNC_MS), "All puts arrived within 150 ms."
    ops = await puts(caller, [random.uniform(5, 155) for _ in range(60)], context)
    # Syncs that follow each other begin at most 16 times within 150 ms, and one more saves the last group.
    syncs = await check_syncs(17, context)
    if all(op.ok for op in ops):
        figure("syncs", syncs, at_most=17)
        figure("longest wait", max(op.took() for op in ops), "ms", at_most=2 * SYNC_MS + 1)
    happened(operations=60)


@scenario("Three clients, and crashes at random moments", checks=["log-order"])
async def random_crashes():
    start_broker(sync_ms=5)
    await crash_under_load("log-order", ["row-1", "row-2"])


@scenario("A very large group, and then over 100 syncs in a row", checks=RULES, seeds=1)
async def rush():
    cluster(nodes=1, workers=512)
    disks.rules(sync_ms=SYNC_MS, crash="lost")
    caller, count = client(), large()
    await puts(caller, [5] + [7] * count, "All puts that arrive during one sync should share the next.")
    await puts(caller, [0] + [SYNC_MS * at + 1 + 2 * (at % 4) for at in range(105)], "Syncs must go on for as long as puts arrive.")
    happened(operations=200)


@scenario("Many syncs fail in a row, and then syncs are very slow", checks=["failed-sync", "log-order"], seeds=1)
async def bad_disk():
    caller = start_broker(constant(0), SYNC_MS)

    async def set_row(value):
        return await caller.call("n1", {"type": "put", "key": "row-1", "value": value}, timeout=23_000)

    await set_row(0)
    for _ in range(12):
        disks.fail_sync("n1", "wal")
        op = await set_row(1)
        reason = f"The sync for {describe(op)} failed. It got {text(op.body)} (expected: error 11, temporarily unavailable)."
        check("failed-sync", op.code == 11, reason, op)
    disks.rules(sync_ms=11_000)
    for op in await gather(*[set_row(value) for value in [1, 0, 1, 0]]):
        expect("failed-sync", op, "The disk worked, but needed 11 s per sync.")
    for context in ["", " Then n1 had restarted."]:
        op = await request(caller, "get", key="row-1")
        expect("log-order", op, f"Puts of 1, 0, 1 and 0 had arrived right after each other.{context}", value=0)
        await restart()
    happened(operations=19)


class FailingDiskWalk(StoreWalk):
    async def fail_sync(self):
        disks.fail_sync("n1", "wal")
        await self.overlap()

    def is_refused(self, op):
        if op.code != 11:
            return False
        arrived_at, began_at, is_covered = op.sent_at + 1, 0, False
        for step in trace.disk_ops("n1"):
            if step["op"] == "sync":
                began_at = step["at"]
            elif step["op"] == "synced" and not step["ok"] and began_at >= arrived_at:
                is_covered = True
        reason = f"{describe(op)} got {text(op.body)}, but no sync that began after its arrival had failed."
        check("failed-sync", is_covered, f"{reason} Expected: a confirmation.", op)
        return True


async def walk():
    store = FailingDiskWalk("ab", ["lost", "kept"], "log-order")
    await take_steps(32, store.steps() + [store.fail_sync] * 2)


walk_hunt("Puts overlap, syncs fail, and the store crashes at any step", ["log-order", "failed-sync"], walk)
