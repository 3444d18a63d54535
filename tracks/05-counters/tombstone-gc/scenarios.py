"""Door controllers share a set of key cards, and delete the tombstones of removed cards."""
from lib.crdts import ROUND_MS, Replicas, disturb_gossip, skip_minutes
from lib.evidence import happened
from lib.inputs import large
from lib.requests import ask_all, describe, text
from sim import check, constant, heal, net, random, scenario, sleep, wait_for

# The removal, the reports and the next purge take one round each.
PURGE_MS = 3 * ROUND_MS
CHECKS = ["no-resurrection", "tombstones-deleted", "converges"]


class Doors:
    def __init__(self):
        self.replicas, self.valid = Replicas(), set()
        self.members = list(self.replicas.nodes)

    async def add(self, node, *numbers):
        for number in numbers:
            self.valid.add(f"card-{number}")
            await self.replicas.change(node, "add", element=f"card-{number}")

    async def remove(self, node, number):
        self.valid.discard(f"card-{number}")
        await self.replicas.change(node, "remove", element=f"card-{number}")

    async def leave(self, node):
        self.members.remove(node)
        await ask_all(self.replicas.caller, self.members, {"type": "leave", "node": node})

    async def expect(self, story, tombstones=0, at=None):
        for op in await ask_all(self.replicas.caller, at or self.members, {"type": "read"}, timeout=10):
            if not check("converges", op.ok, f"{describe(op)} got {text(op.body)} (expected: read_ok).", op):
                continue
            listed, kept = set(op.body.get("value", [])), op.body.get("tombstones", 0)
            reason = f"{story} At {op.sent_at:,.0f} ms, {op.node}"
            check("no-resurrection", listed <= self.valid, f"{reason} lists the removed {sorted(listed - self.valid)}.", op)
            check("converges", self.valid <= listed, f"{reason} lacks {sorted(self.valid - listed)}.", op)
            reason += f" still has {kept} {'tombstone' if kept == 1 else 'tombstones'} (expected: {tombstones})."
            check("tombstones-deleted", kept <= tombstones, reason, op)


@scenario("A card is removed while n3 is cut off", checks=CHECKS, seeds=1)
async def cut_off():
    doors = Doors()
    await doors.add("n1", 1, 2, 3)
    await sleep(ROUND_MS)
    for number, ms in [(1, 1500), (2, 6000)]:
        net.isolate("n3")
        await doors.remove("n1", number)
        await sleep(ms)
        await heal(PURGE_MS)
        await doors.expect(f"n1 removed card-{number} while n3 was cut off for {ms:,} ms.")
    happened(ok_operations=8, faults=1)


@scenario("Members report some removals, or none at all", checks=CHECKS, seeds=1)
async def partial_reports():
    doors = Doors()
    net.cut_one_way("n3", "n1")
    await doors.add("n1", 1, 2, 3, 4, 5, 6)
    await sleep(ROUND_MS)
    net.isolate("n3")
    await doors.remove("n1", 1)
    await sleep(PURGE_MS)
    await heal(PURGE_MS)
    await doors.expect("n1 removed card-1 before it had ever heard from n3.")
    await doors.remove("n1", 2)
    await wait_for(delivered="gossip", src="n1", dest="n3", timeout=ROUND_MS)
    net.cut_one_way("n1", "n3")
    net.cut_one_way("n2", "n3")
    await doors.remove("n1", 3)
    await doors.remove("n2", 4)
    await sleep(PURGE_MS)
    await doors.expect("n3 reported the removal of card-2, but missed those of card-3 and card-4.", 2, ["n1", "n2"])
    net.isolate("n1")
    await doors.remove("n1", 5)
    await doors.remove("n3", 6)
    await heal(PURGE_MS)
    await doors.expect("Each node had missed removals, and the network works again.")
    await doors.add("n2", 7)
    await sleep(ROUND_MS)
    await doors.expect("n2 added card-7.")
    happened(ok_operations=15, faults=1)


@scenario("Old gossip arrives after the tombstone is deleted", checks=CHECKS, seeds=1)
async def late_gossip():
    doors = Doors()
    await doors.add("n1", 1, 2, 3)
    await sleep(ROUND_MS)
    for number, node in [(1, "n1"), (2, "n3"), (3, "n1")]:
        # Two rounds are delayed so that they arrive 5 ms apart, without a new message between them.
        for ms in [750, 655]:
            net.link("n2", "n1", constant(ms))
            await wait_for(sent="gossip", src="n2", dest="n1", timeout=ROUND_MS)
            await sleep(20)
        net.link("n2", "n1", constant(10))
        await doors.remove(node, number)
        await sleep(700)
        await doors.expect(f"{node} removed card-{number}. Then n1 got two messages that n2 had sent before that.")
    happened(ok_operations=12)


@scenario("Unreachable nodes are taken off the members, and return", checks=CHECKS, seeds=1)
async def leave():
    doors = Doors()
    await doors.add("n1", 1, 2, 3)
    await sleep(ROUND_MS)
    for number, node in [(1, "n3"), (2, "n2")]:
        net.isolate(node)
        await doors.remove("n1", number)
        await doors.leave(node)
        await sleep(PURGE_MS)
        await doors.expect(f"n1 removed card-{number}, and the unreachable {node} was taken off the members.")
        await heal(ROUND_MS)
        await doors.expect(f"{node} is no longer a member, but it sent its old state.")
    happened(ok_operations=10, faults=1)


@scenario("Cards change while gossip is lost, duplicated and delayed", checks=CHECKS)
async def unreliable():
    doors = Doors()
    await doors.add("n1", *range(10))
    await sleep(ROUND_MS)
    disturb_gossip()
    for number in range(10):
        await doors.remove(random.choice(doors.members), number)
        if number % 3 == 0:
            await doors.add(random.choice(doors.members), 10 + number)
        await sleep(random.randint(0, 300))
    await heal(1000)
    await doors.expect("The network has worked for 1 s.")
    happened(ok_operations=20, faults=1)


@scenario("A member misses removals for 20 minutes, twice", checks=CHECKS, seeds=1)
async def long_absence():
    doors = Doors()
    remover, absent = random.sample(doors.members, 2)
    for count in (9, large(102)):
        await doors.add(remover, *[1] * count)
        await sleep(ROUND_MS)
        net.isolate(absent)
        await doors.remove(remover, 1)
        await skip_minutes(doors.members)
        await heal(PURGE_MS)
        await doors.expect(f"{remover} removed all tags of card-1 while {absent} was cut off for 20 minutes.")
    happened(faults=1)
