"""A follower is cut off, slow, restarted, or gets its read index late. Then all nodes serve reads under random faults."""
from lib.cluster_hunts import adversary_hunt
from lib.evidence import happened
from lib.node_model import model_hunt
from lib.raft import HEARTBEAT_MS, delay, kill, restart
from lib.read_models import FollowerReadModel
from lib.requests import describe, text
from lib.store_clusters import FollowerCluster
from lib.stores import error, expect, read, read_ok, start_store, write
from sim import check, clock, fault, gather, heal, net, now, random, scenario, sleep, start, wait_for


class Shop:
    """One client raises the price of tea, so a lower price is always an older one."""

    def __init__(self, user):
        self.user, self.price, self.writes = user, 2, []

    async def raise_price(self, leader="n1"):
        self.price += 1
        op = await self.user.call(leader, write("tea", self.price), timeout=100)
        if op.ok:
            self.writes.append(op)

    async def read(self, name, limit=None, context=""):
        op = await self.user.call(name, read("tea") if limit is None else {**read("tea"), "max_staleness": limit})
        # Nodes count whole milliseconds, so they get one more.
        due = [it for it in self.writes if it.done_at < op.sent_at - (limit + 1 if limit else 0)]
        if due and (op.ok or op.code == 20):
            last, found = due[-1], op.body.get("value")
            reason = f"{context}{describe(op)} got {text(op.body)}. But {last.node} confirmed the price {last.request['value']} "
            reason += f"{op.sent_at - last.done_at:,.0f} ms before that read (allowed staleness: {limit or 0} ms)."
            check("bounded-staleness", isinstance(found, int) and found >= last.request["value"], reason, [last, op])
        check("bounded-staleness", True)
        return op

    async def refresh(self, name, limit=None, context=""):
        op = await self.read(name, limit, context)
        expect("responds", op, {"type": "read_ok"}, "The leader and a majority were reachable.")
        return op


async def start_shop():
    raft, user = await start_store()
    shop = Shop(user)
    await shop.raise_price()
    await sleep(2 * HEARTBEAT_MS)
    return raft, shop


def expect_local(op, refreshed, context=""):
    reason = f"{context}{op.node} had to refresh for the read at {refreshed.sent_at:,.0f} ms, so its store was fresh enough. "
    reason += f"But {describe(op)} got {text(op.body)}" + (f" after {op.took():,.0f} ms" if op.body else "")
    check("stays-local", op.code in (None, 20) and op.took() < 5, reason + " (expected: a result at once).", op)


@scenario("A follower is cut off while the price changes", checks=["bounded-staleness", "stays-local", "responds"], seeds=1)
async def cut_off():
    _, shop = await start_shop()
    first = await shop.refresh("n2", 100)
    net.isolate("n2")
    await shop.raise_price()
    await sleep(300)
    expect_local(await shop.read("n2", 1000), first)
    expect("responds", await shop.read("n2", 100), error(11), "n2 is cut off, so it can't refresh.")


@scenario("Reads come just before and just after their limit", checks=["bounded-staleness", "stays-local", "responds"], seeds=1)
async def limits():
    raft, shop = await start_shop()
    for name in ["n2", "n1", "n2"]:
        first = await shop.refresh(name, 0)
        await sleep(max(0, first.sent_at + 97 - now()))
        expect_local(await shop.user.call(name, {**read("milk"), "max_staleness": 100}), first)
    await shop.refresh("n1")
    await shop.raise_price()
    await sleep(1)
    last = await shop.refresh("n2")
    raft.connect("n1", "n3")
    await shop.raise_price()
    clock.jump("n2", -5000)
    # Neither a local read nor a failed refresh makes the store any fresher.
    await sleep(100)
    expect_local(await shop.read("n2", 1000), last)
    for limit in [90, 90, 90, 0, None]:
        expect("responds", await shop.read("n2", limit), error(11), "n2 is cut off, so it can't refresh.")
    raft.connect("n2", "n3")
    await raft.elect("n3")
    await shop.raise_price("n3")
    expect("responds", await shop.read("n1", 0), error(11), "n1 was replaced as the leader, and is cut off.")


