"""An operator promotes one node after another, while clients write. No confirmed write may be lost."""
from lib.async_replica_shop import CHECKS, LATENCY, SYNC_MS, Shop, delay
from lib.async_replica_walk import Walk
from lib.evidence import happened
from lib.walks import delay_one, walk_hunt
from sim import constant, disks, fault, gather, net, scenario, sleep, start


async def write_many(shop, name, count, due=False):
    await gather(*[shop.write(name, due) for _ in range(count)])


@scenario("The primary crashes right after a confirmation", checks=CHECKS)
async def failover():
    shop = Shop()
    await shop.promote("n1", due=True)
    for pause_ms in [30, 90, 20, 0]:
        await shop.write("n1", due=True)
        await sleep(pause_ms)
    fault.kill("n1")
    await sleep(100)
    await shop.promote("n2", due=True)
    await shop.read(due=True)
    await sleep(50)
    await shop.write("n2", due=True)
    await shop.read(due=True)
    happened(kills=1, operations=5)


@scenario("The operator promotes a replica that lags", checks=CHECKS, seeds=2)
async def lagging_replica():
    shop = Shop()
    await shop.promote("n1", due=True)
    await shop.write("n1", due=True)
    await sleep(120)
    net.cut("n1", "n2")
    for _ in range(3):
        await shop.write("n1", due=True)
    await sleep(120)
    fault.kill("n1")
    await sleep(50)
    await shop.promote("n2", due=True)
    await shop.read(due=True)
    # Now the promoted node is the one that is ahead.
    primary, ahead, behind = await shop.begin()
    net.cut(primary, behind)
    await shop.write(primary, due=True)
    await shop.fail_over(primary, ahead)
    happened(kills=2, cuts=2)


@scenario("One replica is down or slow, and then the other", checks=CHECKS, seeds=1)
async def one_bad_replica():
    shop = Shop()
    primary, first, second = await shop.begin()
    fault.kill(first)
    for _ in range(8):
        await write_many(shop, primary, 3, due=True)
    await shop.recover()
    delay(primary, second, 400)
    for _ in range(2):
        await shop.write(primary, due=True)
    await shop.read(due=True)
    await shop.recover()
    # The replica that has been away is the only one left, so it must catch up at once.
    net.isolate(second)
    for _ in range(4):
        await write_many(shop, primary, 3, due=True)
    await shop.recover()
    fault.kill(first)
    await shop.write(primary, due=True)
    fault.restart(first)
    await shop.fail_over(primary, first)
    happened(kills=3, operations=40)


@scenario("The old primary is alive, and clients still write to it", checks=CHECKS, seeds=2)
async def split_brain():
    shop = Shop()
    for new_writes_first in [False, True]:
        old, new, other = await shop.begin()
        net.cut(old, new)
        await shop.promote(new, due=True)
        if new_writes_first:
            await shop.write(new, due=True)
        await shop.write(old)
        await shop.write(other)
        await shop.write(new, due=True)
        await shop.read(due=True)
    # The third node misses the promotion, and then hears from both nodes.
    old, new, other = await shop.begin()
    cut = net.cut(new, other)
    await shop.promote(new, due=True)
    net.heal(cut)
    net.cut(old, new)
    await shop.write(old)
    await shop.write(new)
    await shop.write(old)
    await shop.fail_over(new, other)
    happened(cuts=3)


@scenario("A node is cut off from both others", checks=CHECKS, seeds=1)
async def alone():
    shop = Shop()
    primary, first, second = await shop.begin()
    net.isolate(primary)
    await shop.write(primary, timeout=1500)
    await shop.recover()
    await shop.write(primary, due=True)
    net.isolate(primary)
    # This outlasts a timeout of 10 seconds.
    await shop.write(primary, timeout=11000)
    await shop.write(primary)
    await shop.fail_over(primary, first)

    # A write reaches the replicas, but their responses are lost.
    primary, first, second = await shop.begin()
    for replica in [first, second]:
        net.cut_one_way(replica, primary)
    await shop.write(primary, timeout=1500)
    await shop.recover()
    await shop.write(primary, due=True)
    await shop.fail_over(primary, first)

    for promotes_again in [True, False]:
        primary, ahead, behind = await shop.begin()
        net.isolate(behind)
        await shop.write(primary, due=True)
        await shop.promote(behind, timeout=2500)
        await shop.read()
        await shop.write(behind)
        if promotes_again:
            await shop.reboot([behind])
        await shop.fail_over(primary, behind if promotes_again else ahead)
    happened(cuts=4, kills=3)


