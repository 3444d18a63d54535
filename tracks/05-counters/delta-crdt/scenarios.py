"""Firewalls share a list of blocked addresses. The checks compare each message with what its receiver still needs."""
from lib.crdts import ROUND_MS, SETTLE_MS, Replicas, disturb_gossip
from lib.evidence import happened
from lib.inputs import large
from sim import check, constant, figure, heal, net, random, scenario, sleep, trace, wait_for

BUFFER_SIZE = 20
CHECKS = ["only-changes", "quiet", "converges"]


def addresses(first, count):
    return [f"10.0.0.{number}" for number in range(first, first + count)]


def count_entries(state):
    parts = state.values() if isinstance(state, dict) else []
    return sum([len(set(map(str, part))) for part in parts if isinstance(part, (dict, list))])


class Firewalls:
    def __init__(self):
        self.replicas, self.blocked, self.tags = Replicas(), set(), {}
        # For each change of a node, the most entries that its delta can have.
        self.sizes = {node: [] for node in self.replicas.nodes}

    async def add(self, node, elements):
        for element in elements:
            self.sizes[node].append(1)
            self.tags[element] = self.tags.get(element, 0) + 1
            self.blocked.add(element)
            await self.replicas.change(node, "add", element=element)

    async def remove(self, node, element):
        self.sizes[node].append(self.tags.get(element, 0))
        self.blocked.discard(element)
        await self.replicas.change(node, "remove", element=element)

    async def expect(self, story, name="converges"):
        await sleep(ROUND_MS + 20)
        for node in self.replicas.nodes:
            op = await self.replicas.caller.call(node, {"type": "read"}, timeout=10)
            listed = {str(element) for element in op.body.get("value", [])} if op.ok else set()
            lacks, extra = sorted(self.blocked - listed), sorted(listed - self.blocked)
            problem = f"lacks {lacks[0]}" if lacks else f"still has {''.join(extra[:1])}"
            reason = f"{story} At {op.sent_at:,.0f} ms, {node}'s list {problem if op.ok else 'could not be read'}."
            check(name, op.ok and not lacks and not extra, reason, op)

    def check_messages(self):
        acks = {}
        for ack in trace.messages(type="ack"):
            arrivals = [(copy["event"], ack["body"]["number"]) for copy in ack["delivered"]]
            acks.setdefault((ack["dest"], ack["src"]), []).extend(arrivals)
        messages = trace.messages(type="delta")
        for message in messages:
            src, dest, latest = message["src"], message["dest"], message["body"]["number"]
            acked = max([0] + [number for event, number in acks.get((src, dest), []) if event < message["event"]])
            size, needed = count_entries(message["body"]["state"]), sum(self.sizes[src][acked:latest])
            story = f"{dest} had acknowledged {acked} of {src}'s {latest} changes. "
            story += f"At {message['sent_at']:,.0f} ms, {src} sent it a message with {size} tags"
            check("quiet", acked < latest, f"{story} (expected: no message).", message)
            if 0 < latest - acked <= BUFFER_SIZE:
                check("only-changes", size <= needed, f"{story} (expected: at most {needed}).", message)
        figure("bytes in delta messages", sum([message["bytes"] for message in messages]))


@scenario("A list of 30 addresses changes a little", checks=CHECKS, seeds=1)
async def small_changes():
    walls = Firewalls()
    await walls.add("n1", addresses(1, 30))
    await walls.expect("n1 filled the list.")
    await walls.add("n1", ["10.0.0.31"])
    await walls.add("n2", ["10.0.0.1"])
    await walls.expect("n1 and n2 each added an address.")
    for element in ["10.0.0.1", "10.0.0.2", "10.0.0.99"]:
        await walls.remove("n1", element)
        await walls.expect(f"n1 removed {element}.")
    await walls.add("n3", ["10.0.0.1"])
    await walls.expect("n3 added 10.0.0.1 again.")
    await walls.remove("n1", "10.0.0.3")
    await walls.add("n2", ["10.0.0.3"])
    await walls.expect("n2 added 10.0.0.3 again while n1 removed it, so the new tag must stay.")
    walls.check_messages()
    happened(ok_operations=36)


