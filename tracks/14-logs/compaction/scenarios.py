"""Compactions run beside flushes, and crashes interrupt them."""
from lib.evidence import happened
from lib.inputs import large, names
from lib.lsm_trees import SETTLE_MS, check_sorted, files_of, overwrite_unusual, table_entries, write_and_settle
from lib.storage import crash_under_load, random_values, restart, start_store, sweep_store
from lib.store_walks import walk_tree
from lib.walks import walk_hunt
from sim import check, fault, figure, scenario, sleep, start, trace, view

# 16 flushes of 4 entries over 32 keys. Merging at 2 tables writes 7.2 times as much, at 3 tables 3.9 times.
# Merging at 6 tables leaves at most 5. So the thresholds 3 to 6 pass.
FLUSHES, MOST_TABLES, MOST_AMPLIFICATION = 16, 5, 4
ENTRY_BYTES = len('["k00", 1000]\n')


@scenario("Two tables with outdated values", checks=["space-freed", "newest-value"])
async def two_tables():
    store = start_store("newest-value")
    await write_and_settle(store, random_values("abcd"), {**random_values("cde"), "b": 0})
    op = await store.call("compact")
    entries, files = sum([len(table) for table in table_entries().values()]), list(files_of("table"))
    reason = f"After the compaction, 5 keys have {entries} entries in the files {files} (expected: 5 in one file)."
    check("space-freed", entries == 5 and len(files) == 1, reason, witness=op)
    check_sorted("space-freed")
    await store.verify("A client had asked for a compaction.")
    happened(ok_operations=8)


@scenario("A flush ends during a compaction", checks=["newest-value"])
async def overlapping():
    store = start_store("newest-value")
    await write_and_settle(store, *[random_values(keys) for keys in ("abcd", "efgh", "ijkl")])
    # The compaction writes for 60 ms. Four puts and their flush take 40 ms.
    start(store.call("compact"))
    await store.write(random_values("aeiz"))
    await store.verify("A client had just asked for a compaction.", list("bfj"))
    await sleep(SETTLE_MS)
    await store.verify("The keys a, e, i and z were put just after a request for a compaction.")
    # This compaction ends after 70 ms. The flush writes its file from 60 to 82 ms.
    start(store.call("compact"))
    await sleep(44)
    await write_and_settle(store, random_values("bfjy"))
    synced = []
    for op in trace.disk_ops("n1"):
        if op["op"] == "synced":
            synced.append(op["file"])
        elif op["op"] == "delete" and op["file"].startswith("table-"):
            reason = f"At {op['at']:,.0f} ms, n1 deleted {op['file']}, which wasn't synced yet."
            check("newest-value", op["file"] in synced, reason, witness=op)
    await store.verify("The keys b, f, j and y were put soon after a request for a compaction.", list("bfjy"))
    happened(ok_operations=16)


@scenario("16 flushes: few tables or few rewrites", checks=["few-tables", "few-rewrites", "newest-value"])
async def amplification():
    store, most = start_store("newest-value"), 0
    for flush in range(FLUSHES):
        await write_and_settle(store, random_values([f"k{i}{flush % 8}" for i in range(4)]))
        most = max(most, (view("n1") or {}).get("tables", 0))
    writes = [op["bytes"] for op in trace.disk_ops("n1") if op["op"] == "write" and op["file"].startswith("table-")]
    ratio = round(sum(writes) / (max(1, len(trace.messages(type="put"))) * ENTRY_BYTES), 1)
    check("few-tables", most <= MOST_TABLES, f"n1 was idle with {most} tables (expected: at most {MOST_TABLES}).")
    reason = f"n1 wrote {ratio} times as many bytes to tables as it flushed (expected: at most {MOST_AMPLIFICATION})."
    check("few-rewrites", ratio <= MOST_AMPLIFICATION, reason)
    figure("write amplification", ratio, at_most=MOST_AMPLIFICATION, optimum=1)
    figure("most tables", most, at_most=MOST_TABLES, optimum=1)
    await store.verify(keys=[f"k0{i}" for i in range(8)])
    happened(ok_operations=64)


@scenario("A crash interrupts the first compaction, and flushes go on", checks=["few-tables", "survives-crash"])
async def interrupted():
    store = start_store("survives-crash")
    await sleep(1)
    fault.crash("n1", after="disk.read")
    # The highest threshold that passes is 6, so the seventh flush comes after the crash.
    for flush in range(7):
        await write_and_settle(store, random_values([f"k{i}{flush}" for i in range(4)]))
        if view("n1") is None:
            await restart()
    fault.cancel("n1")
    count = (view("n1") or {}).get("tables", 0)
    context = "A crash interrupted a compaction, so its tables stayed. " if trace.crashes("n1") else ""
    reason = f"{context}In the end, n1 was idle with {count} tables (expected: at most {MOST_TABLES})."
    check("few-tables", count <= MOST_TABLES, reason)
    await store.verify(context, [f"k0{flush}" for flush in range(7)])
    happened(ok_operations=28)


@scenario("A crash at each disk operation of a compaction", checks=["survives-crash"])
async def every_operation():
    store, batches = start_store("survives-crash", crash="torn"), [random_values("abcd"), random_values("bcde")]
    await sweep_store(store, lambda: write_and_settle(store, *batches), lambda: store.call("compact"))


@scenario("Three clients, and crashes at random moments", checks=["survives-crash"])
async def random_crashes():
    start_store("survives-crash", crash="torn")
    await crash_under_load("survives-crash", "abcdefghijkl")


@scenario("A compaction merges over 100 keys", checks=["newest-value", "space-freed"], seeds=1)
async def many_keys():
    store, keys = start_store("newest-value"), names(large())
    await store.write(random_values(keys))
    # At most 160 entries take 800 ms to write. The four further puts flush what is left in memory.
    await sleep(2000)
    await store.write(random_values("abcd"))
    await sleep(2000)
    op = await store.caller.call("n1", {"type": "compact"}, timeout=2000)
    files = list(files_of("table"))
    check("space-freed", len(files) == 1, f"After the compaction, n1 has the files {files} (expected: one).", witness=op)
    await store.verify("A client had asked for a compaction.", [min(keys), max(keys)] + keys[::10])
    happened(ok_operations=100)


@scenario("Crashes let tables pile up, and similar keys are overwritten", checks=["newest-value", "space-freed"], seeds=1)
async def pile():
    store = start_store("newest-value")
    await sleep(1)
    for _ in range(9):
        fault.crash("n1", after="disk.read")
        await write_and_settle(store, random_values("abcd"))
        fault.cancel("n1")
        if view("n1") is None:
            await restart()
    for _ in range(2):
        count, op = len(files_of("table")), await store.call("compact")
        files = list(files_of("table"))
        check("space-freed", len(files) == 1, f"A compaction of {count} tables left the files {files} (expected: one).", witness=op)
        await store.verify(f"A client had asked for a compaction of {count} table files.")
    await overwrite_unusual(store)
    check_sorted("space-freed")
    happened(ok_operations=36)


async def walk():
    await walk_tree("newest-value", compacts=True)


walk_hunt("Flushes, compactions and crashes meet at any step", ["newest-value", "survives-crash"], walk)
