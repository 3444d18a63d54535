"""One key gets most requests. The nodes must find it, and keep its requests away from its cache server."""
from lib.caches import CacheServer, Shop
from lib.evidence import happened
from lib.requests import describe, open_loop
from lib.staged import check_stage
from sim import check, figure, gather, net, now, random, scenario, sleep, start, trace, uniform, view

CHECKS = ["protects-server", "only-hot-keys", "right-values"]
SERVERS, COUNTERS_MAX, HOT_COUNT, COPY_MS = ["cache1", "cache2", "cache3"], 4, 5, 200


def open_site(nodes):
    shop = Shop(nodes)
    for name in SERVERS:
        CacheServer(name)
    return shop


async def get(shop, key, is_local, why, name="only-hot-keys"):
    """No other get may run meanwhile. `name` is the check that fails if a copy is used wrongly."""
    before = len(trace.messages(type="cache_get"))
    op = await shop.get("n1", key)
    asked = trace.messages(type="cache_get")[before:]
    if is_local:
        check_stage("protects-server", not asked, f"{describe(op)} reached a cache server, although {why}.", op)
    else:
        check_stage(name, len(asked) > 0, f"{describe(op)} reached no cache server, although {why}.", op)
    return op


async def warm_up(shop, key):
    for number in range(HOT_COUNT):
        await get(shop, key, False, f"this key had been requested only {number} times before")


@scenario("Ten clients ask for the score of the final", checks=CHECKS, seeds=1)
async def final():
    shop = open_site(1)
    await warm_up(shop, "final")
    for _ in range(5):
        await get(shop, "final", True, f"this key had been hot since its request number {HOT_COUNT}")
    happened(operations=10)


@scenario("Two keys are hot, and a score changes from 0", checks=[*CHECKS, "fresh"], seeds=1)
async def goal():
    shop = open_site(2)
    shop.histories["final"] = [0]
    await warm_up(shop, "derby")
    await warm_up(shop, "final")
    await get(shop, "derby", True, "n1 should have copied this hot key less than 200 ms before")
    for _ in range(2):
        copied_at = now()
        await shop.put("n2", "final")
        await sleep(max(0, copied_at + COPY_MS - 1 - now()))
        await get(shop, "final", True, f"n1 should have copied this hot key only {COPY_MS - 1} ms before")
        await sleep(1)
        await get(shop, "final", False, f"n1's copy was {COPY_MS} ms old", "fresh")
    await sleep(3000)
    for _ in range(2):
        await get(shop, "final", False, "its counter had been halved three times")
    happened(operations=19)


@scenario("Many rare keys compete for four counters", checks=["counts", "right-values"])
async def rare_keys():
    shop, expected = open_site(1), {}
    keys = "final final a b c final d a e b b f g".split() + random.choices(["final", "a", "b", "c", "d"], k=8)
    # All of this takes less than a second, so no counter is halved.
    for key in keys + ["final"] * 8:
        before = dict(expected)
        if key in expected or len(expected) < COUNTERS_MAX:
            expected[key] = expected.get(key, 0) + 1
        else:
            expected = {other: count - 1 for other, count in expected.items() if count > 1}
        op = await shop.get("n1", key)
        found = (view("n1") or {}).get("counters")
        reason = f"n1's counters were {before}. After {describe(op)}, they are {found} (expected: {expected})."
        check_stage("counts", found == expected, reason, op)
    # These keys lose their counters while they wait for the cache server.
    await gather(*[shop.get("n1", f"rare{i}") for i in range(10)])
    happened(operations=39)


@scenario("A counter falls during a get, and again while the node has a copy", checks=CHECKS, seeds=1)
async def cooling():
    shop = open_site(1)
    for key in ["final"] * (HOT_COUNT - 1) + ["a", "b", "c"]:
        await shop.get("n1", key)
    waiting = start(shop.get("n1", "final"))
    await sleep(1)
    await shop.get("n1", "d")  # All counters are taken, so this get subtracts 1.
    await waiting
    await get(shop, "final", False, f"its counter had fallen to {HOT_COUNT - 1} while its last get waited for the value")
    # Every fourth of these keys subtracts 1, so the next get raises the counter only to 4.
    await gather(*[shop.get("n1", f"rare{i}") for i in range(8)])
    await get(shop, "final", True, "n1 should still have had a valid copy. A copy lasts until it expires, even if its counter falls")
    happened(operations=19)


@scenario("Half of all requests go to one key, and then to another", checks=["protects-server", "right-values"])
async def shifting():
    shop, sent = open_site(1), 0
    for name in SERVERS:
        net.link(name, "n1", uniform(2, 10))
    for hot in ("final", "derby"):
        began, rare = now(), [f"match{i}" for i in random.sample(range(1000), 30)]
        keys = [key for other in rare for key in (hot, other)]
        await open_loop(60, 10, lambda i, keys=keys: shop.get("n1", keys[i]))
        asked = [each for each in trace.messages(type="cache_get") if each["body"].get("key") == hot]
        late = [each for each in asked if each["sent_at"] >= began + 300]
        # At most every third rare key subtracts 1, so the hot key's counter reaches 5 within 200 ms. A round trip is
        # shorter than the 20 ms between its requests, so each expiry costs one request: at most 2 in 300 ms.
        reason = f"Between {began + 300:,.0f} and {now():,.0f} ms, {len(late)} gets of the hot key {hot} "
        check("protects-server", len(late) <= 2, reason + "reached its cache server (expected: at most 2).", late)
        sent += len(asked)
    figure("gets of hot keys that reach a cache server", round(100 * sent / 60), unit="%")
    happened(operations=120)
