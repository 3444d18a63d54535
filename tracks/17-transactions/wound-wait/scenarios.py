"""Pairs of transactions that go wrong without locks, the rules one by one, and a random load."""
from lib.evidence import happened
from lib.faults import pause
from lib.inputs import large, numbers
from lib.isolation import DEADLOCK, LOST_UPDATE, WRITE_SKEW, race, start_shards
from lib.staged import check_stage
from sim import check, client, heal, random, scenario, sleep, uniform, workload

RESULTS = {"lock_ok": "got the lock", "wounded": "had been wounded", None: "had to wait"}

# (transaction, key, mode, expected response, situation). T1 is the oldest.
REQUESTS = [
    ("T3", 0, "read", "lock_ok", "The key was free."),
    ("T4", 0, "read", "lock_ok", "T3 held only a read lock."),
    ("T5", 0, "read", "lock_ok", "T3 and T4 held only read locks."),
    ("T3", 0, "write", "lock_ok", "T3 shared the key with the younger T4 and T5."),
    ("T4", 1, "read", "wounded", "The older T3 had taken a key from T4."),
    ("T5", 1, "read", "wounded", "The older T3 had taken a key from T5."),
    ("T6", 0, "read", None, "The older T3 had turned its read lock into a write lock."),
    ("T3", 0, "read", "lock_ok", "T3 held the write lock."),
    ("T6", 0, "read", None, "The older T3 had locked the key for writing, and then read it."),
    ("T7", 2, "read", "lock_ok", "The key was free."),
    ("T2", 2, "read", "lock_ok", "T7 held only a read lock."),
    ("T7", 3, "write", "lock_ok", "T7 had only shared a read lock with the older T2."),
    ("T8", 2, "write", None, "The older T2 and T7 held read locks."),
    ("T2", 4, "read", "lock_ok", "The key was free."),
    ("T9", 4, "read", "lock_ok", "T2 held only a read lock."),
    ("T6", 4, "write", None, "The older T2 and the younger T9 held read locks."),
    ("T9", 5, "read", "wounded", "The older T6 wanted a key of T9, and was also waiting for T2."),
]


@scenario("Two transactions read and change the same key", checks=["serializable", "no-deadlock"])
async def lost_update():
    start_shards()
    await race(LOST_UPDATE, "serializable", "no-deadlock")


@scenario("Two transactions take two keys in opposite orders", checks=["serializable", "no-deadlock"])
async def opposite_orders():
    start_shards()
    await race(WRITE_SKEW, "serializable", "no-deadlock")
    await race(DEADLOCK, "serializable", "no-deadlock")


async def expect_lock(caller, txn, key, mode, expected, situation):
    op = await caller.call("n1", {"type": "lock", "txn": txn, "key": key, "mode": mode}, timeout=10)
    found = (op.body or {}).get("type")
    reason = f"{situation} {txn} asked to {mode} key {key} and {RESULTS.get(found, 'got an error')}"
    check_stage("lock-rules", found == expected, f"{reason} (expected: it {RESULTS[expected]}).", op)


@scenario("One shard gets lock requests one by one", checks=["lock-rules"])
async def rules():
    start_shards(nodes=1)
    caller = client()
    for request in REQUESTS:
        await expect_lock(caller, *request)
    await caller.call("n1", {"type": "prepare", "txn": "T7", "appends": [[3, 1]], "incarnation": None})
    await expect_lock(caller, "T1", 3, "write", None, "The younger T7 held the key and was prepared.")
    await caller.call("n1", {"type": "decide", "txn": "T7", "commit": True})
    await expect_lock(caller, "T1", 3, "write", "lock_ok", "T7 had committed.")
    await expect_lock(caller, "T8", 2, "write", None, "T7 had committed, but the older T2 still held its read lock.")
    happened(operations=len(REQUESTS))


@scenario("Four clients share three keys, and a shard pauses", checks=["serializable", "no-deadlock"])
async def busy():
    start_shards(uniform(2, 10))
    load = workload.txn_list_append(clients=4, key_count=3, ops_max=14, timeout=1900)
    await sleep(random.randint(10, 60))
    await pause("n2", 150)
    await heal(0)
    await load.run()
    check.list_append("serializable", load, models=["serializable"])
    check.availability("no-deadlock", load, at_least=1)
    happened(operations=8, pauses=1)


@scenario("Many keys, many readers, and long waits", checks=["lock-rules"], seeds=1)
async def many_locks():
    start_shards(nodes=1)
    caller, (shared, *keys) = client(), numbers(large(105))
    for key in keys:
        await expect_lock(caller, "T2", key, "write", "lock_ok", "The key was free.")
    await expect_lock(caller, "T3", keys[0], "read", None, "The older T2 held it among its write locks.")
    for reader in ["T2"] + [f"T{number}" for number in range(50, 70)]:
        await expect_lock(caller, reader, shared, "read", "lock_ok", "The key had no writer.")
    await expect_lock(caller, "T1", shared, "write", "lock_ok", "Only younger transactions held read locks.")
    for key in [keys[1], keys[-1]]:
        await expect_lock(caller, "T4", key, "write", "lock_ok", "T2 had held its write locks until a wound.")
    for reader in ["T81", "T82", "T83"]:
        await expect_lock(caller, reader, 0, "read", "lock_ok", "The key had no writer.")
    await caller.call("n1", {"type": "prepare", "txn": "T82", "appends": [], "incarnation": None})
    for _ in range(55):
        await expect_lock(caller, "T8", 0, "write", None, "The younger T82 held a read lock, and was prepared.")
    for reader in ["T81", "T83"]:
        await expect_lock(caller, reader, 1, "read", "wounded", f"The older T8 wanted a key of {reader}.")
    await sleep(11_000)
    await expect_lock(caller, "T8", 0, "write", None, "The prepared T82 had held its read lock for 11 s.")
    await expect_lock(caller, "T9", keys[1], "read", None, "The older T4 had held its write lock for 11 s.")
    await caller.call("n1", {"type": "decide", "txn": "T82", "commit": True})
    for mode in ["write", "read", "write"]:
        await expect_lock(caller, "T8", 0, mode, "lock_ok", "T82 had committed, and nobody else held the key.")
    await expect_lock(caller, "T91", 2, "read", "lock_ok", "The key was free.")
    await expect_lock(caller, "T92", 2, "read", "lock_ok", "T91 held only a read lock.")
    await expect_lock(caller, "T92", 2, "write", None, "T92 shared the key with the older T91.")
    await expect_lock(caller, "T91", 2, "write", "lock_ok", "T91 shared the key with the younger T92.")
    await expect_lock(caller, "T92", 3, "read", "wounded", "The older T91 had taken a key from T92.")
    happened(operations=125)
