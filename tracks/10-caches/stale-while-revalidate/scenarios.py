"""Entries become stale and expire while the database is slow or unreachable."""
from lib.caches import Shop, judge_time
from lib.evidence import happened
from lib.requests import describe, open_loop, text
from lib.staged import check_stage
from sim import figure, gather, heal, net, now, random, scenario, sleep, trace, uniform

CHECKS = ["no-waiting", "refreshes", "right-values"]
DB_MS, SOFT_MIN_MS, SOFT_MAX_MS, HARD_MS = 200, 400, 800, 2000


async def until(ms):
    await sleep(max(0, ms - now()))


async def hits(shop, keys):
    """Gets these keys at once. Returns the operations, and the database reads that followed."""
    before = len(trace.messages(dest="db"))
    ops = await gather(*[shop.get("n1", key, may_fail=True) for key in keys])
    for op in ops:
        reason = f"{describe(op)} got {text(op.body)} after {op.took():,.0f} ms (expected: the cached value at once, "
        check_stage("no-waiting", op.ok and op.took() <= 5, reason + "because the entry hasn't expired).", op)
    await sleep(1)
    return ops, trace.messages(dest="db")[before:]


async def expect_refreshes(shop, keys, expected, why):
    ops, reads = await hits(shop, keys)
    found = sorted([str(read["body"].get("key")) for read in reads])
    reason = f"After the gets of {keys} at {ops[0].sent_at:,.0f} ms, n1 read {found} from the database (expected: "
    check_stage("refreshes", found == sorted(expected), reason + f"{sorted(expected)}, because {why}).", ops + reads)
    return ops[0]


@scenario("A fare changes, and its entry becomes stale twice", checks=CHECKS, seeds=1)
async def stale_entry():
    shop = Shop(1, DB_MS)
    await shop.get("n1", "lima")
    for at in (SOFT_MAX_MS, HARD_MS + 400):
        shop.history("lima").append(shop.new_value())
        await until(at)
        why = f"the entry is stale: its database read began at least {SOFT_MAX_MS} ms ago"
        await expect_refreshes(shop, ["lima"], ["lima"], why)
        await sleep(DB_MS + 10)
        op = await expect_refreshes(shop, ["lima"], [], "the entry has just been refreshed")
        new = shop.history("lima")[-1]
        reason = f"{describe(op)} got {text(op.body)} (expected: {new}, which the refresh has read)."
        check_stage("right-values", op.ok and op.body["value"] == new, reason, op)
    happened(operations=5)


@scenario("The database is unreachable until the entries expire", checks=[*CHECKS, "hard-limit"], seeds=1)
async def outage():
    shop = Shop(1, DB_MS)
    shop.histories["oslo"] = [0]
    await gather(shop.get("n1", "lima"), shop.get("n1", "oslo"))
    net.cut("n1", "db")
    await until(SOFT_MAX_MS)
    await expect_refreshes(shop, ["lima"] * 3, ["lima"], "one refresh per key is enough")
    await sleep(100)
    await expect_refreshes(shop, ["lima", "oslo"], ["oslo"], "only the refresh of lima is under way")
    await until(SOFT_MAX_MS + 520)
    await expect_refreshes(shop, ["lima", "oslo"], ["lima"], "only the refresh of lima has timed out")
    await until(HARD_MS - 1)
    await expect_refreshes(shop, ["oslo"], ["oslo"], "its last refresh has timed out")
    for op in await gather(*[shop.get("n1", key, may_fail=True) for key in ("lima", "oslo")]):
        reason = f"{describe(op)} got {text(op.body)} (expected: error 11, temporarily unavailable). The database read "
        check_stage("hard-limit", op.code == 11, reason + "for this entry began at 0 ms, so it has expired.", op)
    await heal(10)
    judge_time("hard-limit", await shop.get("n1", "lima"), DB_MS + 10, "After the database had come back")
    happened(faults=1)


