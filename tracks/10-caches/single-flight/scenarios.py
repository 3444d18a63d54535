"""Many requests miss while one slow database read is under way."""
from lib.caches import Shop, judge_time
from lib.evidence import exchanges, happened
from lib.inputs import large, names
from lib.requests import describe, open_loop, text
from sim import check, figure, gather, heal, net, random, scenario, sleep, start, uniform

CHECKS = ["one-read-per-key", "all-answered", "right-values"]
DB_MS, DB_TIMEOUT_MS, SPARE_MS = 200, 500, 50


def judge_reads():
    latest = {}
    for read in exchanges("db", "read"):
        entry = (read.client, str(read.request.get("key")))
        earlier, latest[entry] = latest.get(entry), read
        if earlier and read.sent_at < (earlier.done_at or earlier.sent_at + DB_TIMEOUT_MS - 1):
            reason = f"{read.client} sent a database read of {entry[1]} at {read.sent_at:,.0f} ms, while its read from "
            reason += f"{earlier.sent_at:,.0f} ms was still under way."
            check("one-read-per-key", False, reason, [earlier.events[0], read.events[0]])
            return
    check("one-read-per-key", True)


async def get(shop, node, key):
    op = await shop.get(node, key, may_fail=True)
    judge_time("all-answered", op, DB_MS + SPARE_MS, "While the database was working")


@scenario("Eight requests for one key arrive before the database responds", checks=CHECKS, seeds=1)
async def stampede():
    shop = Shop(1, DB_MS)
    await open_loop(8, 20, lambda _: get(shop, "n1", "tickets"))
    judge_reads()
    figure("database reads", shop.db_reads, at_most=1, optimum=1)
    happened(operations=8)


@scenario("The shared read times out, and the database comes back", checks=[*CHECKS, "recovers"], seeds=1)
async def failed_read():
    shop = Shop(1, DB_MS)
    net.cut("n1", "db")
    failing = start(open_loop(5, 100, lambda _: shop.get("n1", "tickets", may_fail=True)))
    await sleep(420)
    await heal(0)
    # The read of another key is under way when the first read times out, and must keep its waiters.
    await open_loop(3, 50, lambda _: get(shop, "n1", "shirts"))
    for op in await failing:
        reason = f"{describe(op)} got {text(op.body)} after {op.took():,.0f} ms (expected: error 11, temporarily "
        reason += f"unavailable, as soon as the shared read timed out at {DB_TIMEOUT_MS} ms)."
        check("all-answered", op.code == 11 and op.done_at <= DB_TIMEOUT_MS + SPARE_MS, reason, op)
    op = await shop.get("n1", "tickets", may_fail=True)
    judge_time("recovers", op, DB_MS + SPARE_MS, "After the database had come back")
    judge_reads()
    happened(faults=1)


@scenario("Three popular keys expire on two nodes, and one of them changes", checks=CHECKS)
async def three_keys():
    shop, keys = Shop(2), ["tickets", "shirts", "posters"]
    shop.histories["posters"] = [0]  # Posters are free, and waiters must not take 0 for a failure.
    for node in shop.nodes:
        net.link("db", node, uniform(150, DB_MS - 5))
    for _ in range(2):
        await open_loop(24, 8, lambda _: get(shop, random.choice(shop.nodes), random.choice(keys)))
        await shop.put("n1", "tickets")
        await sleep(500)  # All entries expire.
    judge_reads()
    shop.judge_staleness("right-values")
    happened(operations=50)


@scenario("Over 100 reads and waiters are under way, and later reads fail again and again", checks=CHECKS, seeds=1)
async def crowd():
    shop, keys = Shop(1, DB_MS, workers=512), names(large(102))
    await gather(*[get(shop, "n1", key) for key in keys + [keys[0]] * 102])
    reason = f"Gets at the same moment caused {shop.db_reads} database reads (expected: one per key)."
    check("one-read-per-key", shop.db_reads <= len(keys), reason)
    # The waiter of a lost read must not get the value that another key has received meanwhile.
    net.cut("n1", "db")
    failing = start(open_loop(2, 10, lambda _: shop.get("n1", "tickets", may_fail=True)))
    await sleep(20)
    await heal(0)
    await get(shop, "n1", "shirts")
    await failing
    for is_down in [False, True, False] + [True] * 11 + [False]:
        if is_down:
            net.cut("n1", "db")
            ops = await open_loop(3, 240, lambda _: shop.get("n1", "tickets", may_fail=True))
            for op in ops:
                reason = f"{describe(op)} got {text(op.body)} after {op.took():,.0f} ms (expected: error 11, temporarily "
                is_prompt = op.code == 11 and op.done_at <= ops[0].sent_at + DB_TIMEOUT_MS + SPARE_MS
                check("all-answered", is_prompt, reason + "unavailable, as soon as the shared read timed out).", op)
            await heal(10)
        else:
            shop.set_db_ms("n1", 480)
            await open_loop(6, 80, lambda i: shop.get("n1", ["tickets", "Tickets"][i % 2]))
            await sleep(510)  # Both entries expire.
    judge_reads()
    happened(operations=200)
