"""Nodes add pages to one record in lin-kv, while requests and responses are lost or late."""
from lib.evidence import happened
from lib.faults import crash, cut_for
from lib.outages import outage
from lib.requests import describe, text
from lib.searches import miscounted_read, never, never_at_rest, successes, unanswered
from sim import actor, actor_send, check, client, cluster, constant, gather, heal, net, random, scenario, search
from sim import service, sleep, start, uniform, wait_for

STORE = "lin-kv"
CHECKS = ["counted-once", "answered"]


class Pages:
    """A cluster, and the adds that it got since the last look at the store."""

    def __init__(self, nodes):
        self.nodes, self.caller = cluster(nodes=nodes, latency=constant(10)), client()
        self.sum, self.ops, self.read = 100, [], None
        self.caller.send(service(STORE), {"type": "write", "key": "pages", "value": {"sum": 100, "last": {}}})

    async def add(self, node, delta, timeout=2000):
        op = await self.caller.call(node, {"type": "add", "delta": delta}, timeout=timeout)
        reason = f"{describe(op)} got {text(op.body)} (expected: add_ok within {timeout:,} ms)."
        check("answered", op.ok, reason, op)
        self.ops.append(op)

    async def expect(self, story):
        self.read = await self.caller.call(STORE, {"type": "read", "key": "pages"})
        record = self.read.body["value"]
        found = record.get("sum") if isinstance(record, dict) else record
        added = sum([op.request["delta"] for op in self.ops])
        if all([op.ok for op in self.ops]):
            reason = f"{story} The sum was {self.sum}, and the nodes acknowledged adds of {added} in all. "
            reason += f"At {self.read.sent_at:,.0f} ms, the store held {found} (expected: {self.sum + added})."
            check("counted-once", found == self.sum + added, reason, [*self.ops[-2:], self.read])
        self.sum, self.ops = found if isinstance(found, int) else 0, []


async def lose(kind, src, dest):
    if await wait_for(sent=kind, src=src, dest=dest, timeout=1000):
        await cut_for(15, net.cut_one_way(src, dest))


def count_values(value):
    if isinstance(value, dict):
        return sum([count_values(part) for part in value.values()])
    return sum([count_values(part) for part in value]) if isinstance(value, list) else 1


@scenario("The response to a cas is lost", checks=CHECKS, seeds=1)
async def lost_response():
    pages = Pages(2)
    await gather(lose("cas_ok", STORE, "n1"), pages.add("n1", 5))
    await pages.expect("The network loses the response to n1's first successful cas.")
    adding = start(pages.add("n1", 5))
    await lose("cas_ok", STORE, "n1")
    await pages.add("n2", 7)
    await adding
    await pages.expect("The network loses the response to n1's next successful cas. n2 then adds too.")
    happened(operations=4)


@scenario("A cas is lost, and then the store is unreachable for 5 s", checks=CHECKS, seeds=1)
async def lost_request():
    pages = Pages(2)
    adding = start(pages.add("n1", 5))
    await lose("cas", "n1", STORE)
    await pages.add("n2", 5)
    await adding
    await pages.expect("The network loses n1's first cas, and n2 adds the same number meanwhile.")
    adding = start(pages.add("n1", 5, timeout=7000))
    await wait_for(sent="cas_ok", dest="n1", timeout=1000)
    net.cut("n1", STORE)
    await sleep(5000)
    await heal(0)
    await adding
    await pages.expect("The network cuts n1 off for 5 s as soon as its cas succeeds.")
    cut = net.cut("n1", STORE)
    adding = start(pages.add("n1", 5, timeout=7000))
    await sleep(5000)
    net.heal(cut)
    await adding
    await pages.expect("n1 couldn't reach the store for the first 5 s of an add, and had to keep trying.")
    happened(operations=4, faults=1)


@scenario("A cas arrives just after the read that looked for it", checks=CHECKS, seeds=1)
async def late_request():
    pages, held = Pages(1), []

    def delay_first_cas(msg):
        if msg["body"].get("type") == "cas" and not held:
            held.append(msg)
            return
        if msg["body"].get("type") == "cas" and len(held) == 1:
            held.append(msg)
            actor_send("n1", STORE, held[0]["body"])
        actor_send("n1", STORE, msg["body"])

    actor("router", delay_first_cas)
    net.through("n1", STORE, "router", one_way=True)
    await pages.add("n1", 5)
    await pages.expect("The network holds n1's first cas back, and delivers it just before a second one.")
    held.clear()
    pages.caller.send("n1", {"type": "add", "delta": 3})
    await sleep(50)
    for _ in range(20):  # A program may pause before its first attempt.
        if not held:
            await sleep(50)
    await crash("n1", 10)
    pages.sum += 3 if held else 0
    await pages.add("n1", 5)
    await pages.expect("n1 restarted. A cas from before the crash can arrive during the next add.")
    happened(operations=4, kills=1)


@scenario("A node restarts between two adds", checks=CHECKS, seeds=1)
async def restart():
    pages = Pages(1)
    for _ in range(2):
        await crash("n1", 10)
        await pages.add("n1", 5)
    await pages.expect("n1 restarted between two adds.")
    happened(kills=2)


@scenario("Three nodes add while messages are lost and delayed", checks=[*CHECKS, "small-record"])
async def unreliable():
    pages = Pages(3)
    for node in pages.nodes:
        net.link(node, STORE, uniform(5, 130), loss=(1, 5))
        net.link(STORE, node, loss=(1, 5))
    # After the faults, 18 adds remain at most. Even one at a time, each with a pause, they take 18 * 260 ms.
    load = [start(pages.add(node, random.randint(1, 3), timeout=9000)) for node in pages.nodes * 6]
    await sleep(3000)
    for node in pages.nodes:
        net.link(node, STORE, constant(10), loss=(0, 1))
        net.link(STORE, node, loss=(0, 1))
    await sleep(150)
    for adding in load:
        await adding
    await pages.expect("Messages were lost and delayed.")
    size = count_values(pages.read.body["value"])
    # A change ID may have up to four parts, such as a name, a start time and a counter.
    reason = f"In the end, the record holds {size} values (expected: the sum, and one change ID per node)."
    check("small-record", size <= 1 + 3 * 4, reason, pages.read)
    happened(operations=18)


@scenario("Every cas is lost for half a minute", checks=CHECKS, seeds=1)
async def long_outage():
    pages = Pages(1)
    await pages.expect(await outage("cas", lambda: pages.add("n1", random.randint(1, 10**6), timeout=34_000), ms=32_000))
    happened(faults=1)


@search("n1 adds, and one of its requests to the store times out", timers=1)
def timeout_in_all_orders():
    cluster(nodes=1)
    service(STORE)
    search.request("setup", STORE, {"type": "write", "key": "pages", "value": {"sum": 100, "last": {}}}, first=True)
    search.request("c1", "n1", {"type": "add", "delta": 1})
    search.request("c1", STORE, {"type": "read", "key": "pages"})
    never("counted-once", lambda state: miscounted_read(state, 100, lambda response: response["value"].get("sum")))
    never_at_rest("answered", unanswered)
    reason = "No order of events acknowledges an add (expected: at least one order)."
    search.sometimes("acknowledges", lambda state: len(successes(state, "add")) > 0, reason)
