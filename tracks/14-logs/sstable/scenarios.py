"""One client gets keys from loaded tables, so the disk's counters show what each get reads."""
from lib.evidence import happened
from lib.inputs import large, names
from lib.lsm_trees import load_table
from lib.storage import random_values, restart, start_store
from sim import check, disks, figure, heal, random, scenario

# 120 lines of 19 bytes. A block of 128 bytes holds 6 of them, which gives 20 rows.
KEYS, MOST_BYTES, MOST_ROWS = 120, 512, 24


async def measured_get(store, key, tables, context=""):
    before = disks.counters("n1")
    await store.verify(context, [key])
    after = disks.counters("n1")
    reads, size = after["reads"] - before["reads"], after["bytes_read"] - before["bytes_read"]
    reason = f"The get of {key} read {size:,} bytes (expected: at most {MOST_BYTES * tables:,})."
    check("one-small-read", size <= MOST_BYTES * tables, reason, witness=store.last_op)
    check("one-small-read", reads <= tables, f"The get of {key} made {reads} reads (expected: one per table).")
    return size


@scenario("Six gets from a table of 120 keys", checks=["one-small-read", "finds-every-key", "sparse-index"])
async def one_table():
    store, keys = start_store("finds-every-key"), [f"item-{i:03}" for i in range(KEYS)]
    layout = await load_table(store, random_values(keys))
    rows, block_bytes = len(layout.get("index") or []), layout.get("block_bytes", MOST_BYTES)
    reason = f"The index of {KEYS} keys has {rows} rows (expected: 1 to {MOST_ROWS})."
    check("sparse-index", 1 <= rows <= MOST_ROWS, reason)
    sizes = [await measured_get(store, key, 1) for key in random.sample(keys, 4) + [keys[0], keys[-1]]]
    reason = f"A get read {max(sizes):,} bytes, but BLOCK_BYTES is {block_bytes}."
    check("one-small-read", max(sizes) <= block_bytes, reason)
    figure("most bytes per get", max(sizes), at_most=MOST_BYTES)
    figure("rows in the index", rows, at_most=MOST_ROWS)
    happened(operations=7)


@scenario("Two tables, keys with accents, and a restart", checks=["one-small-read", "finds-every-key"])
async def every_key():
    store = start_store("finds-every-key")
    keys = [f"{random.choice(['café', 'crème brûlée', 'tea'])}-{i}" for i in range(50)]
    await load_table(store, random_values(keys))
    await load_table(store, {**random_values(random.sample(keys, 5)), keys[0]: 0})
    await restart()
    await heal(10)
    for key in sorted(keys) + ["almond", "milk", "tea-", "yam"]:
        await measured_get(store, key, 2, "n1 stored two tables and restarted.")
    happened(operations=50, kills=1)


@scenario("Keys are long, similar or empty", checks=["one-small-read", "finds-every-key"], seeds=1)
async def long_keys():
    store = start_store("finds-every-key")
    keys = sorted(names(large(310), "shop/europe/north/customers/by-number/with-open-orders/"))
    await load_table(store, random_values(keys))
    for key in random.sample(keys, 8) + [keys[0], keys[-1], keys[-9] + "+"]:
        await measured_get(store, key, 1, f"n1 stored a table of {len(keys)} keys.")
    keys = ["", "10", "9", "Tea", "Zoo", "tea", "tea ", 'tea"', "tea\n"] + ["茶" * length for length in range(14, 27)]
    await store.verify("No table had the key yet.", keys[:6])
    layout = await load_table(store, {key: [0, "", False, [], "tea"][at % 5] for at, key in enumerate(keys)})
    for key in keys:
        size, most = await measured_get(store, key, 1, "The newest table had the key."), layout.get("block_bytes", MOST_BYTES)
        check("one-small-read", size <= most, f"The get of {key} read {size:,} bytes, but BLOCK_BYTES is {most}.", store.last_op)
    happened(operations=12)