@scenario("A follower applies entries slowly", checks=["bounded-staleness", "responds"], seeds=1)
async def slow_follower():
    _, shop = await start_shop()
    fault.slow("n2", 1)
    await shop.raise_price()
    await sleep(20)
    # n2 has the index after 20 ms, but needs 100 ms to apply it. The second read comes in between.
    pending = start(shop.refresh("n2", 0))
    await sleep(50)
    await shop.refresh("n2", 60, "An earlier refresh had its read index, but n2 hadn't applied that index yet. ")
    await pending


@scenario("The read index arrives late", checks=["bounded-staleness", "stays-local", "responds"], seeds=1)
async def late_index():
    _, shop = await start_shop()

    async def ask_slowly():
        pending = start(shop.refresh("n2", 0))
        await sleep(7)
        delay("n1", "n2", 90)
        await wait_for(sent="read_index_ok", timeout=20)
        await sleep(1)
        return [pending]

    [pending] = await ask_slowly()
    await shop.raise_price()
    await sleep(1)
    # The refresh that is under way began before the write, so this read can't share it.
    strict = start(shop.refresh("n2", 0))
    await pending
    await shop.refresh("n2", 50)
    await strict
    delay("n1", "n2")
    await sleep(100)
    # This time, a second refresh overtakes the late one.
    [pending] = await ask_slowly()
    delay("n1", "n2")
    await sleep(40)
    second = await shop.refresh("n2", 0)
    await pending
    expect_local(await shop.read("n2", 80), second, "Two refreshes overlapped, and the older one ended last. ")


@scenario("A follower restarts with an empty store", checks=["bounded-staleness", "responds"], seeds=1)
async def restarted():
    _, shop = await start_shop()
    await shop.refresh("n2", 0)
    kill("n2")
    await sleep(200)
    restart("n2")
    await sleep(1)
    await shop.read("n2", 200, "n2 has just restarted, so it doesn't know how old its store is. ")
    await heal(2 * HEARTBEAT_MS)
    await shop.refresh("n2", 200)


@scenario("Reads at all nodes while leaders crash or are cut off", checks=["bounded-staleness"], seeds=1)
async def random_faults():
    raft, shop = await start_shop()
    faults, reads = start(raft.random_faults(2, crashes=True)), []
    end = now() + 1200
    while now() < end:
        await shop.raise_price(raft.leader() or "n1")
        for name in raft.nodes:
            reads.append(start(shop.read(name, random.choice([0, 50, 200]))))
            await sleep(random.randint(5, 25))
    await faults
    await heal(0)
    for pending in reads:
        await pending
    happened(ok_operations=4, faults=3)


@scenario("Two refreshes overlap, and only the first succeeds", checks=["bounded-staleness"], seeds=1)
async def overlapping_refreshes():
    _, shop = await start_shop()
    delay("n1", "n2", 80)
    first = start(shop.read("n2", 0))
    await sleep(20)
    net.cut_one_way("n2", "n1")
    await shop.raise_price()
    await sleep(50)
    start(shop.read("n2", 0))
    await first
    await shop.read("n2", 40, "One refresh began before the write and succeeded. A later one is still waiting. ")


@scenario("Refreshes fail, take over a second, and last for 15 minutes", checks=["bounded-staleness", "stays-local", "responds"], seeds=1)
async def long_waits():
    _, shop = await start_shop()
    cut = net.drop("read_index")
    for op in await gather(*[shop.read("n2", 0) for _ in range(12)]):
        expect("responds", op, error(11), "n2's requests for a read index were lost.")
    net.heal(cut)
    await gather(*[shop.refresh("n2", 0) for _ in range(12)])
    net.drop("append_entries", dest="n2")
    await shop.raise_price()
    pending = start(shop.user.call("n2", read("tea"), timeout=5000))
    await sleep(1100)
    await heal(0)
    slow = await pending
    expect("responds", slow, read_ok(shop.price), "n2 got a read index at once, but its entry more than a second later.")
    kill("n1", "n3")
    fault.pause("n2")
    await sleep(900_000)
    fault.resume("n2")
    for _ in range(12 if slow.ok else 0):
        expect_local(await shop.read("n2", 1_000_000), slow)


model_hunt(FollowerReadModel)
adversary_hunt(FollowerCluster)
