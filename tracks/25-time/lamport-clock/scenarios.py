"""Nodes with wrong wall clocks exchange notes, and then sort all events."""
from lib.evidence import happened
from lib.requests import text
from lib.timestamps import Talk, check_causality, histories, start_nodes
from sim import check, clock, constant, exponential, heal, net, random, scenario, sleep

CHECKS = ["cause-before-effect", "total-order"]


async def sorted_by(talk, node, events, numbers):
    """Gives a node the events in the order of `numbers`. Returns the request, and the numbers in the node's order."""
    entries = [{"number": number, "stamp": events[number].stamp, "node": events[number].node} for number in numbers]
    op = await talk.caller.call(node, {"type": "sort", "events": entries})
    reason = f"{node} should sort {len(events)} events at {op.sent_at:,.0f} ms, but c1 got "
    if not check("total-order", op.ok, reason + f"{'' if op.ok else text(op.body)}.", witness=op):
        return op, None
    return op, [entry["number"] for entry in op.body["events"]]


def check_order(op, order, events):
    placed = set()
    for event in [events[number] for number in order]:
        for cause in event.causes():
            if (cause.node, cause.stamp) not in placed:
                reason = f"At {op.sent_at:,.0f} ms, {op.node} sorted {event.name()} "
                reason += f"(timestamp {event.stamp}) before its cause, "
                check("total-order", False, reason + f"{cause.name()} (timestamp {cause.stamp}).", witness=op)
                return
        placed.add((event.node, event.stamp))


async def judge(talk, nodes):
    events = await histories(talk, nodes, lambda stamp: isinstance(stamp, int), "a whole number")
    for event in events:
        if event.kind == "refuse":
            check("cause-before-effect", False, f"{event.name()} came from a ValueError.", witness=event.message())
            return
    check_causality(events)
    numbers = list(range(len(events)))
    first_op, first = await sorted_by(talk, nodes[0], events, numbers)
    if first is None:
        return
    check_order(first_op, first, events)
    for node in nodes[1:]:
        op, order = await sorted_by(talk, node, events, numbers[::-1])
        if order is not None and order != first:
            mine, theirs = next((events[a], events[b]) for a, b in zip(first, order) if a != b)
            reason = f"{nodes[0]} sorted {mine.name()} (timestamp {mine.stamp}) before {theirs.name()} (timestamp "
            reason += f"{theirs.stamp}), but {node} sorted them the other way at {op.sent_at:,.0f} ms. "
            reason += "Expected: the same order."
            check("total-order", False, reason, witness=[first_op, op])


@scenario("n1 sends a note to n2, whose wall clock is 2 s behind", checks=CHECKS)
async def slow_receiver():
    nodes, talk = start_nodes(constant(20), [0, -2000]), Talk()
    await talk.event("n1")
    await sleep(10)
    await talk.tell("n1", "n2")
    await sleep(30)
    await talk.event("n2")
    await judge(talk, nodes)
    happened(ok_operations=3)


@scenario("A note arrives at a node that is ahead, and at one that is level", checks=CHECKS)
async def old_note():
    nodes, talk = start_nodes(constant(20), [0, 0, 0]), Talk()
    for node in ["n2", "n2", "n2", "n3", "n3"]:
        await talk.event(node)
    await talk.tell("n1", "n2")
    await talk.tell("n1", "n3")
    await sleep(30)
    for node in nodes:
        await talk.event(node)
    await judge(talk, nodes)
    happened(ok_operations=10)


@scenario("Notes overtake each other, get lost and arrive twice", checks=CHECKS)
async def random_notes():
    nodes, talk = start_nodes(exponential(50), [random.randint(-5000, 5000) for _ in range(5)]), Talk()
    net.loss(1, 10)
    net.duplicate(1, 10)
    await talk.at_random(nodes, 40)
    clock.jump(random.choice(nodes), -3000)
    await heal(0)
    await talk.at_random(nodes, 20)
    await sleep(1000)
    await judge(talk, nodes)
    happened(ok_operations=60, clock_faults=1)


@scenario("Twelve nodes, and a note from a node that has counted for years", checks=CHECKS, seeds=1)
async def large_numbers():
    nodes, talk = ["n1", "n2", "n11", "n12"], Talk()
    start_nodes(constant(5), [0] * 12)
    for node in nodes + nodes:
        await talk.event(node)
    await talk.note("n12", random.randint(10**10, 10**11))
    await talk.tell("n12", "n1")
    await sleep(10)
    await talk.event("n1")
    for stamp in [10**12 - 2, 2**53, 1]:
        for node in nodes + nodes:
            await talk.note(node, stamp)
    await judge(talk, nodes)
    happened(ok_operations=10)
