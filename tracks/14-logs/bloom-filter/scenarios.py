"""Gets for absent keys count the false positives. Gets for stored keys look for false negatives."""
from lib.brokers import field
from lib.evidence import happened
from lib.inputs import numbers
from lib.lsm_trees import load_table
from lib.requests import text
from lib.storage import disk_cost, random_values, restart, start_store
from sim import check, figure, heal, random, scenario

TABLES, KEYS, ABSENT, MOST_BITS = 3, 40, 200, 12
# Of 600 tests, 0.82% are 5, with a standard deviation of 2.3. 4% are 24, and a single hash gives 57.
MOST_PERCENT = 4


async def get_many(store, values, context):
    op = await store.call("get_many", keys=list(values))
    if len(field(op, "values", [])) != len(values):
        check("no-false-negative", False, f"{context} A request for {len(values)} keys got {text(op.body)}.", op)
    for key, found in zip(values, field(op, "values", [])):
        if found != values[key]:
            check("no-false-negative", False, f"{context} It returned {found} for {key} (expected: {values[key]}).", op)
            return


@scenario("200 absent keys and three tables", checks=["few-false-positives", "no-false-negative", "small-filter"])
async def absent_keys():
    store, bits = start_store("no-false-negative"), 0
    names = [f"user-{number}" for number in random.sample(range(1000, 4000), TABLES * KEYS + ABSENT)]
    for _ in range(TABLES):
        # Each table begins with "admin", so its index alone can't rule out an absent key.
        keys = ["admin"] + [names.pop() for _ in range(KEYS - 1)]
        bits = max(bits, (await load_table(store, random_values(keys))).get("bits", 0) / KEYS)
    check("small-filter", bits <= MOST_BITS, f"A filter has {bits:g} bits per key (expected: at most {MOST_BITS}).")
    reads = await disk_cost("reads", get_many(store, {name: None for name in names[:ABSENT]}, "n1 stored 3 tables."))
    most = TABLES * ABSENT * MOST_PERCENT // 100
    reason = f"{ABSENT} absent keys caused {reads} disk reads (expected: at most {most})."
    if reads > TABLES * ABSENT * 0.9:
        reason += " The filters let almost every key pass."
    check("few-false-positives", reads <= most, reason, witness=store.last_op)
    figure("false positives", round(100 * reads / (TABLES * ABSENT), 1), "%", at_most=MOST_PERCENT)
    figure("bits per key", bits, at_most=MOST_BITS)
    happened(operations=4)


@scenario("Stored keys, before and after a restart", checks=["no-false-negative"])
async def stored_keys():
    store = start_store("no-false-negative")
    older, newer = random_values([f"user-{i}" for i in range(15)]), random_values(["user-3", "café", "tea"])
    await load_table(store, older)
    await load_table(store, newer)
    await get_many(store, {**older, **newer}, "n1 stored two tables.")
    await restart()
    await heal(10)
    await get_many(store, {**older, **newer}, "n1 stored two tables and restarted.")
    happened(kills=1)


@scenario("Long keys, and a filter with millions of bits", checks=["few-false-positives", "no-false-negative"], seeds=1)
async def large_filter():
    store, size = start_store("no-false-negative"), random.randint(8_000_000, 10_000_000)
    keys = sorted(f"shop/europe/north/customers/with-open-orders/paid-by-invoice/by-number/{number}" for number in numbers(300))
    values = random_values(keys)
    await load_table(store, values)
    await get_many(store, {key: values[key] for key in keys[:3] + keys[-3:]}, "n1 stored a table of 300 keys.")
    reads = await disk_cost("reads", get_many(store, {key + "+": None for key in keys[:100]}, "n1 stored a table of 300 keys."))
    # Even a rate of 4% gives 4 reads, with a standard deviation of 2.
    reason = f"100 absent keys caused {reads} disk reads in a table of 300 long keys (expected: at most 15)."
    check("few-false-positives", reads <= 15, reason, witness=store.last_op)
    op = await store.call("positions", keys=keys, size=size)
    # The prebuilt store has no function `positions`, and responds with error 10 (not supported).
    if op.code != 10:
        found = [at for at in field(op, "positions", []) if isinstance(at, int) and 0 <= at < size]
        tenths, repeats = len({10 * at // size for at in found}), len(found) - len(set(found))
        # 2,100 positions have 0.3 repeats on average, but 33 if they have only 65,536 possible values.
        reason = f"In a filter of {size:,} bits, the positions of 300 keys reached {tenths} of its 10 tenths, with {repeats} repeats "
        reason += "(expected: all tenths, and at most 10 repeats). The bits in use would fill up, and let absent keys pass."
        check("few-false-positives", tenths == 10 and repeats <= 10, reason, witness=op)
    for keys in [[""], ["Tea", "tea ", "茶"], ["", "9", "10"]]:
        values = random_values(keys)
        await load_table(store, values)
        await get_many(store, values, f"n1 stored a table with the keys {keys}.")
    happened(operations=4)
