"""Crashes tear pages and page tables at every point of a split."""
import json

from lib.brokers import crash_at, field
from lib.btrees import check_tree
from lib.evidence import happened
from lib.faults import crash
from lib.inputs import names
from lib.storage import crash_under_load, random_values, restart, start_store, sweep_store
from lib.walks import take_steps, walk_hunt
from sim import check, crypto, disks, gather, random, scenario, trace

# A put replaces at most one page per level, so a tree of three levels needs 3 spare slots.
SLOT_BYTES, SPARE_SLOTS = 512, 10


def page_tables():
    """The fields (version, root, places) of each intact page table on the disk, by file."""
    tables = {}
    for name, line in disks.durable("n1").items():
        if name.startswith("table-") and line[:8] == crypto.hex(crypto.sha256(line[9:]))[:8]:
            version, root, places = json.loads(line[9:])
            tables[name] = (version, root, dict(places))
    return tables


def overwritten(tables, before):
    """Says which slot has changed since the file of slots was `before`, although the newest table names it."""
    after = disks.durable("n1").get("pages", "")
    for _, _, places in sorted(tables.values(), key=lambda table: table[0])[-1:]:
        for page, slot in places.items():
            start = slot * SLOT_BYTES
            if before[start:start + SLOT_BYTES] != after[start:start + SLOT_BYTES]:
                return f" It had overwritten slot {slot}, where the last durable page table has page {page}."
    return ""


def versions():
    found = [f"{name} has version {table[0]}" for name, table in page_tables().items()]
    return " and ".join(found) or "no page table is intact"


async def intact(store, context):
    return all([await check_tree(store, context), await store.verify(context)])


@scenario("A crash in the middle of a split", checks=["survives-crash", "valid-tree"])
async def half_a_split():
    store = start_store("survives-crash")
    await store.write(random_values("bcde"))
    tables, before = page_tables(), disks.durable("n1").get("pages", "")
    await gather(crash_at("n1", after="synced", file="pages"), store.write({"a": 1}, may_fail=True))
    await intact(store, f"n1 crashed during a split, after it synced the pages.{overwritten(tables, before)}")
    happened(kills=1)


@scenario("A crash at each disk operation of a split", checks=["survives-crash", "valid-tree"])
async def every_operation():
    store = start_store("survives-crash", crash="torn", sector=4)
    await sweep_store(
        store, lambda: store.write(random_values("bcde")), lambda: store.write({"a": 1}, may_fail=True),
        lambda context: intact(store, context),
    )


@scenario("A crash at each disk operation of the first put after a restart", checks=["survives-crash"])
async def after_restart():
    store, before = start_store("survives-crash", crash="torn", sector=4), []

    async def prepare(keys):
        await store.write(random_values(keys))
        await restart()
        before.append(versions())

    async def verify(context):
        change = f"Before this put, its first after a restart: {before[-1]}. Now: {versions()}."
        return await store.verify(f"{context} {change}")

    # The number of puts decides which of the two files holds the newer page table.
    for keys in ("b", "bc"):
        await sweep_store(store, lambda: prepare(keys), lambda: store.write({"a": 1}, may_fail=True), verify)


def check_write_order():
    """The harm needs a table that survives whole while a page tears. That is rare, so look at the order itself."""
    unsynced = False
    for op in trace.disk_ops("n1"):
        if op["file"] == "pages" and op["op"] in ("write", "synced"):
            unsynced = op["op"] == "write"
        elif op["file"] in ("table-0", "table-1") and op["op"] == "write" and unsynced:
            reason = f"n1 wrote {op['file']} at {op['at']:,.0f} ms, before its pages were synced. "
            return check("pages-first", False, reason + "A crash could keep the table and lose the pages.", witness=op)
    check("pages-first", True)


@scenario("20 puts and three restarts", checks=["survives-crash", "valid-tree", "pages-first", "space-reused"])
async def growing():
    store = start_store("survives-crash")
    for keys in ("abcdefghijklmnopqr", "s", "t"):
        await store.write(random_values(keys))
        await restart()
        await store.verify(f"n1 confirmed a put and restarted. On its disk, {versions()}.", [keys[-1]])
    await check_tree(store, "The puts have ended.")
    check_write_order()
    slots = len(disks.files("n1").get("pages", "")) // SLOT_BYTES
    pages = len(field(await store.call("pages"), "pages", []))
    reason = f"The file has {slots} slots for {pages} pages (expected: at most {pages + SPARE_SLOTS})."
    check("space-reused", slots <= pages + SPARE_SLOTS, reason)
    happened(kills=3)


@scenario("Three clients, and torn writes at random moments", checks=["survives-crash", "valid-tree"])
async def random_crashes():
    store = start_store("survives-crash", crash="torn")
    await crash_under_load("survives-crash", "abcdefghijkl")
    await check_tree(store, "The clients have finished.")


@scenario("The tree grows to about 50 pages", checks=["survives-crash", "valid-tree"], seeds=1)
async def many_pages():
    store, keys = start_store("survives-crash"), sorted(names(70))
    await store.write(random_values(keys))
    await restart()
    context = f"n1 had received {len(store.possible)} puts, and restarted."
    await check_tree(store, context)
    await store.verify(context, [keys[0], keys[-1]])
    happened(kills=1)


@scenario("One key changes back and forth over 250 times", checks=["survives-crash", "space-reused"], seeds=1)
async def many_versions():
    store = start_store("survives-crash")
    for count in range(1, 258):
        if not await store.write({"a": count % 2}):
            break
        # At these counts, a version gets another digit or byte.
        if count in (10, 100, 256, 257):
            await restart()
            await store.verify(f"n1 confirmed a put and restarted. On its disk, {versions()}.")
    slots = len(disks.files("n1").get("pages", "")) // SLOT_BYTES
    reason = f"The file has {slots} slots for one page (expected: at most {1 + SPARE_SLOTS})."
    check("space-reused", slots <= 1 + SPARE_SLOTS, reason, store.last_op)
    happened(operations=1)


async def walk():
    mode, sector = random.choice(["torn", "torn", "torn", "lost", "kept"]), random.choice([4, 16, 512])
    store, keys = start_store("survives-crash", crash=mode, sector=sector), "abcdefghijklmnopqrst"

    async def put():
        await store.write(random_values(random.choice(keys)))

    async def interrupted_put():
        moment = random.choice([{"after": "disk.write"}, {"after": "disk.sync"}, {"after": "synced"}])
        writing = store.write(random_values(random.choice(keys)), may_fail=True)
        await gather(crash_at("n1", timeout=20, nth=random.randint(1, 3), **moment), writing)
        await check_tree(store, "n1 was restarted during a put.")
        await store.verify(f"n1 was restarted during a put. On its disk, {versions()}.")

    async def crash_twice():
        await crash("n1", 10)
        await crash_at("n1", timeout=5, after="disk", nth=random.randint(1, 4))

    await take_steps(32, [put, put, interrupted_put, interrupted_put, crash_twice])
    await intact(store, "The puts have ended.")
    slots = len(disks.files("n1").get("pages", "")) // SLOT_BYTES
    pages = len(field(await store.call("pages"), "pages", []))
    reason = f"The file has {slots} slots for {pages} pages (expected: at most {pages + SPARE_SLOTS})."
    check("space-reused", slots <= pages + SPARE_SLOTS, reason, store.last_op)


WALK_CHECKS = ["survives-crash", "valid-tree", "space-reused"]
walk_hunt("Crashes interrupt one put after another, and the restarts too", WALK_CHECKS, walk)
