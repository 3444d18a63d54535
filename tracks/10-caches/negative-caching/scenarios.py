"""Clients ask for products that don't exist, or don't exist yet."""
from lib.caches import Shop
from lib.evidence import happened
from lib.requests import describe, text
from lib.staged import check_stage
from sim import gather, heal, net, now, random, scenario, sleep, start, uniform, view

CHECKS = ["few-database-reads", "right-values"]
ABSENT_MS, ABSENT_MAX = 300, 4


def open_shop(nodes, unknown):
    shop = Shop(nodes)
    for key in unknown:
        shop.histories[key] = [None]
    return shop


async def get(shop, node, key, hit=None, name="right-values"):
    """Expects the database's value. `hit` is the reason why the database must not be read."""
    reads, expected = shop.db_reads, shop.history(key)[-1]
    op = await shop.caller.call(node, {"type": "get", "key": key})
    reason = f"{describe(op)} got {text(op.body)} (expected: the value {expected})."
    check_stage(name, op.ok and op.body["value"] == expected, reason, op)
    if hit:
        reason = f"{describe(op)} caused a database read, although {hit}."
        check_stage("few-database-reads", shop.db_reads == reads, reason, op)
    return op


@scenario("Four readers follow a link to a product that doesn't exist", checks=CHECKS, seeds=1)
async def broken_link():
    shop = open_shop(1, ["mnago"])
    await get(shop, "n1", "mnago")
    for _ in range(3):
        await get(shop, "n1", "mnago", hit="n1 had just learned that this key doesn't exist")
    happened(operations=4)


@scenario("Products are created while nodes think that they don't exist", checks=CHECKS, seeds=1)
async def created():
    shop = open_shop(2, ["mango", "kiwi", "plum"])
    await get(shop, "n1", "mango")
    await sleep(ABSENT_MS - 1)
    await get(shop, "n1", "mango", hit=f"it should have had a negative entry that was only {ABSENT_MS - 1} ms old")
    shop.history("mango").append(0)
    await sleep(1)
    await get(shop, "n1", "mango")
    await get(shop, "n1", "mango", hit="n1 had just read its price, which is 0")
    await get(shop, "n2", "kiwi")
    await shop.put("n2", "kiwi")
    await get(shop, "n2", "kiwi", hit="n2 had created this product")
    # The database's "no such key" reaches n2 after the confirmation of the write.
    shop.set_db_ms("n2", 90)
    slow = start(shop.get("n2", "plum"))
    await sleep(10)
    shop.set_db_ms("n2", 30)
    await shop.put("n2", "plum")
    await slow
    await get(shop, "n2", "plum", hit="n2 had created this product")
    happened(operations=10)


@scenario("The database is unreachable for a moment", checks=[*CHECKS, "errors-are-not-cached"], seeds=1)
async def outage():
    shop = open_shop(1, ["mnago"])
    await get(shop, "n1", "mnago")
    net.cut("n1", "db")
    op = await shop.caller.call("n1", {"type": "get", "key": "tea"})
    reason = f"While the database was unreachable, {describe(op)} got {text(op.body)} (expected: error 11, "
    check_stage("errors-are-not-cached", op.code == 11, reason + "temporarily unavailable).", op)
    await heal(0)
    await get(shop, "n1", "tea", name="errors-are-not-cached")
    await get(shop, "n1", "mnago", hit="it should still have had a valid negative entry")
    happened(faults=1)


@scenario("A crawler tries invented names", checks=[*CHECKS, "bounded"])
async def crawler():
    names = [f"page{i}" for i in random.sample(range(1000), 7)]
    shop, expiry = open_shop(1, names), {}
    net.link("db", "n1", uniform(5, 15))
    await gather(*[get(shop, "n1", key) for key in ("tea", "rice")])
    # The first name has expired when it returns, and so becomes the newest entry. None stands for a pause.
    for index in [0, 1, None, 2, 0, 3, 2, 4, 5, 0, 3, 4, 5, 6, 3, 1, 2]:
        if index is None:
            await sleep(ABSENT_MS + 1)
            continue
        key = names[index]
        is_valid = key in list(expiry)[-ABSENT_MAX:] and now() < expiry[key] - 1
        why = f"it should have been among the {ABSENT_MAX} newest negative entries, {list(expiry)[-ABSENT_MAX:]}"
        op = await get(shop, "n1", key, hit=why if is_valid else None)
        if not is_valid:
            expiry.pop(key, None)
            expiry[key] = now() + ABSENT_MS
        state = view("n1") or {"absent": [], "cache": []}
        reason = f"After {describe(op)}, n1 has {state} (expected: at most {ABSENT_MAX} keys in `absent`, and only "
        is_small = len(state["absent"]) <= ABSENT_MAX and sorted(state["cache"]) == ["rice", "tea"]
        check_stage("bounded", is_small, reason + "rice and tea in `cache`).", op)
    happened(operations=18)


@scenario("Clients ask for many products at once, and misses and timeouts recur", checks=[*CHECKS, "errors-are-not-cached"], seeds=1)
async def many_products():
    shop, unknown = Shop(1, workers=512), ["tea", "Tea", "tea1", "9", "10"]
    keys = await shop.expect_many_hits("few-database-reads")
    shop.histories.update({key: [None] for key in unknown})
    for _ in range(6):
        await sleep(65_000)
        net.cut("n1", "db")
        op = await shop.caller.call("n1", {"type": "get", "key": unknown[-1]})
        reason = f"Without the database or a valid entry, {describe(op)} got {text(op.body)} (expected: error 11, "
        check_stage("errors-are-not-cached", op.code == 11, reason + "temporarily unavailable).", op)
        await heal(0)
        for key in unknown:
            await gather(get(shop, "n1", key), get(shop, "n1", key))
        await get(shop, "n1", unknown[1], hit=f"it was among the {ABSENT_MAX} keys that the database had last reported as missing")
    await get(shop, "n1", "TEA")
    shop.history(unknown[-1]).append(7)
    await sleep(ABSENT_MS)
    await get(shop, "n1", unknown[-1])
    await get(shop, "n1", keys[0], hit="n1 had read this product before, and products don't expire")
    happened(operations=130)
