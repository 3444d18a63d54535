"""Nodes continue from their own snapshot or from the leader's, and a large store shows what snapshots cost."""
import json

from lib.cluster_hunts import adversary_hunt
from lib.evidence import happened
from lib.inputs import large, names
from lib.node_model import model_hunt
from lib.raft import HEARTBEAT_MS, kill, latest_event, restart, state
from lib.raft_logs import LoneFollower, wait_for_agreement
from lib.replica_models import StoreSnapshotModel
from lib.store_clusters import SessionCluster
from lib.store_sessions import judge_sessions, numbered
from lib.stores import append, cas, expect, expect_store, judge_stores, read, read_ok, start_store, write
from sim import check, client, figure, heal, scenario, sleep


def size(field):
    return len(json.dumps(state("n1").get(field)))


async def write_until_snapshot(user):
    """Seven entries of 380 bytes are more than 2,500 bytes."""
    for _ in range(7):
        await user.call("n1", write("note", "x" * 300))
        await sleep(5)
        if state("n1").get("snapshot_index"):
            break
    reason = f"n1 has taken no snapshot, and its log has {size('log'):,} bytes (expected: at most 2,500)."
    check("log-size", state("n1").get("snapshot_index"), reason)
    await sleep(HEARTBEAT_MS)


async def catch_up(raft, user, context):
    """n3 gets the snapshot, and then two appends. Sessions would hide it if they ran twice, so one has none."""
    await user.call("n1", append("order", "tea"))
    await user.call("n1", numbered(user, 1, append("order", "pot")))
    await heal(0)
    await judge_stores("same-store", raft, context)


@scenario("A client retries after a restart", checks=["exactly-once", "log-size", "snapshot-cost"], seeds=1)
async def retry_after_restart():
    raft, user = await start_store()
    request = numbered(user, 1, append("order", "tea"))
    await user.call("n1", request)
    reason = "n1 took a snapshot after one short request (expected: none before the log has 1,000 bytes)."
    check("snapshot-cost", not state("n1").get("snapshot_index"), reason)
    await write_until_snapshot(user)
    kill("n1")
    restart("n1")
    await raft.elect("n1")
    await user.call("n1", request)
    context = "n1 restarted from its snapshot, and the client repeated its only append."
    expect("exactly-once", await user.call("n1", read("order")), read_ok("tea"), context)


@scenario("A follower gets a snapshot that the leader took earlier", checks=["same-store", "log-size"], seeds=1)
async def taken_earlier():
    raft, user = await start_store()
    kill("n3")
    await write_until_snapshot(user)
    await catch_up(raft, user, "n1 took a snapshot, applied two appends, and then sent the snapshot to n3.")


@scenario("A follower gets a snapshot that the leader has restored", checks=["same-store", "log-size"], seeds=1)
async def restored_earlier():
    raft, user = await start_store()
    kill("n3")
    await write_until_snapshot(user)
    kill("n1")
    restart("n1")
    await raft.elect("n1")
    await catch_up(raft, user, "n1 restored a snapshot, applied two appends, and then sent the snapshot to n3.")


@scenario("A snapshot replaces a follower's older sessions", checks=["exactly-once", "log-size"], seeds=1)
async def older_sessions():
    raft, user = await start_store()
    await user.call("n1", numbered(user, 1, append("order", "tea")))
    await sleep(2 * HEARTBEAT_MS)
    raft.connect("n1", "n2")
    request = numbered(user, 2, append("order", "pot"))
    await user.call("n1", request)
    await write_until_snapshot(user)
    await heal(0)
    await wait_for_agreement(raft)
    await raft.elect("n3")
    await user.call("n3", request)
    context = "n3 missed an append, and got a snapshot. "
    context += "The client repeated the append."
    expect("exactly-once", await user.call("n3", read("order")), read_ok("teapot"), context)


