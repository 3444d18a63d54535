"""A lease is used, runs out, and is given up for a transfer. Then clocks drift while the network is partitioned."""
from lib.cluster_hunts import adversary_hunt
from lib.node_model import model_hunt
from lib.raft import HEARTBEAT_MS, ROUND_TRIP_MS, delay, kill, state
from lib.read_models import LeaseReadModel
from lib.requests import describe
from lib.store_clusters import LeasingCluster
from lib.stores import error, expect, expect_fresh, judge_lin_kv, read, read_ok, start_store, write
from sim import check, clock, fault, gather, net, now, random, scenario, sleep, start, wait_for

LEASE_MS = 130


async def start_shop():
    raft, user = await start_store()
    await user.call("n1", write("tea", 3))
    return raft, user


async def renew(user, value):
    op = await user.call("n1", read("tea"))
    expect("responds", op, read_ok(value), "All nodes follow n1.")
    return op


async def expect_local(user, key, expected, renewal):
    op = await user.call("n1", read(key))
    expect("responds", op, expected)
    reason = f"A majority confirmed n1 for the read at {renewal.sent_at:,.0f} ms, which gives it a lease of 130 ms. "
    check("no-messages", op.body and op.took() < 5, reason + f"But {describe(op)} didn't get its response at once.", op)


async def hand_over(user, leader, target):
    await user.call(leader, {"type": "transfer", "target": target})


async def expect_leader(target):
    await sleep(2 * ROUND_TRIP_MS)
    role = state(target).get("role")
    check("responds", role == "leader", f"After a transfer to {target}, it is a {role} at {now():,.0f} ms (expected: leader).")


@scenario("A client reads again and again", checks=["no-messages", "responds"], seeds=1)
async def repeated_reads():
    _, user = await start_shop()
    for _ in range(2):
        renewal = await renew(user, 3)
        await expect_local(user, "milk", error(20), renewal)
        await sleep(max(0, renewal.sent_at + LEASE_MS - 4 - now()))
        await expect_local(user, "tea", read_ok(3), renewal)
        await sleep(30)


@scenario("The leader is cut off, and its wall clock jumps back", checks=["lease-ends", "responds"], seeds=1)
async def lease_runs_out():
    _, user = await start_shop()
    renewal = await renew(user, 3)
    net.isolate("n1")
    clock.jump("n1", -5000)
    await sleep(100)
    start(user.call("n1", read("tea")))
    await sleep(max(0, renewal.sent_at + LEASE_MS + 2 - now()))
    # The second read comes while the first one waits, and the third just after the first has failed.
    reads = []
    for pause in [20, 135, 0]:
        reads.append(start(user.call("n1", read("tea"))))
        await sleep(pause)
    context = f"n1 is cut off. It sent its last confirmed heartbeats at {renewal.sent_at:,.0f} ms, so its lease is over."
    for pending in reads:
        expect("lease-ends", await pending, error(11), context)


@scenario("The confirmations take 140 ms", checks=["linearizable", "responds"], seeds=1)
async def late_confirmations():
    raft, user = await start_shop()
    for follower in raft.others("n1"):
        delay(follower, "n1", 140)
    pending = start(user.call("n1", read("tea")))
    await sleep(6)
    for follower in raft.others("n1"):
        net.cut_one_way("n1", follower)
    expect("responds", await pending, read_ok(3), "A majority confirmed n1 after this read had begun.")
    net.isolate("n1")
    await sleep(12)
    raft.time_out("n2")
    leader = await raft.expect_leader("responds", above=1) or "n2"
    if (await user.call(leader, write("tea", 4))).ok:
        context = f"n1's confirmations were 140 ms late. Since then, the new leader {leader} has confirmed a write of 4."
        expect_fresh("linearizable", await user.call("n1", read("tea")), 4, context)


async def silent_transfer(user, value):
    """n2 takes over and writes. n1 doesn't hear of that, and gets a read. Then n2 hands back to n1."""
    cuts = [net.cut_one_way(follower, "n1") for follower in ["n2", "n3"]]
    await expect_leader("n2")
    if (await user.call("n2", write("tea", value))).ok:
        context = f"n1 has transferred its leadership to n2, which has confirmed a write of {value}."
        expect_fresh("linearizable", await user.call("n1", read("tea")), value, context)
    for cut in cuts:
        net.heal(cut)
    await sleep(2 * HEARTBEAT_MS)
    await hand_over(user, "n2", "n1")
    await expect_leader("n1")


