"""Nodes without disks name uploaded photos, and restart again and again."""
from lib.evidence import happened
from lib.faults import crash
from lib.identifiers import IdClient
from lib.requests import describe
from sim import check, cluster, fault, heal, join, random, scenario, sleep

CHECKS = ["unique", "fast", "parts"]
RESPONSE_MS = 2


def explain(earlier, id, later):
    """Says what the two requests had in common."""
    if earlier.node != later.node:
        return "The two IDs come from different nodes."
    if int(earlier.done_at) == int(later.done_at):
        return "One node issued both in the same millisecond."
    return "One node issued them in different milliseconds."


def check_parts(ids):
    """Each ID has the time of its request and its node's name. The rest counts, within one millisecond."""
    for op, batch in ids.issued:
        times = [str(ids.began + ms) for ms in range(int(op.sent_at), int(op.done_at) + 1)]
        counts = {}
        for id in batch:
            time = next((time for time in times if time in id), None)
            if time is None or op.node not in id:
                missing = f"the value of `clock()`, {times[0]}" if time is None else f"the name {op.node}"
                return check("parts", False, f'{describe(op)} got "{id}" (expected: an ID that contains {missing}).', op)
            rest = id.replace(time, "", 1).replace(op.node, "", 1)
            counts.setdefault(time, []).append((len(rest), rest))
        for found in counts.values():
            if sorted(found) not in [found, found[::-1]]:
                reason = f'{describe(op)} got "{batch[0]}", "{batch[1]}" and so on, in no order '
                return check("parts", False, f"{reason}(expected: a sequence number that counts the IDs).", op)
    return check("parts", True)


@scenario("n1 issues an ID, restarts, and issues another", checks=CHECKS, seeds=1)
async def restart():
    ids = IdClient(str)
    cluster(nodes=1, without=["disk"])
    await ids.request("n1", "fast", RESPONSE_MS)
    await sleep(10)
    await crash("n1", 20)
    await ids.request("n1", "fast", RESPONSE_MS)
    ids.check_unique(explain=explain)
    check_parts(ids)
    happened(operations=2, restarts=1)


@scenario("Nodes get bursts of requests, and restart within milliseconds", checks=CHECKS)
async def bursts():
    ids, nodes = IdClient(str), cluster(nodes=3, without=["disk"])
    for down_ms in random.sample([1, 1, 2, 20], 4):
        victim = random.choice(nodes)
        await ids.request_all(nodes * 5, "fast", RESPONSE_MS)
        await ids.request(victim, "fast", RESPONSE_MS, count=300)
        await crash(victim, down_ms)
    await ids.request_all(nodes, "fast", RESPONSE_MS)
    fault.power_cut()
    await sleep(20)
    await heal(1)
    await ids.request_all(nodes, "fast", RESPONSE_MS)
    # Without a separator, n1's sequence number 12 and n11's sequence number 2 look the same.
    for node in [join("n11"), "n1"]:
        await ids.request(node, "fast", RESPONSE_MS, count=30)
    ids.check_unique(explain=explain)
    check_parts(ids)
    happened(operations=60, restarts=7)


@scenario("n1 issues 4,200 IDs in one millisecond", checks=["unique", "fast"], seeds=1)
async def large_burst():
    ids = IdClient(str)
    cluster(nodes=1, without=["disk"])
    # This exceeds the limits that programs are likely to choose: 1,000, 1,024 and 4,096.
    await ids.request("n1", "fast", RESPONSE_MS, count=4200)
    ids.check_unique(explain=explain)
    happened(operations=1)
