"""Two nodes share four cache servers. One server becomes unreachable, but keeps its entries."""
from lib.caches import CacheServer, Shop, judge_time
from lib.evidence import happened
from sim import check, figure, gather, heal, net, now, random, scenario, sleep

SERVERS = ["cache1", "cache2", "cache3", "cache4"]
KEYS = [f"item{number}" for number in range(24)]
# A database read takes 30 ms, and a timeout of a cache server 50 ms. The first get may have two timeouts.
FIRST_MS, SKIPPING_MS = 150, 60


async def announce(shop, version, servers):
    """Each node gets the servers in another order."""
    for node, names in zip(shop.nodes, [sorted(servers), sorted(servers, reverse=True)]):
        body = {"type": "members", "version": version, "servers": {name: servers[name] for name in names}}
        await shop.caller.call(node, body)


async def warm_up(keys):
    """Reads the keys through n1. Returns the shop, and the server that holds each key."""
    shop = Shop(2)
    servers = {name: CacheServer(name) for name in SERVERS}
    await announce(shop, 1, {name: 1 for name in SERVERS})
    await gather(*[shop.get("n1", key) for key in keys])
    await sleep(10)
    holders = {str(value): name for name in SERVERS for value, _ in servers[name].entries.values()}
    return shop, {key: holders.get(str(shop.history(key)[0]), SERVERS[0]) for key in keys}


@scenario("A cache server misses a write, and comes back", checks=["no-old-entries", "right-values"], seeds=1)
async def comes_back():
    shop, homes = await warm_up(["tea"])
    others = {name: 1 for name in SERVERS if name != homes["tea"]}
    net.isolate(homes["tea"])
    await announce(shop, 2, others)
    await shop.put("n1", "tea")
    await heal(20)
    await announce(shop, 3, {**others, homes["tea"]: 2})
    await shop.get("n1", "tea")
    shop.judge_staleness("no-old-entries")
    happened(cuts=1, operations=9)


@scenario("One of four cache servers leaves, and joins again", checks=["few-misses", "right-values"])
async def one_leaves():
    shop, homes = await warm_up(KEYS)
    used = sorted(set(homes.values()))
    check("few-misses", used == SERVERS, "Not all four servers have an entry for one of the keys that n1 has read.")
    gone, before = random.choice(used), shop.db_reads
    net.isolate(gone)
    await announce(shop, 2, {name: 1 for name in SERVERS if name != gone})
    for key in KEYS:
        if homes[key] == gone:
            await shop.get("n2", key)
        else:
            await shop.expect_hit("few-misses", "n2", key, f"n1 had cached it on {homes[key]}, and only {gone} left")
    figure("misses after a server left", shop.db_reads - before, optimum=list(homes.values()).count(gone))
    await heal(0)
    await announce(shop, 3, {name: 2 if name == gone else 1 for name in SERVERS})
    for key in [key for key in KEYS if homes[key] != gone][:1]:
        await shop.expect_hit("few-misses", "n2", key, f"it was cached on {homes[key]}, and only {gone} joined again")
    happened(operations=2 * len(KEYS))


@scenario(
    "Only n1 loses its link to a cache server, which stays a member",
    checks=["fast-when-down", "no-old-entries", "few-misses", "right-values"],
)
async def one_link():
    shop, homes = await warm_up(random.sample(KEYS, 8))
    server = max(SERVERS, key=lambda name: list(homes.values()).count(name))
    changed, unchanged = [key for key in homes if homes[key] == server][:2]
    net.cut("n1", server)
    cut_at = now()
    judge_time("fast-when-down", await shop.get("n1", changed, may_fail=True), FIRST_MS, f"While {server} was cut off")
    for key in [key for key in homes if homes[key] != server][:1]:
        await shop.expect_hit("few-misses", "n1", key, f"its server {homes[key]} was reachable")
    for key in [unchanged, changed, changed]:
        await sleep(150)
        op = await shop.get("n1", key, may_fail=True)
        judge_time("fast-when-down", op, SKIPPING_MS, f"Less than a second after {server} had timed out")
        await shop.put("n2", changed)
    await sleep(max(0, cut_at + 900 - now()))
    op = await shop.get("n1", unchanged, may_fail=True)
    judge_time("fast-when-down", op, SKIPPING_MS, f"Less than a second after {server} had timed out")
    await heal(320)
    await shop.expect_hit("few-misses", "n1", unchanged, f"{server} was back, and its timeout was over a second ago")
    net.cut("n1", server)
    await shop.get("n1", unchanged, may_fail=True)
    op = await shop.get("n1", unchanged, may_fail=True)
    judge_time("fast-when-down", op, SKIPPING_MS, f"Just after {server} had timed out again")
    shop.judge_staleness("no-old-entries")
    happened(cuts=1, operations=18)


@scenario("One price is 0, and one database read times out", checks=["few-misses", "right-values"], seeds=1)
async def working_servers():
    shop, homes = await warm_up(KEYS[:5])
    await shop.expect_zero_hit("few-misses", "n1", "n2")
    server = max(SERVERS, key=lambda name: list(homes.values()).count(name))
    changed, unchanged = [key for key in homes if homes[key] == server][:2]
    await shop.put("n2", changed)
    net.cut("n1", "db")
    await shop.get("n1", changed, may_fail=True)
    await heal(0)
    await shop.expect_hit("few-misses", "n1", unchanged, f"only the database had timed out, and not {server}")
    happened(cuts=1, operations=12)


@scenario(
    "Two cache servers fail for a while, and one joins again and again",
    checks=["fast-when-down", "no-old-entries", "few-misses", "right-values"],
    seeds=1,
)
async def two_down():
    shop, homes = await warm_up(KEYS)
    keys = list({server: key for key, server in homes.items()}.values())
    random.shuffle(keys)
    for key in keys[:2]:
        net.cut("n1", homes[key])
        await gather(shop.get("n1", key), shop.get("n1", keys[-1]))
    for key in keys[:2]:
        op = await shop.get("n1", key, may_fail=True)
        judge_time("fast-when-down", op, SKIPPING_MS, f"Just after {homes[key]} and another server had timed out")
    await shop.expect_hit("few-misses", "n1", keys[-1], f"its server {homes[keys[-1]]} was reachable")
    server = homes[keys[0]]
    for _ in range(12):
        await sleep(1100)
        await shop.get("n1", keys[0])
    await heal(1100)
    await shop.expect_hit("few-misses", "n1", keys[0], f"{server} was back, and its last timeout was over a second ago")
    # Without a separator, incarnation 1 of "1tea" has the same name as incarnation 11 of "tea".
    for number in (1, 2, 3, 11, 257, 65_537):
        await announce(shop, 2 * number, {server: number})
        for key in ("tea", "1tea", "tea1", "Tea"):
            await shop.get("n1", key)
        await announce(shop, 2 * number + 1, {"cache1" if server != "cache1" else "cache2": number})
        await shop.put("n1", "tea")
    shop.judge_staleness("no-old-entries")
    happened(faults=1)