@scenario("An old primary returns with writes that nobody confirmed", checks=CHECKS, seeds=1)
async def diverged():
    shop = Shop()
    for ending in ["is promoted", "is asked", "is the only replica", "restarts", "is the only replica and restarts"]:
        old, new, other = await shop.begin()
        cut = net.isolate(old)
        await write_many(shop, old, 3)
        await shop.promote(new, due=True)
        await shop.write(new, due=True)
        if "only replica" in ending:
            net.heal(cut)
            net.isolate(other)
            await shop.write(new, timeout=1500)
        if "restarts" in ending:
            await shop.reboot(shop.nodes)
        await shop.fail_over(new, other if ending == "is asked" else old)
    happened(cuts=5, kills=5)


@scenario("Disks are slow, and the power fails right after a response", checks=CHECKS, seeds=1)
async def power_cuts():
    shop = Shop()
    primary, first, second = await shop.begin()
    net.duplicate(1, 1)
    shop.slow_down([first, second], 150)
    await shop.write(primary, timeout=1500)
    await shop.fail_over(primary, first)

    primary, first, second = await shop.begin()
    net.isolate(second)
    shop.slow_down([primary], 150)
    await shop.write(primary, timeout=1500)
    await shop.fail_over(first, second)

    # The primary restarts in the middle of a write, and then gets another one.
    primary, first, second = await shop.begin()
    shop.slow_down([primary], 300)
    await shop.write(primary, timeout=150)
    await shop.reboot([primary])
    await shop.write(primary)
    await shop.fail_over(primary, first)

    # The node that has helped with a promotion restarts, and then hears only the old primary.
    old, new, other = await shop.begin()
    cuts = [net.cut(old, new), net.cut(old, other)]
    net.duplicate(1, 1)
    shop.slow_down([other], 150)
    await shop.promote(new)
    net.cut(new, other)
    await shop.reboot([other])
    net.heal(cuts[1])
    await shop.write(old, timeout=600)
    await shop.recover()
    await shop.read(due=True)
    happened(kills=6)


@scenario("A node gets a write and crashes while it is being promoted", checks=CHECKS, seeds=1)
async def interrupted_promotion():
    shop = Shop()
    # The disk is slow from the promotion's first sync on, or only from a later one.
    for fast_ms in [0, 8]:
        old, new, other = await shop.begin()
        cut = net.cut(old, new)
        net.cut(old, other)
        promotion = start(shop.promote(new, timeout=300))
        if fast_ms:
            await sleep(fast_ms)
        shop.slow_down([new], 400)
        await sleep(40)
        await shop.write(new)
        net.cut(new, other)
        await shop.reboot([new])
        await promotion
        # If the node has forgotten its promotion, the old primary can confirm writes again.
        net.heal(cut)
        await shop.write(old, timeout=600)
        await shop.fail_over(old, other)
    happened(cuts=6, kills=4)


@scenario("A replica restarts in the middle of another node's promotion", checks=CHECKS, seeds=1)
async def restarted_helper():
    shop = Shop()
    # The promotion's first round of messages is fast, or its first two. A later round must not make up for a forgotten one.
    for fast_ms in [8, 30]:
        old, new, other = await shop.begin()
        net.cut(old, new)
        cut = net.cut(old, other)
        promotion = start(shop.promote(new, timeout=2500))
        await sleep(fast_ms)
        delay(new, other, 400)
        await sleep(40)
        await shop.reboot([other])
        net.heal(cut)
        await shop.write(old)
        net.link(new, other, LATENCY)
        await promotion
        await shop.read()
        await shop.fail_over(old, new)
    happened(cuts=4, kills=4)


