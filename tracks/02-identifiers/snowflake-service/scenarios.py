"""Nodes with wrong clocks take over each other's worker IDs."""
from lib.evidence import happened
from lib.faults import crash, cut_for
from lib.identifiers import parts, set_clock
from lib.worker_leases import REQUEST_EVERY_MS, expect_takeover, lease_writes, random_outages, start_holders
from sim import check, clock, fault, net, random, scenario, sleep, start, wait_for

CHECKS = ["unique", "increasing", "available"]


def mark(record):
    value = record.get("reserved_until") if isinstance(record, dict) else None
    return value if isinstance(value, int) else 0


def judge(ids, **least):
    def explain(earlier, id, later):
        ms, worker, _ = parts(id)
        writes = [write for write in lease_writes() if write["body"]["key"] == f"worker/{worker}"]
        stored = max([mark(write["body"]["to"]) for write in writes if write["delivered"][0]["at"] <= earlier.done_at], default=0)
        found = f"the stored mark was {stored - ids.began:,} ms" if stored else "the store had no mark"
        if ms >= stored:
            return f"At the first ID, {found}. Timestamps must stay below a mark that the store has confirmed."
        return f"At the first ID, {found}. The ID's timestamp is below it."

    ids.check_unique(explain=explain)
    ids.check_increasing(explain)
    for write in lease_writes():
        lowered = mark(write["body"]["from"]) - mark(write["body"]["to"])
        if lowered > 0:
            reason = f"At {write['sent_at']:,.0f} ms, {write['src']} lowered the mark of {write['body']['key']} by "
            check("increasing", False, f"{reason}{lowered:,} ms (expected: at least the old mark).", write)
    happened(**least)


@scenario("n3 replaces n1, and its clock is 5 seconds behind", checks=CHECKS, seeds=1)
async def slow_successor():
    ids = await start_holders()
    clock.jump("n3", -5000)
    await ids.repeat(["n1"], 1900, REQUEST_EVERY_MS, "available")
    fault.kill("n1")
    await expect_takeover(ids, "n3", "available", [])
    judge(ids, kills=1)


@scenario("Clocks are correct: n2 is cut off for a second, and n1 crashes", checks=["available", "timestamps"], seeds=1)
async def correct_clocks():
    ids = await start_holders()
    fault.kill("n1")
    start(cut_for(1000, net.isolate("n2")))
    load = start(ids.repeat(["n2"], 3000, REQUEST_EVERY_MS, "available"))
    await expect_takeover(ids, "n3", "available", [])
    await load
    ids.check_timestamps()
    happened(kills=1, cuts=1)


@scenario("n1's clock jumps forward, and its next renewal is lost", checks=CHECKS, seeds=1)
async def jump_forward():
    ids = await start_holders()
    marks = [mark(write["body"]["to"]) for write in lease_writes() if write["src"] == "n1"]
    # The first request comes exactly at the mark, where the successor will start.
    set_clock("n1", max([*marks, ids.began + 3000]))
    clock.jump("n3", -5000)
    await ids.request("n1")
    await wait_for(sent="cas", src="n1", timeout=1000)
    net.isolate("n1")
    await ids.request("n1")
    await expect_takeover(ids, "n3", "available", [])
    judge(ids, cuts=1)


@scenario("n1's clock jumps ahead and back, and n1 restarts", checks=CHECKS, seeds=1)
async def restart():
    ids = await start_holders()
    fault.kill("n3")
    clock.jump("n1", 10_000)
    await sleep(600)
    await ids.request("n1", "available")
    await sleep(600)
    clock.jump("n1", -10_000)
    await ids.repeat(["n1"], 600, REQUEST_EVERY_MS, "available")
    await crash("n1", 100)
    await expect_takeover(ids, "n1", "available", [])
    judge(ids, restarts=1)


@scenario("All clocks are wrong, and both holders fail", checks=CHECKS)
async def outages():
    ids = await start_holders()
    for node in ["n1", "n2", "n3"]:
        clock.jump(node, random.choice([-1000, 1000]) * random.randint(1, 6))
    await random_outages(ids, "available")
    judge(ids, faults=5)


@scenario("n1 loses its worker ID twice, to a node whose clock is days ahead, and takes it back", checks=CHECKS, seeds=1)
async def takes_back():
    ids = await start_holders()
    for _ in range(2):
        clock.jump("n3", random.randint(2, 60) * 86_400_000)
        for holder, successor in [("n1", "n3"), ("n3", "n1")]:
            # The holder wakes up with an old record that still names it as the owner, so its `cas` fails.
            await wait_for(sent="read", src=holder, timeout=1000)
            fault.pause(holder)
            await expect_takeover(ids, successor, "available", [])
            fault.resume(holder)
            await ids.repeat([holder, successor], 800, REQUEST_EVERY_MS)
    judge(ids, pauses=4)
