"""Nodes reserve blocks of ticket numbers while they compete, lose messages and restart."""
from lib.evidence import exchanges, happened
from lib.faults import crash, cut_for
from lib.identifiers import IdClient
from lib.inputs import large
from lib.moments import latest_event
from lib.requests import describe, text
from lib.staged import check_stage
from sim import cluster, constant, figure, heal, join, net, now, random, scenario, service, sleep, trace, uniform
from sim import check, wait_for

CHECKS = ["unique", "available"]
# A timeout and a pause take 200 ms. Each of three nodes may then need a round of 40 ms and another pause.
RESERVE_MS = 700
WHY = f"It had reached the store for {RESERVE_MS} ms, so it should have a block."


def set_up(nodes, latency=None):
    ids = IdClient()
    service("lin-kv")
    return ids, cluster(nodes=nodes, latency=latency or constant(10))


async def ask_each(ids, nodes):
    await sleep(RESERVE_MS)
    for node in nodes:
        await ids.request(node, "available", count=3, why=WHY)
    ids.check_unique(decoded=False)


@scenario("Three nodes start at the same time", checks=CHECKS, seeds=1)
async def three_nodes():
    ids, nodes = set_up(3)
    await ask_each(ids, nodes)
    happened(operations=3)


def span(numbers):
    if len(numbers) > 1 and numbers == list(range(numbers[0], numbers[-1] + 1)):
        return f"{numbers[0]} to {numbers[-1]}"
    if len(numbers) > 4:
        return f"{len(numbers)} numbers: {numbers[0]}, {numbers[1]}, ..., {numbers[-2]}, {numbers[-1]}"
    return ", ".join(map(str, numbers)) or "no number"


async def take(ids, count, expected, story):
    found = await ids.request("n1", count=count)
    reason = f"{story} At {now():,.0f} ms, a client asked n1 for {count} and got {span(found)} (expected: {span(expected)})."
    check_stage("in-order", found == expected, reason, latest_event())


async def expect_blocks(count, story):
    await sleep(RESERVE_MS)
    won = [exchange for exchange in exchanges("lin-kv", "cas") if exchange.client == "n1" and exchange.ok]
    reason = f"{story} By {now():,.0f} ms, the number of blocks that n1 had reserved was {len(won)} (expected: {count})."
    check_stage("prefetch", len(won) == count, reason, won or latest_event())


def expect_retries(since):
    """A timeout and a pause take at most 200 ms, and each may be rounded up by 1 ms."""
    sent = [message for message in trace.messages(src="n1", dest="lin-kv") if message["sent_at"] >= since]
    for message, until in zip(sent, [later["sent_at"] for later in sent[1:]] + [now()]):
        reason = f"n1's request to the store at {message['sent_at']:,.0f} ms timed out after 100 ms. n1 then sent nothing for "
        reason += f"{until - message['sent_at'] - 100:,.0f} ms (expected: it keeps trying, with pauses of at most 100 ms)."
        check_stage("available", until - message["sent_at"] <= 202, reason, message)


@scenario("n1 uses up its blocks, and the store is unreachable for a while", checks=["in-order", "prefetch", "available"], seeds=1)
async def outage():
    ids, _ = set_up(1)
    await expect_blocks(1, "n1 had just started.")
    join("n2")
    await take(ids, 49, list(range(49)), "n1 had reserved block 0.")
    await expect_blocks(1, "n1 had 51 numbers left.")
    await take(ids, 1, [49], "n1 had issued 0 to 48.")
    await expect_blocks(2, "n1 had 50 numbers left.")
    await take(ids, 1, [50], "n1 had issued 0 to 49, and reserved another block.")
    await expect_blocks(2, "n1 had 149 numbers left, in two blocks.")
    cut, cut_at = net.isolate("n1"), now()
    story = "n1 owned the blocks 0 and 2, and was cut off from the store."
    await take(ids, 49, list(range(51, 100)), story)
    for first in range(200, 300, 20):
        await take(ids, 20, list(range(first, first + 20)), story)
    op = await ids.caller.call("n1", {"type": "generate_many", "count": 1}, timeout=10)
    reason = f"n1 had used up its blocks. {describe(op)} got {text(op.body)} (expected: error 11, temporarily unavailable)."
    check_stage("in-order", op.code == 11, reason, op)
    await sleep(1200)
    expect_retries(cut_at)
    net.heal(cut)
    await expect_blocks(3, "n1 got several requests during an outage of the store, and needed one new block.")
    await take(ids, 100, list(range(300, 400)), "n1 had reserved block 3.")
    await expect_blocks(4, "One request took all of n1's numbers.")
    happened(operations=10, cuts=1)


@scenario("n1's cas is lost, and n2 reserves the same block", checks=CHECKS, seeds=1)
async def lost_cas():
    ids, _ = set_up(1)
    await wait_for(sent="cas", src="n1", timeout=200)
    cut = net.isolate("n1")
    join("n2")
    await sleep(60)
    net.heal(cut)
    await ask_each(ids, ["n1", "n2"])
    happened(cuts=1)


@scenario("One message in five is lost, and nodes restart", checks=CHECKS)
async def lossy():
    ids, nodes = set_up(3, uniform(2, 10))
    net.loss(1, 5, everywhere=True)
    for number in range(24):
        await sleep(50)
        await ids.request(random.choice(nodes), count=random.randint(1, 50))
        if number % 8 == 4:
            await crash(random.choice(nodes), 10)
    await heal(0)
    await ask_each(ids, nodes)
    issued = sum([len(batch) for _, batch in ids.issued])
    figure("store requests per 100 IDs", 100 * len(trace.messages(dest="lin-kv")) / max(issued, 1), optimum=2)
    happened(operations=27, restarts=3)


@scenario("Others take n1's block 60 times in a row, and then the store is unreachable for long", checks=CHECKS, seeds=1)
async def long_outage():
    ids, _ = set_up(1)
    free = random.randint(10**8, 10**9)
    for _ in range(60):
        await wait_for(sent="cas", src="n1", timeout=200)
        free += 1
        await ids.caller.call("lin-kv", {"type": "write", "key": "next_hi", "value": free})
    await cut_for(100 * large(), net.isolate("n1"))
    await heal(RESERVE_MS)
    found = await ids.request("n1", "available", count=3, why=WHY)
    reason = f"n1 issued {span(found)}, but others had reserved all numbers below {100 * free}."
    check("unique", all([number >= 100 * free for number in found]), reason, latest_event())
    happened(cuts=1)
