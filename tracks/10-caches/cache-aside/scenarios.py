"""All nodes share one cache server. Slow links stage the races between readers and writers."""
from lib.caches import CacheServer, Shop, judge_time
from lib.evidence import happened
from lib.requests import open_loop
from sim import check, constant, heal, net, random, scenario, sleep, start

# Two timeouts of the cache server and a database read take 130 ms.
FALLBACK_MS = 150
TTL_MS = 1000


def setup():
    shop = Shop(3)
    CacheServer("cache")
    return shop


@scenario("A client reads one price through three nodes", checks=["shared", "right-values"], seeds=1)
async def three_nodes():
    shop = setup()
    await shop.get("n1", "tea")
    for node, pause in [("n2", 10), ("n3", 800)]:
        await sleep(pause)
        await shop.expect_hit("shared", node, "tea", "n1 had read this key less than a second before")
    happened(operations=3)


@scenario("A free sample has the price 0", checks=["shared", "right-values"], seeds=1)
async def price_zero():
    await setup().expect_zero_hit("shared", "n1", "n2")
    happened(operations=2)


@scenario("A write and a read never reach the database", checks=["right-values"], seeds=1)
async def lost_write():
    shop = setup()
    net.cut("n1", "db")
    await shop.put("n1", "tea", may_fail=True)
    await shop.get("n1", "rice", may_fail=True)
    await heal(0)
    await shop.get("n1", "tea")
    happened(operations=3, cuts=1)


@scenario("n2 reads while n1's write travels to the database", checks=["writes-visible", "right-values"], seeds=1)
async def read_during_write():
    shop = setup()
    net.link("n1", "db", constant(100))
    await shop.get("n2", "tea")
    writing = start(shop.put("n1", "tea"))
    await sleep(20)
    await shop.get("n2", "tea")
    await writing
    await shop.get("n3", "tea")
    shop.judge_staleness("writes-visible")
    happened(operations=4)


@scenario("Two nodes write one key, and the first writer is slow", checks=["writes-visible", "right-values"], seeds=1)
async def two_writers():
    shop = setup()
    shop.set_db_ms("n1", 100)
    writing = start(shop.put("n1", "tea"))
    await sleep(20)
    await shop.put("n2", "tea")
    await writing
    await shop.get("n3", "tea")
    shop.judge_staleness("writes-visible")
    happened(operations=3)


@scenario("The cache server is cut off and misses a delete", checks=["survives-outage", "writes-visible", "expires", "right-values"])
async def outage():
    shop = setup()
    await shop.get("n1", "tea")
    reading = start(shop.get("n2", "rice", may_fail=True))
    await sleep(random.randint(15, 35))  # n2 has had its miss, and waits for the database.
    net.isolate("cache")
    start(shop.put("n3", "tea", may_fail=True))
    ops = await open_loop(5, 40, lambda _: shop.get(random.choice(shop.nodes), "tea", may_fail=True))
    for op in [await reading, *ops]:
        judge_time("survives-outage", op, FALLBACK_MS, "While the cache server was cut off")
    await heal(0)
    last = (await open_loop(6, TTL_MS / 5, lambda _: shop.get(random.choice(shop.nodes), "tea")))[-1]
    found, expected = (last.body or {}).get("value"), shop.history("tea")[-1]
    reason = f"{last.node} still returned {found} at {last.done_at:,.0f} ms (expected: {expected}). Even without "
    reason += "a delete, the old entry should have expired."
    check("expires", found == expected, reason, last)
    shop.judge_staleness("writes-visible", context="The cache server was unreachable for a while.")
    happened(cuts=1, operations=14)


@scenario(
    "Clients ask for several prices, the cache server fails again and again, and old prices return",
    checks=["shared", "survives-outage", "writes-visible", "right-values"],
    seeds=1,
)
async def several_keys():
    shop = setup()
    await shop.expect_many_hits("shared", 10)
    for _ in range(12):
        await shop.get("n1", "tea")
        await sleep(20)
        await shop.expect_hit("shared", "n2", "tea", "n1 had just read this key, and the cache server was reachable")
        net.cut("n1", "cache")
        op = await shop.get("n1", "tea", may_fail=True)
        judge_time("survives-outage", op, FALLBACK_MS, "While n1 couldn't reach the cache server")
        await shop.put("n1", "tea", may_fail=True)
        await shop.get("n2", "tea")
        await heal(65_000)
    shop.judge_staleness("writes-visible", context="n1 couldn't reach the cache server for a while.")
    await shop.expect_rewrites()
    happened(operations=10)