@scenario("n1 hands over to n2 three times", checks=["linearizable", "no-messages", "responds"], seeds=1)
async def transfers():
    _, user = await start_shop()
    await renew(user, 3)
    await hand_over(user, "n1", "n2")
    await silent_transfer(user, 4)
    # The second time, `timeout_now` is late, and a majority confirms n1 meanwhile.
    await expect_local(user, "tea", read_ok(4), await renew(user, 4))
    delay("n1", "n2", 25)
    await hand_over(user, "n1", "n2")
    delay("n1", "n2")
    expect("responds", await user.call("n1", read("tea")), read_ok(4), "n1 has begun a transfer, but all still follow it.")
    await silent_transfer(user, 5)
    # The third time, the transfer begins while a read waits for its confirmation.
    pending = start(user.call("n1", read("tea")))
    await sleep(2)
    await hand_over(user, "n1", "n2")
    await pending
    await silent_transfer(user, 6)


@scenario("n1 leads again before its old lease has ended", checks=["linearizable", "responds"], seeds=1)
async def quick_return():
    _, user = await start_shop()
    await renew(user, 3)
    await hand_over(user, "n1", "n2")
    await expect_leader("n2")
    written = await user.call("n2", write("tea", 4))
    await hand_over(user, "n2", "n1")
    await wait_for(sent="append_entries", src="n1", timeout=2 * ROUND_TRIP_MS)
    context = "n2 has confirmed a write of 4, and has handed back to n1, which hasn't committed its no-op yet."
    expect_fresh("linearizable", await user.call("n1", read("tea")), 4 if written.ok else 3, context)


@scenario("A new leader is slow to apply the last write", checks=["linearizable", "responds"], seeds=1)
async def new_leader():
    raft, user = await start_shop()
    await sleep(HEARTBEAT_MS)
    await user.call("n1", write("tea", 4))
    kill("n1")
    for follower in raft.others("n1"):
        fault.slow(follower, 1)
    await wait_for(sent="append_entries", timeout=3000)
    leader, reads = raft.leader() or "n2", []
    # The reads come before the no-op is committed, before the first lease, and during that lease.
    for _ in range(3):
        reads.append(start(user.call(leader, read("tea"))))
        await sleep(ROUND_TRIP_MS)
    ops = [await pending for pending in reads]
    for op in ops:
        expect_fresh("linearizable", op, 4, f"n1 confirmed a write of 4, which the new leader {leader} hadn't applied yet.")
    if not ops[0].ok:
        expect("responds", ops[0], error(11), f"{leader} hadn't committed its no-op yet.")
    expect("responds", ops[-1], {"type": "read_ok"}, f"{leader} has committed its no-op.")


@scenario("Random requests and partitions, with clocks that are 5% off", checks=["linearizable"], seeds=1)
async def drifting_clocks():
    load = start(judge_lin_kv("linearizable", partitions=2))
    await sleep(1)
    clock.drift("n1", -50000)
    clock.drift("n2", 50000)
    clock.drift("n3", random.choice([-50000, 50000]))
    await load


@scenario("Two renewals overlap, and only the first is confirmed", checks=["lease-ends"], seeds=1)
async def overlapping_renewals():
    raft, user = await start_shop()
    for follower in raft.others("n1"):
        delay(follower, "n1", 100)
    began = now()
    start(user.call("n1", read("tea")))
    await sleep(6)
    for follower in raft.others("n1"):
        net.cut_one_way("n1", follower)
    await sleep(random.randint(40, 90))
    start(user.call("n1", read("tea")))
    await sleep(began + LEASE_MS + 5 - now())
    context = f"A majority confirmed the heartbeats of {began:,.0f} ms, but not those of the next read. So n1's lease is over."
    expect("lease-ends", await user.call("n1", read("tea")), error(11), context)


@scenario("Renewals fail, values change during a lease, and a transfer is slow", checks=["linearizable", "responds"], seeds=1)
async def slow_transfer():
    _, user = await start_shop()
    cut = net.drop("append_entries_response")
    await gather(*[user.call("n1", read("tea")) for _ in range(6)])
    net.heal(cut)
    await gather(*[renew(user, 3) for _ in range(12)])
    for value in [0, 3]:
        await user.call("n1", write("tea", value))
        expect("linearizable", await user.call("n1", read("tea")), read_ok(value), f"n1 has confirmed a write of {value}.")
    delay("n1", "n2", 5200)
    await hand_over(user, "n1", "n2")
    delay("n1", "n2")
    await sleep(5180)
    await renew(user, 3)
    await silent_transfer(user, 4)
    # The operator repeats a transfer whose message was lost.
    cut = net.drop("timeout_now")
    await hand_over(user, "n1", "n2")
    await sleep(ROUND_TRIP_MS)
    net.heal(cut)
    await hand_over(user, "n1", "n2")
    await expect_leader("n2")


model_hunt(LeaseReadModel)
adversary_hunt(LeasingCluster)
