"""Nodes exchange notes. Their timestamps are compared with the chains of events that really happened."""
from lib.evidence import happened
from lib.inputs import large, names, numbers
from lib.requests import text
from lib.staged import check_stage, conclude
from lib.timestamps import Talk, histories, start_nodes
from sim import constant, exponential, heal, join, net, random, scenario, sleep

CHECKS = ["cause-before-effect", "finds-order", "finds-concurrent"]


def true_pasts(events):
    """For each event, the positions in `events` of itself and of all events that happened before it."""
    positions, pasts = {id(event): index for index, event in enumerate(events)}, {}

    def past(index):
        if index not in pasts:
            found = {index}
            for cause in events[index].causes():
                found.update(past(positions[id(cause)]))
            pasts[index] = found
        return pasts[index]

    return [past(index) for index in range(len(events))]


def judge_stamps(events, pasts):
    """Judges causes first, so that the message names the event at which the timestamps went wrong."""
    for index in sorted(range(len(events)), key=lambda index: len(pasts[index])):
        event, expected = events[index], {}
        for node in sorted(events[cause].node for cause in pasts[index]):
            expected[node] = expected.get(node, 0) + 1
        if {node: count for node, count in (event.stamp or {}).items() if count != 0} != expected:
            reason = f"{event.name()} got the timestamp {event.stamp} (expected: {expected}). "
            reason += f"The node's last timestamp was {event.previous.stamp if event.previous else {}}"
            reason += f", and the note carried {event.sending.stamp}." if event.sending else "."
            check_stage("cause-before-effect", False, reason, event.message())
            return False
    return True


async def judge_pairs(talk, cases):
    """Each case is two timestamps, the right result, and the two events if there are any."""
    op = await talk.caller.call("n1", {"type": "compare", "pairs": [[a, b] for a, b, _, _ in cases]})
    results = op.body.get("results", []) if op.ok else []
    reason = f"n1 should compare timestamps such as {cases[0][0]} and {cases[0][1]}, but c1 got {text(op.body)}."
    check_stage("finds-order", len(results) == len(cases), reason, op)
    for (a, b, expected, pair), result in zip(cases, results):
        if result != expected:
            reason = f"At {op.sent_at:,.0f} ms, compare({a}, {b}) returned {result!r} (expected: {expected!r}). "
            reason += f"These are {pair[0].name()} and {pair[1].name()}." if pair else "A missing entry counts as 0."
            name = "finds-concurrent" if expected == "concurrent" else "finds-order"
            check_stage(name, False, reason, [event.message() for event in pair] + [op])
            return


async def judge(talk, nodes):
    events = await histories(talk, nodes, lambda stamp: isinstance(stamp, dict), "a dict")
    pasts = true_pasts(events)
    if not events or not judge_stamps(events, pasts):
        return
    pairs = [(a, b) for a in range(len(events)) for b in range(len(events))]
    names = {(True, True): "equal", (True, False): "before", (False, True): "after", (False, False): "concurrent"}
    cases = []
    for a, b in pairs if len(pairs) <= 150 else random.sample(pairs, 150):
        cases.append((events[a].stamp, events[b].stamp, names[a in pasts[b], b in pasts[a]], [events[a], events[b]]))
    await judge_pairs(talk, cases)
    conclude(CHECKS)


@scenario("n1 and n2 have events, and send no note", checks=CHECKS, seeds=1)
async def no_notes():
    nodes, talk = start_nodes(constant(20), [0, 0]), Talk()
    for node in ["n2", "n1"]:
        await talk.event(node)
        await sleep(10)
    await judge(talk, nodes)
    happened(ok_operations=2)


@scenario("News travels through a chain, and an old note arrives last", checks=CHECKS, seeds=1)
async def chain():
    nodes, talk = start_nodes(constant(20), [0, 0, 0]), Talk()
    net.link("n1", "n3", constant(100))
    await talk.tell("n1", "n3")
    for node, to in [("n1", "n2"), ("n2", "n3"), ("n3", "n1")]:
        await talk.tell(node, to)
        await sleep(30)
    await sleep(30)
    await talk.event("n2")
    await judge(talk, nodes)
    happened(ok_operations=5)


@scenario("Timestamps have zeros, missing entries and unknown nodes", checks=CHECKS[1:], seeds=1)
async def odd_stamps():
    start_nodes(None, [0])
    cases = [
        ({"n1": 1, "n2": 0}, {"n1": 1}, "equal"), ({}, {}, "equal"), ({}, {"n7": 1}, "before"),
        ({"n1": 1, "n2": 0}, {"n1": 2}, "before"), ({"n1": 9, "n2": 3}, {"n2": 3, "n1": 10}, "before"),
        ({"n1": 5, "n2": 1}, {"n1": 1, "n2": 2}, "concurrent"), ({"n1": 2}, {"n1": 1, "n7": 1}, "concurrent"),
    ]
    mirrored = [(b, a, "after" if result == "before" else result) for a, b, result in cases]
    await judge_pairs(Talk(), [(a, b, result, []) for a, b, result in cases + mirrored])
    conclude(CHECKS[1:])
    happened(operations=1)


@scenario("Notes overtake each other, get lost and arrive twice, and n5 joins", checks=CHECKS)
async def random_notes():
    nodes, talk = start_nodes(exponential(50), [0] * 4), Talk()
    net.loss(1, 10)
    net.duplicate(1, 5)
    await talk.at_random(nodes, 20)
    await heal(0)
    nodes = nodes + [join()]
    await talk.tell("n5", "n1")
    await talk.at_random(nodes, 15)
    await sleep(1500)
    await judge(talk, nodes)
    happened(ok_operations=36)


@scenario("Timestamps have many entries with large counts", checks=CHECKS, seeds=1)
async def large_stamps():
    nodes, talk, peers = start_nodes(None, [0]), Talk(), names(large(260), "n2")
    stamp = dict(zip(peers, [2**53 + number for number in numbers(len(peers))]))
    await talk.note("n1", stamp)
    await sleep(100_000)
    await talk.note("n1", {peers[0]: 1, peers[1]: 0})
    await talk.event("n1")
    for number, event in enumerate(await histories(talk, nodes, lambda found: isinstance(found, dict), "a dict"), 1):
        for name, count in {**stamp, "n1": number}.items():
            found = (event.stamp or {}).get(name, 0)
            reason = f"n1's first event was a note with {len(peers)} entries. At event {number}, its entry for {name} was {found} (expected: {count})."
            check_stage("cause-before-effect", found == count, reason, event.message())
    first, last = [{**stamp, name: stamp[name] + 1} for name in (peers[0], peers[-1])]
    await judge_pairs(talk, [(stamp, last, "before", []), (first, last, "concurrent", [])])
    conclude(CHECKS)
    happened(operations=2)