@scenario("A store of 4,000 bytes gets 50 writes", checks=["log-size", "snapshot-cost"], seeds=1)
async def large_store():
    _, user = await start_store()
    longest, snapshots = 0, {0: 0}
    for number in range(50):
        await user.call("n1", write(f"page{number % 10}", "x" * 390))
        longest = max(longest, size("log"))
        snapshots.setdefault(state("n1").get("snapshot_index", 0), size("store"))
    written = sum(snapshots.values())
    # An entry has 470 bytes. A factor of 2 needs a log of 8,100 bytes, and one of 0.5 about 11 snapshots of 4,000.
    figure("longest log", longest, "bytes", at_most=10000)
    figure("snapshots written", written, "bytes", at_most=50000)
    check("log-size", longest <= 10000, f"n1's log grew to {longest:,} bytes (expected: at most 10,000).")
    reason = f"n1 wrote {len(snapshots) - 1} snapshots with {written:,} bytes in total (expected: at most 50,000)."
    check("snapshot-cost", written <= 50000, reason)
    happened(ok_operations=50)


@scenario("A small store with large sessions gets 50 writes", checks=["snapshot-cost"], seeds=1)
async def large_sessions():
    _, user = await start_store()
    await user.call("n1", write("page", "x" * 390))
    # Each session keeps a response with the page, so a snapshot has 4,000 bytes again.
    for reader in [client() for _ in range(8)]:
        await reader.call("n1", numbered(reader, 1, read("page")))
    snapshots = {state("n1").get("snapshot_index", 0): 0}
    for _ in range(50):
        await user.call("n1", write("page", "x" * 390))
        snapshots.setdefault(state("n1").get("snapshot_index", 0), size("store") + size("sessions"))
    written = sum(snapshots.values())
    reason = f"n1 wrote {len(snapshots) - 1} snapshots with {written:,} bytes in total (expected: at most 50,000)."
    check("snapshot-cost", written <= 50000, reason)
    happened(ok_operations=50)


@scenario("Leaders fail, and messages are lost and duplicated", checks=["exactly-once"])
async def random_faults():
    await judge_sessions("exactly-once")


@scenario("A snapshot holds many keys and sessions, empty values and an error", checks=["exactly-once", "snapshot-cost"], seeds=1)
async def many_clients():
    follower, users, empty = LoneFollower(), names(large(), "user"), {"zero": 0, "text": "", "null": None}
    batch = [{**append(user, "tea"), "client": user, "seq": seq} for seq, user in enumerate(users)]
    copies = [batch[0], batch[-1], batch[users.index(min(users))], batch[users.index(max(users))]]
    refused = {**cas("price", 3, 4), "client": "ana", "seq": 1}
    batch += [refused, write("price", 3), write("book", "x" * 40_000)] + [write(key, value) for key, value in empty.items()]
    await follower.append(batch, commit=len(batch))
    kill("n1")
    restart("n1")
    await sleep(1)
    before = state("n1").get("snapshot_index")
    later = copies + [refused] + [cas(key, value, 1) for key, value in empty.items()] + [write("note", "x" * 90)] * 105
    await follower.append(later, commit=len(batch + later), previous=(len(batch), 1))
    context = f"{len(users)} clients each appended tea to a key of their own. n1 restarted, and some repeated the request."
    expect_store("exactly-once", {user: "tea" for user in users}, context)
    expect_store("exactly-once", {"price": 3}, "A cas from 3 to 4 failed. n1 restarted, and the client repeated it.")
    expect_store("exactly-once", dict.fromkeys(empty, 1), f"n1 restarted with {empty}, and a cas changed each value to 1.")
    reason = "n1 replaced a snapshot of over 50,000 bytes after less than 20,000 bytes of log (expected: a factor of at least 0.5)."
    check("snapshot-cost", not before or state("n1").get("snapshot_index") == before, reason, latest_event())


model_hunt(StoreSnapshotModel)
adversary_hunt(SessionCluster)