@scenario("A write is overtaken by another write, or by a failover", checks=CHECKS, seeds=1)
async def overtaken_writes():
    shop = Shop()
    primary, first, second = await shop.begin()
    net.isolate(second)
    start(shop.write(primary))
    await delay_one(primary, first, 300, LATENCY)
    await shop.write(primary)
    await shop.fail_over(primary, second)
    for has_slow_disk in [True, False]:
        await overtake_write(shop, has_slow_disk)
    happened(cuts=3, kills=1)


@scenario("Two promotions overlap", checks=CHECKS, seeds=1)
async def two_promotions():
    shop = Shop()
    for receiver in ["the primary", "a replica", "a cut-off replica"]:
        await promote_late(shop, receiver)
    # A program with a short timeout ignores a response after 400 ms, and a slow program needs longer than 170 ms.
    for response_ms in [None, 400, 170]:
        for writes_again in [True, False]:
            await overtake_promotion(shop, response_ms, writes_again)
    await promote_twice(shop)
    happened(cuts=5, kills=4)


async def promote_late(shop, receiver):
    """A promote reaches its node only after the next promotion."""
    primary, replica, _ = await shop.begin()
    late = primary if receiver == "the primary" else replica
    if receiver == "a cut-off replica":
        net.cut(primary, late)
    delay("operator", late, 300)
    promotion = start(shop.promote(late))
    await sleep(10)
    net.link("operator", late, constant(0))
    await shop.promote(primary, due=True)
    await shop.write(primary, due=True)
    await promotion
    await shop.write(late)
    await shop.write(primary, due=True)
    await shop.read(due=True)


async def overtake_promotion(shop, response_ms, writes_again):
    """While a promoted node waits for a response, it becomes the only replica of a later primary.

    If `response_ms` is None, it waits for its disk instead.
    """
    primary, slow, other = await shop.begin()
    cut = net.cut(primary, slow)
    has_slow_disk = response_ms is None
    if not has_slow_disk:
        delay(other, slow, response_ms)
    promotion = start(shop.promote(slow))
    # Only the syncs around the first response are slow, so that the disk builds up no long queue.
    await sleep(8)
    disks.rules([slow], sync_ms=200 if has_slow_disk else SYNC_MS)
    await sleep(22)
    disks.rules([slow], sync_ms=SYNC_MS)
    net.link(other, slow, LATENCY)
    await shop.promote(primary)
    await shop.write(primary)
    net.heal(cut)
    net.cut(primary, other)
    await shop.write(primary, timeout=1000)
    net.cut(primary, slow)
    await promotion
    if writes_again:
        await shop.write(slow, timeout=1000)
        await shop.read()
    await shop.fail_over(primary, other)


async def promote_twice(shop):
    """A response from a node's first promotion arrives during its second, and another primary was in between."""
    primary, slow, other = await shop.begin()
    net.cut(primary, slow)
    delay(other, slow, 300)
    start(shop.promote(slow))
    await sleep(30)
    net.cut_one_way(slow, other)
    await shop.promote(primary, due=True)
    await shop.write(primary, due=True)
    await shop.promote(slow)
    await shop.read()
    await shop.fail_over(primary, slow)


async def overtake_write(shop, has_slow_disk):
    """While a write waits, its node is replaced, gets the new primary's log, and is promoted again."""
    old, new, _ = await shop.begin()
    cut = net.isolate(old)
    if has_slow_disk:
        shop.slow_down([old], 200)
    waiting = start(shop.write(old, timeout=1500))
    await sleep(20)
    await shop.promote(new, due=True)
    await shop.write(new, due=True)
    net.heal(cut)
    await shop.write(new, due=True)
    await sleep(120)
    await shop.promote(old)
    await shop.write(old)
    await waiting
    await shop.read()


@scenario("Failovers, crashes and network faults at random", checks=CHECKS)
async def random_faults():
    await Walk().play(20)
    happened(kills=1, operations=5)


async def walk():
    await Walk().play(32)


walk_hunt("Failovers, crashes and network faults in any order", CHECKS, walk)
