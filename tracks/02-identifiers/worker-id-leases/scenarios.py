"""Three nodes share two worker IDs. Holders crash, pause and lose their connection to the store."""
from lib.evidence import happened
from lib.faults import cut_for, pause
from lib.identifiers import parts
from lib.worker_leases import REQUEST_EVERY_MS, TAKEOVER_MS, expect_takeover, lease_writes, random_outages, start_holders
from sim import check, clock, constant, fault, heal, join, net, now, scenario, sleep, start, wait_for

CHECKS = ["takes-over", "one-holder"]
LEASE_MS = 3000


def explain(op, key):
    """Says whether the holder stopped too late, or its successor came too early."""
    own = [write["sent_at"] for write in lease_writes() if write["src"] == op.node and write["body"]["key"] == key]
    own = [at for at in own if at <= op.done_at]
    if not own:
        return f"No `cas` of {op.node} for this key had succeeded."
    reason = f"{op.node} sent its last successful `cas` at {own[-1]:,.0f} ms, so its lease"
    if op.done_at < own[-1] + LEASE_MS:
        return f"{reason} was still valid, and the takeover came too early."
    return f"{reason} ended at {own[-1] + LEASE_MS:,.0f} ms."


def judge(ids, **least):
    """Replays the store's writes, and compares each ID with the owner of its worker ID at that time."""
    writes, claims = lease_writes(), {}
    for op, batch in ids.issued:
        while writes and writes[0]["delivered"][0]["at"] <= op.done_at:
            write = writes.pop(0)
            claims[write["body"]["key"]] = write
        worker = parts(batch[0])[1]
        claim = claims.get(f"worker/{worker}")
        if claim is None or claim["src"] != op.node:
            reason = f"{op.node} issued an ID as worker {worker} at {op.done_at:,.0f} ms, but the store "
            reason += f"named {claim['src'] if claim else 'no node'} as the owner at that time. "
            reason += explain(op, f"worker/{worker}")
            check("one-holder", False, reason, [claim, op] if claim else op)
    check("one-holder", True)
    happened(**least)


@scenario("n1 crashes, and n3 waits for a worker ID", checks=CHECKS, seeds=1)
async def holder_crashes():
    ids = await start_holders()
    await ids.request_all(["n1", "n2"])
    fault.kill("n1")
    await expect_takeover(ids, "n3", "takes-over", [])
    judge(ids, kills=1)


@scenario("n1 is cut off for a second, and n3's wall clock jumps", checks=["keeps-lease", "one-holder"], seeds=1)
async def short_outage():
    ids = await start_holders()
    why = "A holder must keep its lease through a short outage, even if the wall clock of the waiting node n3 jumps."
    load = start(ids.repeat(["n1", "n2"], 4400, 2 * REQUEST_EVERY_MS, "keeps-lease", why=why))
    start(cut_for(1000, net.isolate("n1")))
    await sleep(300)
    clock.jump("n3", 60_000)
    await load
    judge(ids, cuts=1)


@scenario("n1 gets slow responses, its next renewal is lost, and its wall clock jumps back", checks=CHECKS, seeds=1)
async def slow_response():
    ids = await start_holders()
    await wait_for(sent="cas", src="n1", timeout=1000)
    net.link("lin-kv", "n1", constant(950))
    takeover = start(expect_takeover(ids, "n3", "takes-over", ["n1"]))
    await sleep(1000)
    await wait_for(sent="cas", src="n1", timeout=2000)
    net.isolate("n1")
    clock.jump("n1", -60_000)  # A lease that is measured with the wall clock would now last a minute longer.
    await takeover
    judge(ids, cuts=1)


@scenario("n1 wakes up without its lease, and later replaces n2", checks=CHECKS, seeds=1)
async def long_pause():
    ids = await start_holders()
    # n1 wakes up with an old record that still names it as the owner, so its `cas` fails.
    await wait_for(sent="read", src="n1", timeout=1000)
    fault.pause("n1")
    await expect_takeover(ids, "n3", "takes-over", [])
    await heal(0)
    await ids.request("n1")
    await ids.repeat(["n1", "n3"], 800, REQUEST_EVERY_MS)
    fault.kill("n2")
    note = "n1 lost its first worker ID to n3, and looks for another one only if `worker` is None."
    await expect_takeover(ids, "n1", "takes-over", [], note)
    judge(ids, pauses=1, kills=1)


@scenario("Both holders fail for about as long as a lease", checks=CHECKS)
async def outages():
    ids = await start_holders()
    await random_outages(ids, "takes-over")
    judge(ids, faults=2)


@scenario("n1's lease runs out three times, and then a new node replaces n1", checks=CHECKS + ["keeps-lease"], seeds=1)
async def runs_out():
    ids = await start_holders()
    fault.kill("n3")
    for kind, ms in [("cas", 0), ("read", 15_000), ("cas", 0)]:
        await wait_for(delivered="cas_ok", dest="n1", timeout=2000)
        cut = net.drop(kind, src="n1")
        await sleep(2000)
        await ids.request("n1", "keeps-lease", why="Its lease should still have been valid.")
        await sleep(LEASE_MS - 2000)
        if await ids.request("n1"):
            # A node that remembers its record can renew without a `read`.
            op, [id] = ids.issued[-1]
            is_valid = any(write["src"] == "n1" and op.done_at < write["sent_at"] + LEASE_MS for write in lease_writes())
            reason = f"n1 issued an ID at {op.done_at:,.0f} ms (expected: a refusal). "
            check("one-holder", is_valid, reason + explain(op, f"worker/{parts(id)[1]}"), op)
        await sleep(ms)
        net.heal(cut)
        await sleep(TAKEOVER_MS)
        await ids.request("n1", "takes-over", why="n1 has reached the store for 5 s, and no other node wants its worker ID.")
    fault.kill("n1")
    successor, joined = join(), now()
    await expect_takeover(ids, successor, "takes-over", [])
    for write in [write for write in lease_writes() if write["src"] == successor][:1]:
        waited = write["sent_at"] - joined
        check("one-holder", waited > LEASE_MS, f"{successor} took over {waited:,.0f} ms after its start (expected: more than 3,000).", write)
    judge(ids, kills=2)


@scenario("n1's lease runs out in several ways, and no other node takes its worker ID", checks=["keeps-lease", "one-holder"], seeds=1)
async def still_the_owner():
    ids = await start_holders()
    fault.kill("n3")
    for lost in [None, "cas", "cas_ok", "read_ok"]:
        await wait_for(delivered="cas_ok", dest="n1", timeout=2000)
        if lost:
            await cut_for(LEASE_MS + 100, net.drop(lost))
        else:
            await pause("n1", LEASE_MS + 100)
        # The last call times out within 1,000 ms. Then two rounds of 500 ms are enough, even if the first `cas` fails.
        await sleep(2200)
        why = "n1 has reached the store for 2.2 s. Its lease had run out, but had no new owner."
        await ids.request("n1", "keeps-lease", why=why)
    judge(ids, pauses=1)