@scenario("Deltas are lost, and acknowledgements are lost or late", checks=CHECKS, seeds=1)
async def lost_and_late():
    walls = Firewalls()
    net.isolate("n3")
    for element in addresses(1, 3):
        await walls.add("n1", [element])
        await sleep(100)
    await heal(0)
    await walls.expect("n1 added addresses one by one, and all nodes are reachable now.")
    net.cut_one_way("n2", "n1")
    await walls.add("n1", addresses(4, 2))
    await sleep(ROUND_MS)
    for element in addresses(3, 2):
        await walls.remove("n1", element)
    await walls.expect("n1 added and removed addresses, while n2's acknowledgements were lost.")
    await heal(2 * ROUND_MS)
    # The acknowledgement for 10.0.0.6 takes 450 ms. It arrives after one for a later change.
    net.link("n2", "n1", constant(450))
    await walls.add("n1", ["10.0.0.6"])
    await sleep(ROUND_MS)
    net.link("n2", "n1", constant(10))
    await walls.add("n1", ["10.0.0.7"])
    await sleep(600)
    # n1 makes a change while the acknowledgement for the previous one is on its way.
    await walls.add("n1", ["10.0.0.8"])
    await wait_for(sent="ack", dest="n1", timeout=200)
    await walls.add("n1", ["10.0.0.9"])
    await walls.expect("n1 added 10.0.0.9 just before an acknowledgement for an earlier delta arrived.")
    walls.check_messages()
    happened(ok_operations=10, faults=1)


@scenario("A peer misses 20 changes, and later 21", checks=[*CHECKS, "catches-up"], seeds=1)
async def far_behind():
    walls = Firewalls()
    await walls.add("n1", addresses(1, 5))
    await walls.expect("n1 added the first addresses.")
    for missed in [BUFFER_SIZE, BUFFER_SIZE + 1]:
        net.isolate("n3")
        await walls.remove("n1", min(walls.blocked))
        await walls.add("n1", addresses(len(walls.tags) + 1, missed - 1))
        await sleep(ROUND_MS)
        net.heal()
        name = "converges" if missed == BUFFER_SIZE else "catches-up"
        await walls.expect(f"n3 missed {missed} of n1's changes, and is reachable again.", name)
    await walls.add("n1", ["10.0.0.200"])
    await walls.expect("n1 added an address after n3 had caught up.")
    walls.check_messages()
    happened(ok_operations=40, faults=1)


@scenario("All nodes change the list while messages are lost, duplicated and delayed", checks=CHECKS)
async def unreliable():
    walls, own = Firewalls(), {"n1": [], "n2": [], "n3": []}
    disturb_gossip()
    for element in addresses(1, 30):
        node = random.choice(walls.replicas.nodes)
        if own[node] and random.randint(1, 3) == 1:
            await walls.remove(node, own[node].pop(random.randrange(len(own[node]))))
        else:
            own[node].append(element)
            await walls.add(node, [element])
        await sleep(random.randint(0, 80))
    await heal(SETTLE_MS)
    await walls.expect("The network has worked for 1 s.")
    walls.check_messages()
    happened(ok_operations=30, faults=1)


@scenario("A peer falls far behind twice, and then misses a delta for 12 s", checks=["converges", "catches-up"], seeds=1)
async def repeated_outages():
    walls = Firewalls()
    for element in ("10.0.0.1", "10.0.0.10"):
        net.isolate("n3")
        await walls.add("n1", [element] * large() + [element + "0"])
        await heal(0)
        await walls.expect("n3 missed changes of n1, and is reachable again.", "catches-up")
    for ms in (0, 12_000, 0):
        net.isolate("n3")
        await walls.remove("n1", "10.0.0.1")
        await sleep(ms)
        await heal(0)
        await walls.expect("n1 removed 10.0.0.1" + (" while n3 was cut off for 12 s." if ms else "."))
        await walls.add("n1", ["10.0.0.1"])
        await walls.expect("n1 added 10.0.0.1 again.")
    happened(ok_operations=260, faults=1)
