"""Nodes count votes in seq-kv, which can show each of them an old state."""
from lib.crdts import add_against_rival
from lib.evidence import happened
from lib.faults import crash
from lib.requests import describe, text
from sim import actor, actor_send, check, client, cluster, constant, gather, heal, net, random, scenario, service
from sim import sleep, start, trace, uniform

CHECKS = ["fresh-reads", "total"]


class Votes:
    """A cluster, and all adds that clients have sent to it."""

    def __init__(self, latency):
        self.nodes, self.caller, self.store = cluster(nodes=3, latency=latency), client(), service("seq-kv")
        self.sent, self.acknowledged, self.intact = 0, 0, True

    async def add(self, node, delta=1):
        self.sent += delta
        op = await self.caller.call(node, {"type": "add", "delta": delta}, timeout=5000)
        check("total", op.ok, f"{describe(op)} got {text(op.body)} (expected: add_ok within 5 s).", op)
        self.acknowledged += delta if op.ok else 0

    async def read(self, node, story):
        least = self.acknowledged
        op = await self.caller.call(node, {"type": "read"}, timeout=3000)
        value = op.body.get("value") if op.ok else text(op.body)
        expected = least if least == self.sent else f"{least} to {self.sent}"
        reason = f"{story} Then {describe(op)} got {value} (expected: {expected})."
        check("fresh-reads", not self.intact or value in range(least, self.sent + 1), reason, op)
        return op

    async def check_total(self):
        await self.caller.call(self.store, {"type": "write", "key": "inspection", "value": random.randint(1, 10**9)})
        op = await self.caller.call(self.store, {"type": "read", "key": "total"})
        total = op.body.get("value", 0)
        reason = f"Clients added {self.sent} votes. At {op.sent_at:,.0f} ms, the newest `total` in the store was {total}."
        self.intact = check("total", total == self.sent, reason, op)

    async def add_ten(self, node):
        for _ in range(10):
            await self.add(node)
        await self.check_total()

    def requests(self):
        return [message for message in trace.messages(dest=self.store) if message["src"] in self.nodes]


@scenario("One node adds, and the others read", checks=[*CHECKS, "cheap-reads", "few-keys"])
async def other_reader():
    votes = Votes(constant(10))
    for _ in range(3):
        await votes.add_ten("n1")
        for node in ["n2", "n3"]:
            before = len(votes.requests())
            op = await votes.read(node, "n1 acknowledged 10 new votes.")
            sent = len(votes.requests()) - before
            reason = f"For {describe(op)}, {node} sent {sent} requests to the store (expected: at most 2)."
            check("cheap-reads", sent <= 2, reason, op)
    writes = [message for message in votes.requests() if message["body"].get("type") != "read"]
    keys = {str(message["body"].get("key")) for message in writes} - {"total"}
    reason = f"The nodes have written to {len(keys)} keys besides `total` (expected: at most 3)."
    check("few-keys", len(keys) <= 3, reason, writes[-1:])
    happened(operations=36)


@scenario("A node restarts before each of its reads", checks=CHECKS)
async def restarts():
    votes = Votes(constant(10))
    for _ in range(4):
        await votes.add_ten("n1")
        await crash("n2", 10)
        await votes.read("n2", "n1 acknowledged 10 new votes, and n2 restarted.")
    await heal(0)
    await votes.add_ten("n2")
    await votes.read("n1", "n2 acknowledged 10 new votes.")
    happened(kills=4)


@scenario("A read begins while an earlier read waits for the store", checks=CHECKS)
async def overlapping_reads():
    votes = Votes(constant(10))
    net.link(votes.store, "n2", constant(450))
    for _ in range(2):
        first = start(votes.read("n2", "n1 was adding votes."))
        await votes.add_ten("n1")
        await votes.read("n2", "n1 acknowledged 10 new votes while an earlier read at n2 was still running.")
        await first
    happened(operations=24)


@scenario("Writes take longer to reach the store than reads", checks=CHECKS)
async def slow_writes():
    votes, held = Votes(constant(10)), []

    def hold_writes(msg):
        if msg["body"].get("type") == "read":
            actor_send("n2", votes.store, msg["body"])
        else:
            held.append(msg)

    actor("router", hold_writes)
    net.through("n2", votes.store, "router", one_way=True)
    story = "n1 acknowledged 10 new votes. n2's writes were slow."
    for _ in range(2):
        await votes.add_ten("n1")
        reading = start(votes.read("n2", story))
        for _ in range(30):  # as long as the read may take
            await sleep(100)
            while held:
                actor_send("n2", votes.store, held.pop(0)["body"])
        await reading
    happened(operations=22)


@scenario("All nodes add and read at the same time", checks=CHECKS)
async def concurrent():
    votes = Votes(uniform(1, 20))
    await votes.read("n1", "Nobody has voted yet.")

    async def add_often(node):
        for _ in range(6):
            await votes.add(node, random.randint(0, 4))

    async def read_later(node):
        await sleep(random.randint(0, 500))
        await votes.read(node, "All nodes were adding and reading.")

    await gather(*[add_often(node) for node in votes.nodes], *[read_later(node) for node in votes.nodes * 8])
    await votes.check_total()
    happened(operations=40)


@scenario("Another writer is faster more than 100 times", checks=["total"], seeds=1)
async def long_contention():
    await add_against_rival("seq-kv", "total")
    happened(operations=3)


@scenario("Equal adds overlap on one node, and reads repeat without a change", checks=CHECKS, seeds=1)
async def equal_adds():
    votes = Votes(constant(10))
    for delta in (1, 0, 1, 2**32, 1):
        await gather(*[votes.add("n1", delta) for _ in range(4)])
        await votes.check_total()
        for _ in range(4):
            await votes.read("n2", f"n1 got overlapping adds of {delta}.")
    happened(operations=40)
