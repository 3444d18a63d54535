"""Updates reach the cache server n3 in another order than the database, or not at all."""
from lib.caches import Shop
from lib.evidence import happened
from lib.inputs import large, names
from lib.requests import describe, open_loop, text
from sim import actor_reply, check, constant, fault, heal, net, now, random, scenario, sleep, start, uniform

CHECKS = ["hits", "no-stale-reads", "right-values"]
TTL_MS, WRITTEN = 1000, "this key had just been written"


def open_auction():
    """The database also returns versions, and refuses writes of the key `closed`."""
    shop = Shop(3)

    def serve(msg):
        key = str(msg["body"].get("key"))
        history = shop.history(key)
        if msg["body"]["type"] != "write":
            shop.db_reads += 1
            actor_reply(msg, {"type": "read_ok", "value": history[-1], "version": len(history)})
        elif key == "closed":
            actor_reply(msg, {"type": "error", "code": 22, "text": "the auction is closed"})
        else:
            history.append(msg["body"].get("value"))
            actor_reply(msg, {"type": "write_ok", "version": len(history)})

    shop.serve = serve
    return shop


async def race(shop, key, delay_ms, may_fail=False):
    """n1 writes first, but n2 reaches the cache first. Returns n1's put, which is still under way."""
    net.link("n1", "n3", constant(delay_ms))
    slow = start(shop.put("n1", key, may_fail))
    await sleep(40)
    net.link("n1", "n3", constant(5))
    await shop.put("n2", key)
    return slow


@scenario("Two bids reach the cache in the wrong order", checks=CHECKS, seeds=1)
async def two_bids():
    shop = open_auction()
    slow = await race(shop, "vase", 100)
    await slow
    await shop.expect_hit("hits", "n2", "vase", WRITTEN)
    shop.judge_staleness("no-stale-reads")
    happened(operations=3)


@scenario("A slow reader returns, a bid is withdrawn, and an entry expires", checks=CHECKS, seeds=1)
async def slow_reader():
    shop = open_auction()
    shop.set_db_ms("n1", 200)
    slow = start(shop.get("n1", "vase"))
    await sleep(30)
    await shop.put("n2", "vase")
    await slow
    await shop.expect_hit("hits", "n2", "vase", WRITTEN)
    shop.last_value = -1  # The next value is 0.
    await shop.put("n2", "vase")
    stored_at = now() - 5
    await shop.get("n2", "vase")
    await shop.put("n2", "lamp")  # This version is lower than that of the vase.
    await shop.expect_hit("hits", "n2", "lamp", WRITTEN)
    await sleep(max(0, stored_at + TTL_MS - 10 - now()))
    await shop.expect_hit("hits", "n2", "vase", f"this key was written less than {TTL_MS:,} ms before")
    await sleep(50)
    await shop.get("n2", "vase")
    await shop.expect_hit("hits", "n2", "vase", "n2 had just sent its current version to the cache")
    shop.judge_staleness("no-stale-reads")
    happened(operations=9)


@scenario("An old update arrives after the newer entry has expired", checks=["no-stale-reads", "right-values"], seeds=1)
async def very_late():
    shop = open_auction()
    slow = await race(shop, "vase", TTL_MS + 200, may_fail=True)
    await slow
    await sleep(TTL_MS)
    await shop.get("n2", "vase")
    shop.judge_staleness("no-stale-reads", context="An old update arrived after the newer entry had expired.")
    happened(operations=3)


@scenario("A bid is refused, an update is lost, and a node crashes", checks=[*CHECKS[1:], "heals"], seeds=1)
async def failures():
    shop = open_auction()
    await shop.get("n1", "closed")
    await shop.put("n1", "closed", may_fail=True)
    await shop.get("n2", "closed")
    await shop.put("n1", "lamp")
    net.cut("n1", "n3")
    await shop.put("n1", "lamp", may_fail=True)
    await heal(0)
    await shop.get("n2", "lamp")
    shop.judge_staleness("no-stale-reads", context="n1 couldn't reach the cache for a while.")
    late = await race(shop, "vase", 280)
    stored_at = now() - 5
    await late  # The ignored update must not extend the entry's life.
    fault.crash("n1", before="send", type="cache_set")
    start(shop.put("n1", "vase", may_fail=True))
    await sleep(100)
    await heal(max(0, stored_at + TTL_MS - now()))
    op, current = await shop.get("n1", "vase"), shop.history("vase")[-1]
    reason = f"{describe(op)} got {text(op.body)} (expected: {current}). The entry from {stored_at:,.0f} ms should "
    check("heals", op.ok and op.body["value"] == current, reason + "have expired.", op)
    shop.judge_staleness("no-stale-reads")
    happened(restarts=1)


@scenario("Two nodes read and write two keys while messages overtake each other", checks=CHECKS)
async def random_bids():
    shop, keys = open_auction(), ["vase", "lamp"]
    for node in ("n1", "n2"):
        net.link(node, "n3", uniform(1, 80))
        net.link("db", node, uniform(1, 80))
    calls = [shop.get, shop.put]
    await open_loop(30, 15, lambda _: random.choice(calls)(random.choice(["n1", "n2"]), random.choice(keys)))
    await shop.put("n1", "vase")
    await shop.expect_hit("hits", "n2", "vase", WRITTEN)
    await shop.get("n1", "lamp")
    shop.judge_staleness("no-stale-reads")
    happened(operations=33)


@scenario("An old update arrives a minute late, after many other keys, and values repeat", checks=CHECKS, seeds=1)
async def many_keys():
    shop, others = open_auction(), names(large())
    shop.history("vase").extend([shop.new_value() for _ in range(8)])  # The put gets version 10, which has two digits.
    await shop.put("n1", "vase")
    await sleep(65_000)
    for key in others:
        shop.caller.send("n3", {"type": "cache_set", "key": key, "value": 1, "version": 1})
    await shop.caller.call("n3", {"type": "cache_set", "key": "vase", "value": shop.history("vase")[8], "version": 9})
    await shop.get("n2", "vase")
    shop.judge_staleness("no-stale-reads", context="Many other keys came between version 10 and the late version 9.")
    await shop.expect_rewrites()
    # The value is written again with a higher version, and the version between the two arrives last, twice.
    shop.histories["lamp"] = [8, 0]
    for version in (255, 65_535, 2**32 - 1):
        for value, step in [(0, -1), (0, 1), (8, 0), (8, 0)]:
            await shop.caller.call("n3", {"type": "cache_set", "key": "lamp", "value": value, "version": version + step})
        op = await shop.caller.call("n3", {"type": "cache_get", "key": "lamp"})
        reason = f"n3 got the value 0 as versions {version - 1} and {version + 1}, and then 8 as version {version}. "
        reason += f"{describe(op)} got {text(op.body)} (expected: value 0)."
        check("no-stale-reads", op.ok and op.body["value"] == 0, reason, op)
    for _ in range(3):
        await shop.caller.call("n3", {"type": "cache_set", "key": "lamp", "value": 0, "version": 2**32})
        await sleep(600)
        await shop.expect_hit("hits", "n2", "lamp", "n3 had received its current version again 600 ms before")
    happened(operations=3)
