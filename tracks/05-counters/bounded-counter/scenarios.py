"""Three offices sell 30 ferry tickets, and transfer the rights to sell them."""
from lib.crdts import ROUND_MS, SETTLE_MS, disturb_gossip
from lib.evidence import happened
from lib.requests import ask_all, describe, text
from sim import check, client, cluster, constant, heal, net, random, scenario, sleep

TICKETS = 30
CHECKS = ["never-oversold", "sells-own-rights", "rights-add-up", "sells-everything"]


class Offices:
    def __init__(self):
        self.nodes, self.caller, self.sold = cluster(nodes=3, latency=constant(10)), client(), 0

    async def buy(self, node, count, has=None):
        """`has` is the number of rights that the node has, if the scenario knows it."""
        op = await self.caller.call(node, {"type": "buy", "count": count}, timeout=10)
        self.sold += count if op.ok else 0
        reason = f"{describe(op)} got buy_ok, which makes {self.sold} sold tickets (expected: at most {TICKETS})."
        check("never-oversold", self.sold <= TICKETS, reason, op)
        if has is not None and count <= has:
            reason = f"{node} should have {has} rights, but {describe(op)} got {text(op.body)} (expected: buy_ok)."
            check("sells-own-rights", op.ok, reason, op)
        return op

    async def read(self):
        return await ask_all(self.caller, self.nodes, {"type": "read"}, timeout=10)

    async def expect(self, story, *rights):
        await sleep(2 * ROUND_MS)
        for op, expected in zip(await self.read(), rights):
            found = op.body.get("rights") if op.ok else text(op.body)
            reason = f"{story} At {op.sent_at:,.0f} ms, {op.node} counts {found} rights (expected: {expected})."
            check("rights-add-up", found == expected, reason, op)

    async def sell_out(self, node):
        """The first attempt may fail, but it makes the peers transfer all that they have."""
        left = TICKETS - self.sold
        if left > 0 and not (await self.buy(node, left)).ok:
            await sleep(2 * ROUND_MS)
            op = await self.buy(node, left)
            reason = f"{left} tickets were left, and {node} had had time to get the rights from its peers. "
            check("sells-everything", op.ok, f"{reason}Then {describe(op)} got {text(op.body)} (expected: buy_ok).", op)
        await sleep(ROUND_MS)
        for op in await self.read():
            reason = f"The nodes sold {self.sold} tickets. Then {describe(op)} got {text(op.body)} (expected: stock 0)."
            check("sells-everything", self.sold != TICKETS or (op.ok and op.body.get("stock") == 0), reason, op)
        for name in self.nodes:
            await self.buy(name, 1)


@scenario("Both sides of a partition sell tickets", checks=CHECKS, seeds=1)
async def partition():
    offices = Offices()
    net.partition(["n1"], ["n2"], ["n3"])
    for has in [10, 2]:
        for node in ["n1", "n3"]:
            await offices.buy(node, 8, has)
    await offices.buy("n3", 2, has=2)
    await offices.expect("n1 and n3 each had enough rights for one sale of 8, and n3 sold 2 more.", 2, 10, 0)
    await heal(ROUND_MS)
    await offices.sell_out("n1")
    happened(operations=12, faults=1)


@scenario("Rights are transferred, and passed on", checks=CHECKS, seeds=1)
async def transfers():
    offices = Offices()
    await offices.buy("n1", 10, has=10)
    await offices.buy("n1", 2)
    await offices.expect("n1 sold 10, and asked each peer for 2 rights.", 4, 8, 8)
    await offices.buy("n1", 7)
    await offices.expect("n1 had received 2 rights from each peer, and asked each for 3 more.", 10, 5, 5)
    await offices.buy("n2", 4, has=5)
    await offices.buy("n3", 8)
    await offices.expect("n3 asked for 3 rights. n1 had 10 received rights to pass on, but n2 had only 1.", 7, 0, 9)
    net.cut_one_way("n1", "n2")
    await offices.buy("n2", 2)
    await offices.expect("n2 asked each peer for 2 rights. n1's transfer can reach n2 only through n3.", 5, 4, 7)
    await heal(0)
    await offices.sell_out("n2")
    happened(operations=20, faults=1)


@scenario("Old gossip arrives after a sale and a transfer", checks=CHECKS, seeds=1)
async def late_gossip():
    offices = Offices()
    net.isolate("n3")
    net.link("n2", "n1", constant(350))
    net.link("n1", "n2", constant(350))
    await sleep(ROUND_MS)
    net.link("n2", "n1", constant(10))
    net.link("n1", "n2", constant(10))
    await offices.buy("n1", 10, has=10)
    await offices.buy("n1", 3)
    await sleep(100)
    story = "n1 sold 10 and got 3 rights from n2. Then both got gossip from before that."
    await offices.expect(story, 3, 7, 10)
    op = await offices.caller.call("n2", {"type": "read"}, timeout=10)
    reason = f"{story} {describe(op)} got {text(op.body)} (expected: stock 20)."
    check("rights-add-up", op.ok and op.body.get("stock") == 20, reason, op)
    await heal(0)
    await offices.sell_out("n3")
    happened(operations=10, faults=1)


@scenario("Customers buy while messages are lost, duplicated and delayed", checks=CHECKS)
async def unreliable():
    offices = Offices()
    disturb_gossip()
    for _ in range(16):
        reads = await offices.read()
        op = random.choice([reads[0], *reads])
        has = op.body.get("rights") if op.ok else None
        await offices.buy(op.node, random.randint(1, 3), has if isinstance(has, int) else None)
        await sleep(random.randint(0, 150))
    net.latency(constant(10))
    await heal(SETTLE_MS)
    reads = await offices.read()
    rights = [op.body.get("rights") if op.ok else None for op in reads]
    total = sum([count for count in rights if isinstance(count, int)])
    reason = f"The nodes sold {offices.sold} tickets, and the network has worked for 1 s. "
    reason += f"At {reads[0].sent_at:,.0f} ms, they count {rights} rights (expected: {TICKETS - offices.sold} in all)."
    check("rights-add-up", total == TICKETS - offices.sold, reason, reads)
    await offices.sell_out(random.choice(offices.nodes))
    happened(operations=60, faults=1)


@scenario("All rights move back and forth between two offices", checks=CHECKS, seeds=1)
async def back_and_forth():
    offices = Offices()
    for number in range(12):
        node, left = f"n{1 + number % 2}", TICKETS - offices.sold
        await offices.buy(node, TICKETS + 1)
        story = f"{node} asked its peers for more rights than the {left} that were left."
        await offices.expect(story, *[left if name == node else 0 for name in offices.nodes])
        if number % 3 == 2:
            await offices.buy(node, 1, has=left)
    await offices.sell_out("n3")
    happened(operations=50)
