"""One request follows another, so a reference model can predict each hit and miss."""
from lib.caches import Shop
from lib.evidence import happened
from lib.inputs import large, names
from lib.requests import describe
from sim import check, figure, net, random, scenario, uniform, view

CHECKS = ["capacity", "lru-order", "right-values"]


def fewest_misses(keys, capacity):
    """Belady's policy evicts the key whose next use is furthest away. That can be the key that was just read."""
    next_uses, upcoming = [], {}
    for index in range(len(keys) - 1, -1, -1):
        next_uses.append(upcoming.get(keys[index], len(keys)))
        upcoming[keys[index]] = index
    cached, misses = {}, 0
    for key in keys:
        misses += int(key not in cached)
        cached[key] = next_uses.pop()
        if len(cached) > capacity:
            cached.pop(max(zip(cached.values(), cached))[1])
    return misses


async def play(capacity, keys, puts=(), repeats=()):
    """Requests these keys, and returns the number of misses. `puts` are the positions of the puts.

    The puts at the positions `repeats` write the value that the key already has.
    """
    shop = Shop(1)
    recent = []
    context = ""
    shop.histories["sample"] = [0]
    net.link("db", "n1", uniform(15, 35))
    await shop.caller.call("n1", {"type": "configure", "capacity": capacity})
    for index, key in enumerate(keys):
        before = shop.db_reads
        if index in repeats:
            op = await shop.rewrite("n1", key, shop.history(key)[-1])
        else:
            op = await (shop.put("n1", key) if index in puts else shop.get("n1", key))
        is_hit, entries = shop.db_reads == before, (view("n1") or {}).get("entries", 0)
        if entries > capacity:
            check("capacity", False, f"After {describe(op)}, n1 has {entries} entries (capacity: {capacity}).", op)
        if index not in puts and is_hit != (key in recent):
            reason = f"{describe(op)} was a {'hit' if is_hit else 'miss'}, but an LRU cache would hold "
            reason += f"{recent}, with the least recently used key first."
            check("lru-order", False, reason + context, op)
        if index in puts and key in recent:
            context = f" Earlier, {describe(op)} replaced an entry. That counts as a use, and evicts nothing."
        elif key == "sample" and key in recent:
            context = f" Earlier, {describe(op)} found the value 0. That is a hit, and counts as a use."
        recent = ([other for other in recent if other != key] + [key])[-capacity:]
    check("capacity", True)
    check("lru-order", True)
    shop.judge_staleness("right-values")
    happened(operations=len(keys))
    return shop.db_reads


async def compare(capacity, keys):
    misses, fewest = await play(capacity, keys), fewest_misses(keys, capacity)
    figure("miss rate", 100 * misses / len(keys), unit="%", optimum=100 * fewest / len(keys))


@scenario("Four keys compete for three places", checks=CHECKS, seeds=1)
async def four_keys():
    await play(3, ["tea", "rice", "salt", "tea", "milk", "tea", "rice"])


@scenario("Puts replace values in a full cache", checks=CHECKS, seeds=1)
async def updates():
    keys = ["tea", "rice", "salt", "tea", "milk", "tea", "milk", "salt", "milk", "oil", "oil", "tea"]
    await play(3, keys, puts=[3, 6, 9])


@scenario("A free sample has the price 0", checks=["lru-order", "right-values"], seeds=1)
async def price_zero():
    await Shop(1).expect_zero_hit("lru-order", "n1", "n1")
    happened(operations=2)


@scenario("The free sample is used again before an eviction", checks=CHECKS, seeds=1)
async def zero_is_used():
    await play(3, ["sample", "rice", "salt", "sample", "milk", "sample"])


@scenario("A few of 40 keys are very popular, and the cache holds 8", checks=CHECKS)
async def popular_keys():
    ranks = range(1, 41)
    await compare(8, random.choices([f"item{rank}" for rank in ranks], [1 / rank for rank in ranks], k=100))


@scenario("A report reads five keys in a loop, and the cache holds four", checks=CHECKS, seeds=1)
async def loop():
    await compare(4, ["tea", "rice", "salt", "milk", "oil"] * 5)


@scenario("A large cache fills up", checks=CHECKS, seeds=1)
async def large_cache():
    keys = names(large(105))
    await play(len(keys), keys + [keys[0], keys[1], "tea", keys[3], keys[2]])


@scenario("Gets and puts mix, and half of the puts change nothing", checks=CHECKS, seeds=1)
async def repeated_values():
    keys = "tea Tea sample tea tea1 tea".split() + random.choices(["tea", "Tea", "tea1", "sample", "9", "10"], k=150)
    puts = [3] + random.sample(range(6, len(keys)), 60)
    await play(3, keys, puts, repeats=puts[::2])
