"""Imports request more IDs than one millisecond has."""
from lib.evidence import happened
from lib.faults import pause
from lib.identifiers import IdClient
from lib.requests import describe
from sim import check, cluster, fault, gather, heal, random, scenario, sleep, start

CHECKS = ["unique", "complete", "timestamps"]


async def request(ids, *counts):
    await gather(*[ids.request("n1", "complete", within=50, count=count) for count in counts])


def judge(ids):
    ids.check_unique()
    ids.check_timestamps()
    for op, batch in ids.issued:
        count = op.request["count"]
        check("complete", len(batch) == count, f"{describe(op)} got {len(batch):,} IDs (expected: {count:,}).", op)


async def burst(*counts):
    ids = IdClient()
    cluster(nodes=1)
    await request(ids, *counts)
    judge(ids)
    # The first 4,096 IDs need no wait, so rounding up leaves one millisecond to spare.
    limit = (sum(counts) + 4095) // 4096
    in_time = [op for op, _ in ids.issued if op.took() <= limit]
    reason = f"n1 hadn't responded to all requests for {sum(counts):,} IDs after {limit} ms, which is enough for them."
    check("fast", len(in_time) == len(counts), ids.type_problem or reason, [op for op, _ in ids.issued])
    await sleep(2)
    op = await ids.caller.call("n1", {"type": "generate_many", "count": 10}, timeout=50)
    reason = f"{describe(op)} took {op.took():.0f} ms (expected: no wait, because this millisecond was unused)."
    check("fast", op.took() < 1, reason, op)
    happened(operations=len(counts))


@scenario("A client requests 4,100 IDs", checks=["unique", "complete", "timestamps", "fast"], seeds=1)
async def one_request():
    await burst(4100)


@scenario("Three requests wait for the same millisecond", checks=["unique", "complete", "timestamps", "fast"], seeds=1)
async def three_requests():
    await burst(8200, 100, 1)


@scenario("n1 is paused while a request waits, and later restarts", checks=CHECKS)
async def pause_and_restart():
    ids = IdClient()
    cluster(nodes=1)
    load = start(request(ids, random.randint(1, 50), 4096))
    await sleep(0.5)
    await pause("n1", random.randint(3, 8))
    await load
    await request(ids, 2, 3)
    await sleep(2)
    await request(ids, 1)
    fault.kill("n1")
    await sleep(1)
    await heal(0)
    await request(ids, 10)
    judge(ids)
    happened(pauses=1, restarts=1)
