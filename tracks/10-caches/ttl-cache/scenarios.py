"""Each node caches prices in its own memory, and hears nothing about writes through other nodes."""
from lib.caches import Shop
from lib.evidence import happened
from lib.requests import open_loop
from sim import check, clock, figure, gather, heal, net, random, scenario, sleep

STALE_MS, GETS = 1000, 160
# Each of four entries is requested every 80 ms. With a TTL of 300 ms, one request in four or five misses.
MISS_PERCENT = 25


@scenario("A client asks n1 for the same price five times", checks=["few-database-reads", "right-values"], seeds=1)
async def same_key():
    shop = Shop(1)
    await shop.get("n1", "tea")
    for _ in range(4):
        await sleep(10)
        await shop.expect_hit("few-database-reads", "n1", "tea", "n1 had just read this key")
    happened(operations=5)


@scenario("One price is 0, and another price changes", checks=["few-database-reads", "right-values"], seeds=1)
async def other_keys():
    shop = Shop(1)
    await shop.expect_zero_hit("few-database-reads", "n1", "n1")
    await shop.put("n1", "tea")
    await shop.expect_hit("few-database-reads", "n1", "sample", "n1 had just read this key, and only tea was written")
    happened(operations=4)


@scenario("A client reads its own writes, and one write fails", checks=["read-your-writes", "right-values"], seeds=1)
async def own_writes():
    shop = Shop(1)
    for _ in range(2):
        await gather(shop.get("n1", "tea"), shop.put("n1", "tea"))
        await shop.get("n1", "tea")
    net.cut("n1", "db")

    async def read_meanwhile():
        await sleep(20)
        await heal(0)
        await shop.get("n1", "tea")

    await gather(shop.put("n1", "tea", may_fail=True), read_meanwhile())
    shop.judge_staleness("read-your-writes")
    happened(operations=8)


@scenario("A price changes through n2, and n1's wall clock jumps back", checks=["fresh", "right-values"], seeds=1)
async def clock_jump():
    shop = Shop(2)
    await shop.get("n1", "tea")
    await shop.put("n2", "tea")
    clock.jump("n1", -5000)
    await open_loop(12, 101, lambda _: shop.get("n1", "tea"))
    shop.judge_staleness("fresh", STALE_MS)
    happened(clock_faults=1, operations=14)


@scenario("An entry expires while n1 can't reach the database", checks=["fresh", "right-values"], seeds=1)
async def database_outage():
    shop = Shop(2)
    await shop.get("n1", "tea")
    await shop.put("n2", "tea")
    net.cut("n1", "db")
    await sleep(STALE_MS + 100)
    await shop.get("n1", "tea", may_fail=True)
    await heal(0)
    await shop.get("n1", "tea")
    shop.judge_staleness("fresh", STALE_MS)
    happened(cuts=1, operations=4)


@scenario("Two nodes serve two prices that keep changing", checks=["few-database-reads", "fresh", "right-values"])
async def changing_prices():
    shop, keys = Shop(3), ["tea", "rice"]
    await gather(
        open_loop(GETS, 20, lambda i: shop.get(shop.nodes[i % 2], keys[i // 2 % 2])),
        open_loop(16, 190, lambda _: shop.put("n3", random.choice(keys))),
    )
    misses = 100 * shop.db_reads / GETS
    figure("miss rate", round(misses, 1), unit="%", at_most=MISS_PERCENT, optimum=100 * 4 / GETS)
    figure("worst staleness", shop.judge_staleness("fresh", STALE_MS), unit="ms", at_most=STALE_MS, optimum=0)
    reason = f"{GETS} gets caused {shop.db_reads} database reads (expected: at most {GETS * MISS_PERCENT // 100})."
    check("few-database-reads", misses <= MISS_PERCENT, reason)
    happened(operations=GETS)


@scenario("Clients ask for many prices at once, and old prices return", checks=["few-database-reads", "fresh", "right-values"], seeds=1)
async def many_keys():
    shop = Shop(2, workers=512)
    keys = await shop.expect_many_hits("few-database-reads")
    # An old entry expires during one of these reads, which must not shorten the life of the new entry.
    for number in range(STALE_MS // 30):
        await gather(shop.get("n1", f"new{number}"), shop.get("n1", keys[0]))
        await shop.expect_hit("few-database-reads", "n1", f"new{number}", "n1 had just read this key")
    await shop.expect_rewrites()
    await shop.get("n1", "jam2")
    await shop.put("n1", "jam")
    await shop.expect_hit("few-database-reads", "n1", "jam2", "n1 had just read this key, and only jam was written")
    # A price that never changed must be cached again after each expiry, and for no longer than before.
    for _ in range(6):
        await sleep(65_000)
        await shop.get("n1", "tea")
        await shop.expect_hit("few-database-reads", "n1", "tea", "n1 had just read this key again")
    shop.gets = []
    await shop.put("n2", "tea")
    await sleep(STALE_MS + 10)
    await shop.get("n1", "tea")
    shop.judge_staleness("fresh", STALE_MS)
    happened(operations=130)
