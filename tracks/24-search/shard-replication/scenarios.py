"""The primary n1 replicates writes to n2 and n3, which lose messages, fall silent and crash."""
from lib.evidence import happened
from lib.faults import crash, cut_for
from lib.requests import describe, text
from lib.search_copies import Shard, content, replicate_request
from lib.search_index import field, listed
from lib.shard_walks import ClusterWalk, ReplicaWalk
from lib.walks import walk_hunt
from sim import check, constant, disks, fault, gather, heal, net, random, scenario, sleep, start, trace, wait_for


async def start_shard():
    shard = Shard("on-all-copies")
    await shard.set_entry()
    return shard


def refusals(since):
    """A sentence about `cas` requests that fail again and again, or nothing."""
    count = len([m for m in trace.messages(src="lin-kv", dest="n1", type="error") if m["sent_at"] >= since])
    return f" lin-kv refused {count} cas requests." if count > 1 else ""


async def expect_write(name, shard, id, within_ms, copies, context):
    """Writes a document, and expects these copies to confirm it and to be the only ones in sync."""
    op = await shard.write("n1", id, f"price {random.randrange(1000)}", within_ms)
    begin = f"{context} {describe(op)} got {text(op.body)}"
    if check(name, op.ok, f"{begin} within {within_ms:,} ms (expected: index_ok).{refusals(op.sent_at)}", witness=op):
        in_sync, counts = (await shard.entry())["in_sync"], {"total": 3, "successful": len(copies)}
        reason = f"{begin}, and lin-kv listed {listed(in_sync)}. Expected: _shards {counts}, and {listed(copies)} in sync."
        check(name, in_sync == copies and field(op, "_shards") == counts, reason, witness=op)


@scenario("Messages to one replica are lost for a while", checks=["on-all-copies", "retries-first"])
async def lost_messages():
    shard = await start_shard()
    # Attempts start every 200 ms, so the fifth one, at 805 ms, is the first that arrives.
    start(cut_for(750, net.cut("n1", "n3")))
    await expect_write("retries-first", shard, "d1", 1300, ["n1", "n2", "n3"], "n3 was cut off for 750 ms.")
    happened(faults=1)


@scenario("One replica crashes, and later both do", checks=["writes-continue", "on-all-copies", "copies-equal"])
async def silent_replicas():
    shard, (down, up) = await start_shard(), random.sample(["n2", "n3"], 2)
    fault.kill(down)
    # A sync takes 5 ms, the attempts 1,000 ms, and a read and a cas 80 ms. A sixth attempt would end at 1,205 ms.
    await expect_write("writes-continue", shard, "d1", 1180, ["n1", up], f"{down} was down.")
    await expect_write("writes-continue", shard, "d2", 150, ["n1", up], f"{down} was down, and had been dropped.")
    await heal(1000)
    await shard.expect_equal("copies-equal")
    fault.power_cut(["n2", "n3"])
    # The two drops compete, so one of them may need another 80 ms.
    await expect_write("writes-continue", shard, "d1", 1300, ["n1"], "n2 and n3 were down.")
    await heal(1000)
    await shard.expect_equal("copies-equal")
    happened(kills=3)


@scenario("Two replicas are dropped at once, and one response of lin-kv is slow", checks=["writes-continue", "on-all-copies"])
async def two_drops():
    shard = await start_shard()
    net.link("n1", "lin-kv", constant(5))
    net.link("lin-kv", "n1", constant(5))
    fault.power_cut(["n2", "n3"])
    context = "n2 and n3 were down. One cas_ok was slow."
    # The attempts end at 1,005 ms. The slow drop takes 165 ms, and the other one at most 40 ms.
    writing = start(expect_write("writes-continue", shard, "d1", 1300, ["n1"], context))
    if await wait_for(sent="cas", src="n1", timeout=1200):
        net.link("lin-kv", "n1", constant(150))
        await wait_for(sent="cas_ok", src="lin-kv", timeout=20)
        net.link("lin-kv", "n1", constant(5))
    await writing
    happened(kills=2)


@scenario("The primary reaches neither a replica nor lin-kv", checks=["on-all-copies", "writes-continue"])
async def no_master():
    shard = await start_shard()
    net.cut("n1", "n3")
    start(cut_for(1500, net.cut_one_way("n1", "lin-kv")))
    first = start(shard.write("n1", "d1", "price 10", 3000))
    await sleep(1200)
    second = start(shard.write("n1", "d2", "price 20", 1800))
    # The first cas is lost too. All of this ends by 1,500 + 220 + 40 + 300 + 220 + 80 = 2,360 ms.
    if await wait_for(sent="cas", src="n1", timeout=1000):
        await cut_for(300, net.cut_one_way("n1", "lin-kv"))
    # The next cas works, but its response is lost. That takes another 200 + 80 ms.
    if await wait_for(sent="cas_ok", src="lin-kv", timeout=600):
        await cut_for(25, net.cut_one_way("lin-kv", "n1"))
    for op in await gather(first, second):
        reason = "n1 could reach lin-kv again before 2,100 ms. The first cas_ok, if any, was lost. "
        reason += f"{describe(op)} got {text(op.body)} by 3,000 ms (expected: index_ok)."
        check("writes-continue", op.ok, reason, witness=op)
    happened(faults=1)


