"""Nodes exchange notes while their wall clocks disagree, jump, and in one case are an hour ahead."""
from lib.evidence import happened
from lib.timestamps import Talk, check_causality, histories, is_hybrid, start_nodes
from sim import check, clock, constant, exponential, heal, net, random, scenario, sleep

MAX_OFFSET_MS = 500
CHECKS = ["cause-before-effect", "near-wall-clock", "small-count", "refuses-future"]


def find_problem(event):
    """The check that an event fails, and why. Timestamps that are too small are left to `check_causality`."""
    earlier = [event.previous.stamp] if event.previous else []
    if event.note:
        sent = event.note["body"]["stamp"]
        ahead = sent[0] - event.wall
        if (ahead > MAX_OFFSET_MS) != (event.kind == "refuse"):
            expected = "a timestamp" if event.kind == "refuse" else "a ValueError"
            reason = f"was wrong. The note had {sent}, and the wall clock showed {event.wall}. Expected: {expected}."
            return "refuses-future", reason
        earlier.append(sent)
    if event.kind == "refuse":
        return None
    ms = max([event.wall] + [stamp[0] for stamp in earlier])
    count = max([stamp[1] + 1 for stamp in earlier if stamp[0] == ms], default=0)
    reason = f"got the timestamp {event.stamp} (expected: {[ms, count]}). The wall clock showed {event.wall}"
    reason += f", and the previous timestamp was {event.previous.stamp}." if event.previous else "."
    if event.stamp[0] < event.wall or event.stamp[0] > ms:
        return "near-wall-clock", reason
    return ("small-count", reason) if event.stamp > [ms, count] else None


async def judge(talk, nodes):
    events = await histories(talk, nodes, is_hybrid, "[ms, count], two whole numbers")
    check_causality(events)
    failed = []
    for event in events:
        problem = find_problem(event)
        if problem and problem[0] not in failed:
            failed.append(problem[0])
            check(problem[0], False, f"{event.name()} {problem[1]}", witness=event.message())
    for name in CHECKS:
        check(name, True)


@scenario("n1 sends a note to n2, whose wall clock is 200 ms behind", checks=CHECKS)
async def slow_receiver():
    nodes, talk = start_nodes(constant(20), [0, -200]), Talk()
    await talk.tell("n1", "n2")
    for pause_ms in [50, 200]:
        await sleep(pause_ms)
        await talk.event("n2")
    await judge(talk, nodes)
    happened(ok_operations=3)


@scenario("Equal milliseconds, old notes, and a wall clock that is set back", checks=CHECKS)
async def ties():
    nodes, talk = start_nodes(constant(1), [0]), Talk()
    for _ in range(3):
        await talk.event("n1")
    await talk.note("n1", [int(clock.read("n1")), 0])
    await talk.note("n1", [int(clock.read("n1")), 4])
    await talk.note("n1", [int(clock.read("n1")) - 5000, 9])
    ahead = int(clock.read("n1")) + 100
    for stamp in [[ahead, 5], [ahead, 2], [ahead, 20], [ahead, 21], [ahead - 1, 50], [ahead + 1, 3]]:
        await talk.note("n1", stamp)
    await sleep(200)
    await talk.event("n1")
    clock.jump("n1", -2000)
    await talk.event("n1")
    await talk.note("n1", [int(clock.read("n1")) - 10, 7])
    await judge(talk, nodes)
    happened(ok_operations=5, clock_faults=1)


@scenario("n3's wall clock is an hour ahead, and other notes are near the limit", checks=CHECKS)
async def wrong_hour():
    nodes, talk = start_nodes(constant(10), [0, 0, 3_600_000]), Talk()
    await talk.tell("n3", "n1")
    await sleep(20)
    await talk.tell("n1", "n2")
    await talk.tell("n1", "n3")
    await sleep(20)
    for node in ["n1", "n2"]:
        for ahead in [MAX_OFFSET_MS + 1, MAX_OFFSET_MS, MAX_OFFSET_MS + 400]:
            await talk.note(node, [int(clock.read(node)) + ahead, 3])
            await talk.event(node)
    await judge(talk, nodes)
    happened(ok_operations=9)


@scenario("Wall clocks drift and jump, and notes are lost and repeated", checks=CHECKS)
async def random_notes():
    # Two clocks differ by at most 2 * (125 + 100) ms and a little drift, so no note should be refused.
    nodes, talk = start_nodes(exponential(10), [random.randint(-125, 125) for _ in range(5)]), Talk()
    net.loss(1, 10)
    net.duplicate(1, 10)
    for node in nodes:
        clock.drift(node, random.randint(-200, 200))
        await talk.at_random(nodes, 12)
        clock.jump(node, random.choice([-100, 100]))
    await heal(0)
    await talk.at_random(nodes, 15)
    await sleep(300)
    await judge(talk, nodes)
    happened(ok_operations=75, clock_faults=5)


@scenario("Counts are large, refusals repeat, and the clock goes back a day", checks=CHECKS, seeds=1)
async def large_counts():
    nodes, talk = start_nodes(constant(1), [random.randint(10**11, 10**12)]), Talk()
    ahead = int(clock.read("n1")) + random.randint(100, 400)
    for stamp in [[ahead, 255], [ahead, 65_535], [ahead, random.randint(10**6, 10**9)], [ahead, 2**32 - 1], [ahead, 2**53], [0, 0]]:
        await talk.note("n1", stamp)
        await talk.event("n1")
    clock.jump("n1", -2000)
    for _ in range(55):
        await talk.note("n1", [ahead, 0])
    await sleep(1900)  # Now the same note is within the limit.
    for _ in range(2):
        await talk.note("n1", [ahead, 0])
    clock.jump("n1", -86_400_000)
    await sleep(70_000)
    await talk.event("n1")
    await judge(talk, nodes)
    happened(ok_operations=4)