@scenario("Thirty entries are loaded at the same moment", checks=[*CHECKS, "spread-refreshes"])
async def cold_start():
    shop, keys = Shop(1, DB_MS + 50), [f"city{i}" for i in range(30)]
    await gather(*[shop.get("n1", key) for key in keys])
    await until(SOFT_MIN_MS - 1)
    await expect_refreshes(shop, keys, [], f"all entries are younger than {SOFT_MIN_MS} ms")
    await until((SOFT_MIN_MS + SOFT_MAX_MS) // 2)
    ops, reads = await hits(shop, keys)
    # Each entry is stale with a probability of 1/2. Fewer than 2 or more than 28 happen in 1 of 17 million runs.
    reason = f"At {ops[0].sent_at:,.0f} ms, n1 refreshed {len(reads)} of the entries that it had loaded together "
    reason += "(expected: about half)."
    check_stage("spread-refreshes", 2 <= len(reads) <= 28, reason, reads or ops)
    figure("refreshes at the same moment", len(reads), at_most=28)
    await until(SOFT_MAX_MS)
    rest = [key for key in keys if key not in [read["body"].get("key") for read in reads]]
    await expect_refreshes(shop, rest, rest, f"their database reads began {SOFT_MAX_MS} ms ago")
    began, keys = now() + 300, [f"town{i}" for i in range(54)]
    await until(began)
    await gather(*[shop.get("n1", key) for key in keys])
    for low, high in [(400, 500), (500, 700), (700, 800)]:  # A range stays empty in 2 * 0.75**54, or 1 of 3 million runs.
        await until(began + high)
        ops, reads = await hits(shop, keys)
        reason = f"None of the new entries became stale at an age of {low} to {high} ms (expected: an even spread from 400 to 800 ms)."
        check_stage("spread-refreshes", len(reads) > 0, reason, ops)
    happened(operations=90)


@scenario("Clients keep reading two fares while the database's speed varies", checks=["no-waiting", "right-values"])
async def steady():
    shop, keys = Shop(1), ["lima", "oslo"]
    net.link("db", "n1", uniform(50, 400))
    await gather(*[shop.get("n1", key) for key in keys])
    # A refresh begins at most 800 + 2 * 120 ms after the last one, and takes at most 405 ms. So no entry expires.
    await gather(open_loop(24, 120, lambda i: hits(shop, [keys[i % 2]])), shop.put("n1", random.choice(keys)))
    shop.judge_staleness("right-values", HARD_MS)
    happened(operations=27)


@scenario("Over 100 refreshes are under way, and later two reads overlap", checks=[*CHECKS, "hard-limit"], seeds=1)
async def many_keys():
    shop = Shop(1, DB_MS, workers=512)
    keys = await shop.expect_many_hits("no-waiting", 102)
    net.cut("n1", "db")
    await until(SOFT_MAX_MS)
    for key in keys:
        shop.caller.send("n1", {"type": "get", "key": key})
    await sleep(10)
    await expect_refreshes(shop, keys[:1], [], "its refresh should already be under way")
    await heal(0)
    first, _ = await open_loop(2, 150, lambda i: shop.get("n1", f"city{i}"))
    net.cut("n1", "db")
    await until(first.sent_at + HARD_MS + 10)
    op = await shop.get("n1", "city0", may_fail=True)
    reason = f"{describe(op)} got {text(op.body)}, although the read for this entry began at {first.sent_at:,.0f} ms."
    check_stage("hard-limit", not op.ok, reason, op)
    happened(operations=100)


@scenario("A fare rarely changes, and most refreshes fail", checks=[*CHECKS, "hard-limit"], seeds=1)
async def repeated_failures():
    shop = Shop(1)
    began = (await shop.get("n1", "lima")).sent_at
    for number in range(8):
        net.cut("n1", "db")
        for attempt in range(3):
            await until(began + SOFT_MAX_MS + 5 + 520 * attempt)
            # In every fourth round, the entry expires before the database comes back.
            if attempt == 2 and number % 4 != 2:
                await heal(0)
            op = await expect_refreshes(shop, ["lima"], ["lima"], "the entry is stale, and no refresh is under way")
        if number % 4 == 2:
            await sleep(520)
            await heal(0)
            shop.history("lima").append(shop.new_value())
            op, new = await shop.get("n1", "lima"), shop.last_value
            reason = f"{describe(op)} got {text(op.body)} (expected: {new}, because the entry has expired)."
            check_stage("hard-limit", op.ok and op.body["value"] == new, reason, op)
        began = op.sent_at
        await sleep(200)
        await expect_refreshes(shop, ["lima"], [], "the entry has just been renewed")
    happened(operations=33)