@scenario("Operations reach a replica late and twice, and it crashes", checks=["copies-equal", "on-all-copies"])
async def late_operations():
    shard, sent = await start_shard(), []
    steps = [
        ("d1", "new", 7, "new"), ("d1", "old", 5, "new"), ("d2", "lamp", 0, "lamp"), ("d1", "new", 7, "new"),
        ("d2", None, 9, None), ("d2", "late", 8, None), ("d3", None, 4, None), ("d3", "late", 3, None), ("d2", "back", 10, "back"),
    ]
    for id, source, seq_no, expected in steps:
        op = await shard.caller.call("n2", replicate_request(id, source, seq_no), timeout=200)
        sent.append(f"{id} with seq_no {seq_no}")
        got = await shard.get("n2", id)
        reason = f"n2 got {', '.join(sent)}. It responded with {text(op.body)} at {op.done_at:,.0f} ms, and had {content(got)} for {id}. "
        reason += f"Expected: replicate_ok, and the text {expected}."
        check("copies-equal", op.ok and field(got, "text") == expected, reason, witness=[op, got])
    disks.rules(sync_ms=50)
    for _ in range(2):
        start(shard.caller.call("n2", replicate_request("d4", "desk", 11), timeout=200))
    confirmed = await wait_for(sent="replicate_ok", src="n2", timeout=200)
    await crash("n2", 20)
    got = await shard.get("n2", "d4")
    reason = f"n2 got d4 twice, and crashed right after its first confirmation. At {got.sent_at:,.0f} ms it had {content(got)}"
    check("on-all-copies", not confirmed or field(got, "text") == "desk", reason + ' (expected: "desk").', witness=got)
    happened(kills=1)


@scenario("Three clients write during random faults", checks=["on-all-copies", "copies-equal"])
async def random_faults():
    shard = await start_shard()
    net.loss(1, 10)
    net.duplicate(1, 10)
    net.reorder(1, 3, 80)
    load = start(gather(*[shard.load(3000) for _ in range(3)]))
    await sleep(random.randint(200, 600))
    await wait_for(sent="replicate_ok", src="n2", timeout=500)
    await crash("n2", 100)
    await shard.audit(context="n2 then restarted. ")
    await cut_for(random.randint(500, 1500), net.isolate(random.choice(["n2", "n3"])))
    await load
    # A drop may be 1,200 ms away. The next recovery starts within 500 ms, and takes at most 250 ms.
    await heal(2000)
    await shard.audit()
    await shard.expect_equal("copies-equal")
    happened(kills=1, ok_operations=20)


@scenario("A replica is down, and every cas is lost for 25 s; then its link keeps failing", checks=["on-all-copies", "writes-continue"], seeds=1)
async def long_outage():
    shard, (down, up) = await start_shard(), random.sample(["n2", "n3"], 2)
    fault.kill(down)
    # A read and a lost cas take about 220 ms, so this is enough for over 100 attempts.
    start(cut_for(25_000, net.drop("cas")))
    await expect_write("writes-continue", shard, "d1", 55_000, ["n1", up], f"{down} was down, and every cas was lost for 25 s.")
    await heal(1000)
    for _ in range(3):
        start(cut_for(750, net.drop("replicate_ok", down)))
        context = f"{down} was back, and its responses to two writes were lost for 750 ms. Each write gets 5 attempts."
        await gather(*[expect_write("writes-continue", shard, id, 1300, ["n1", "n2", "n3"], context) for id in ["d1", "d10"]])
    for id, same in [("d2", ""), ("d3", None)]:
        for source, seq_no in [(same, 2**16 - 2), (same, 2**16), ("late", 2**16 - 1), ("late", 9)]:
            op = await shard.caller.call(up, replicate_request(id, source, seq_no), timeout=200)
        got = await shard.get(up, id)
        reason = f"{up} got the same text for {id} twice, and then two older operations. It responded with {text(op.body)}, "
        reason += f"and had {content(got)}. Expected: replicate_ok, and seq_no {2**16}."
        check("on-all-copies", op.ok and field(got, "_seq_no") == 2**16, reason, witness=[op, got])
    happened(kills=1)


async def walk():
    shard = await start_shard()
    if random.randrange(3) == 0:
        return await ReplicaWalk(shard, "on-all-copies").play(60)
    for op in await gather(*await ClusterWalk(shard, ["n2", "n3"]).play(24)):
        reason = f"{describe(op)} got {text(op.body)}, even after all faults. Expected: {op.request['type']}_ok."
        check("writes-continue", op.ok, reason, witness=op)


WALK_CHECKS = ["on-all-copies", "writes-continue", "copies-equal"]
walk_hunt("Writes overlap, while replicas crash, are dropped and return", WALK_CHECKS, walk)
