"""Nodes copy flags from a service whose responses are lost, slow or out of order."""
from lib.evidence import happened
from lib.inputs import large, names
from lib.requests import text
from lib.staged import check_stage
from sim import actor, actor_reply, client, clock, cluster, constant, fault, heal, net, now, random, scenario, sleep, trace, wait_for

SERVICE, CHECKOUT, FRAUD = "flag-service", "new-checkout", "fraud-check"
ON, OFF = {CHECKOUT: 100, FRAUD: 0}, {CHECKOUT: 0, FRAUD: 100}
USERS = [f"u{number}" for number in range(500)]
SPREAD_MS = 170  # A change reaches a node within one interval of 150 ms and a round trip of 10 ms.


class Shop:
    def __init__(self, nodes, flags=None):
        """Without `flags`, the service responds only when the scenario calls `respond`."""
        self.nodes, self.caller = cluster(nodes=nodes, latency=constant(5)), client()
        self.flags, self.version, self.response = flags, 1, []
        actor(SERVICE, lambda msg: self.serve(msg))

    def serve(self, msg):
        if self.flags is not None:
            actor_reply(msg, {"type": "read_ok", "version": self.version, "flags": self.flags})

    def change(self, flags):
        self.flags, self.version = flags, self.version + 1

    async def next_read(self):
        since = now()
        arrived = await wait_for(delivered="read", dest=SERVICE, timeout=SPREAD_MS)
        reads = trace.messages(dest=SERVICE)[-1:]
        reason = f"n1 started no read between {since:,.0f} and {now():,.0f} ms (expected: one every 150 ms, even while others wait)."
        check_stage("follows-flags", arrived, reason, reads)
        return reads[0] if arrived else None

    async def respond(self, read, version, flags):
        if read is not None:
            actor_reply(read, {"type": "read_ok", "version": version, "flags": flags})
        await sleep(10)
        self.response = trace.messages(src=SERVICE)[-1:]

    async def evaluate(self, name, node, flag, users, default):
        op = await self.caller.call(node, {"type": "evaluate", "flag": flag, "users": users, "default": default}, timeout=5)
        ok = op.ok and all(value in (True, False) for value in op.body["on"])
        reason = f"At {op.sent_at:,.0f} ms, a client asked {node} about `{flag}`, and got {text(op.body)[:80]} "
        check_stage(name, ok, reason + "(expected: True or False at once, without an exception).", op)
        return op, op.body["on"] if ok else [None] * len(users)

    async def expect(self, name, flag, default, expected, context, node="n1"):
        op, found = await self.evaluate(name, node, flag, [random.choice(USERS)], default)
        reason = f"{context} At {op.done_at:,.0f} ms, {node} returned {found[0]} for `{flag}` with the default {default} (expected: {expected})."
        check_stage(name, found == [expected], reason, self.response + [op])

    async def expect_expiry(self, read, name, context):
        """The copy holds ON, and must become stale exactly 1,000 ms after this read started."""
        if read is None:
            return
        context += f" The latest successful read started at {read['sent_at']:,.0f} ms"
        # The extra 0.2 ms keep the requests away from the moment at which the node's clock ticks.
        await sleep(max(0, read["sent_at"] + 999.2 - now()))
        await self.expect(name, CHECKOUT, False, True, f"{context}, so the copy isn't stale yet.")
        await sleep(1)
        for flag, default in [(CHECKOUT, False), (FRAUD, True)]:
            await self.expect("fails-safe", flag, default, default, f"{context}, so the copy has just become stale.")


@scenario("One node is cut off, and misses the kill switch", checks=["follows-flags", "fails-safe"])
async def kill_switch():
    shop = Shop(3, {CHECKOUT: 100})
    await sleep(SPREAD_MS + random.randint(0, 100))
    for node in shop.nodes:
        await shop.expect("follows-flags", CHECKOUT, False, True, "The flag has been at 100% from the start.", node)
    net.isolate("n3")
    shop.change({CHECKOUT: 0})
    context = f"n3 was cut off at {now():,.0f} ms, and then the flag went to 0%."
    await sleep(SPREAD_MS)
    for node in ["n1", "n2"]:
        await shop.expect("follows-flags", CHECKOUT, False, False, context, node)
    await sleep(1000 - SPREAD_MS)
    await shop.expect("fails-safe", CHECKOUT, False, False, f"{context} The copy on n3 is now stale.", "n3")
    shop.change({CHECKOUT: 100})
    await heal(SPREAD_MS)
    await shop.expect("follows-flags", CHECKOUT, False, True, "n3 can reach the service again, and the flag is back at 100%.", "n3")
    happened(operations=7, faults=1)


@scenario("Reads are slow or time out, and flags are deleted", checks=["follows-flags", "fails-safe"])
async def slow_reads():
    shop = Shop(1)
    for default in [False, True]:
        await shop.expect("fails-safe", FRAUD, default, default, "n1 has just started, and knows no flags yet.")
    await shop.next_read()  # This read times out while the copy is still usable.
    read, delay = await shop.next_read(), random.randint(400, 700)
    await sleep(delay)
    await shop.respond(read, 1, ON)
    await shop.expect("follows-flags", FRAUD, True, False, "n1 has just received this flag at 0%.")
    await shop.expect("fails-safe", "typo", True, True, "The service has no flag with this name.")
    await shop.expect_expiry(read, "follows-flags", f"One response took {delay + 10} ms, and all other reads got none.")
    read = await shop.next_read()
    await shop.respond(read, 1, ON)
    await shop.expect("follows-flags", CHECKOUT, False, True, "The copy was stale, but a new read has returned the same version.")
    await shop.expect_expiry(read, "follows-flags", "The service stopped responding for the second time.")
    await shop.respond(await shop.next_read(), 2, ON)
    await shop.respond(await shop.next_read(), 3, {FRAUD: 0})
    await shop.expect("fails-safe", CHECKOUT, False, False, "Version 3 no longer has this flag.")
    await shop.respond(await shop.next_read(), 4, {})
    await shop.expect("fails-safe", FRAUD, True, True, "Version 4 has no flags at all.")
    happened(operations=13)


@scenario("Requests and responses overtake each other", checks=["follows-flags", "fails-safe", "never-goes-back"])
async def late_responses():
    shop = Shop(1)
    reads = [await shop.next_read() for _ in range(3)]
    await shop.respond(reads[2], 3, OFF)
    for version in [1, 2]:
        await shop.respond(reads[version - 1], version, ON)
        context = f"Version 3 set the flag to 0%. Then a late response brought version {version}, with 100%."
        await shop.expect("never-goes-back", CHECKOUT, False, False, context)
    await shop.respond(await shop.next_read(), 4, ON)
    first, second = await shop.next_read(), await shop.next_read()
    await shop.respond(first, 5, OFF)
    await shop.respond(second, 4, ON)
    context = "Version 5 set the flag to 0%. Then a read that started later, but reached the service earlier, returned version 4."
    await shop.expect("never-goes-back", CHECKOUT, False, False, context)
    for version, flags, late, kind in [(6, ON, 6, "the same version"), (7, OFF, 8, "a higher version")]:
        first, second = await shop.next_read(), await shop.next_read()
        await shop.respond(second, version, flags)
        await shop.respond(first, late, ON)
        context = f"The earlier of two reads finished last, and returned {kind}, with the flag at 100%."
        await shop.expect("follows-flags", CHECKOUT, False, True, context)
        await shop.expect_expiry(second, "never-goes-back", context)
    first, second = await shop.next_read(), await shop.next_read()
    await shop.respond(second, 10, ON)
    await sleep(300)
    await shop.respond(first, 9, OFF)
    await shop.expect_expiry(second, "never-goes-back", "Version 10 set the flag to 100%, and then a late response brought version 9.")
    first, second = await shop.next_read(), await shop.next_read()
    await shop.respond(first, 12, OFF)
    # The first read then started 1,005 ms ago, and the second one is 45 ms away from its timeout.
    await sleep(840)
    await shop.expect("fails-safe", FRAUD, False, False, "The read of version 12 started 1,005 ms ago, so the copy is stale.")
    await shop.respond(second, 11, ON)
    context = "Version 12 set the flag to 0%, and the copy became stale. Then a late response brought version 11, with 100%."
    await shop.expect("never-goes-back", CHECKOUT, False, False, context)
    happened(operations=16)


@scenario("Four features roll out to the same 500 users", checks=["sticky-percentage", "independent-flags"])
async def percentages():
    names = [CHECKOUT, "dark-mode", "fast-search", "gift-cards"]
    shop, before = Shop(2, {}), set()

    async def chosen(node, flag):
        op, found = await shop.evaluate("sticky-percentage", node, flag, USERS, False)
        return op, {user for user, on in zip(USERS, found) if on}

    # Binomial tails: fair buckets miss these bounds with 1.4e-7 at 10%, 2e-8 at 50%, and 6 x 2e-8 for the pairs below.
    for percent, low, high in [(0, 0, 0), (10, 13, 87), (50, 188, 312), (100, 500, 500)]:
        shop.change({name: percent if name == CHECKOUT else 50 for name in names})
        await sleep(SPREAD_MS)
        op, users = await chosen("n1", CHECKOUT)
        context, bounds = f"At {now():,.0f} ms, `{CHECKOUT}` was at {percent}%.", low if low == high else f"{low} to {high}"
        reason = f"{context} n1 turned it on for {len(users)} of 500 users (expected: {bounds})."
        check_stage("sticky-percentage", low <= len(users) <= high, reason, op)
        reason = f"{context} On n1, {len(before - users)} users lost the feature when the percentage rose (expected: none)."
        check_stage("sticky-percentage", not before - users, reason, op)
        before = users
    shop.change({name: 50 for name in names})
    await sleep(SPREAD_MS)
    groups = [await chosen("n1", name) for name in names]
    op, users = await chosen("n2", CHECKOUT)
    reason = f"At {now():,.0f} ms, n1 and n2 both had `{CHECKOUT}` at 50%, but disagreed about {len(users ^ groups[0][1])} users (expected: none)."
    check_stage("sticky-percentage", users == groups[0][1], reason, [groups[0][0], op])
    for a in range(4):
        for b in range(a):
            both = len(groups[a][1] & groups[b][1])
            reason = f"At {now():,.0f} ms, `{names[b]}` and `{names[a]}` were each at 50%. On n1, {both} of 500 users had both "
            check_stage("independent-flags", 70 <= both <= 180, reason + "(expected: about a quarter, 70 to 180).", [groups[b][0], groups[a][0]])
    happened(operations=9)


@scenario("Messages are lost and delayed, clocks jump, and nodes restart", checks=["follows-flags", "fails-safe"])
async def faults():
    shop = Shop(3, ON)
    for _ in range(2):
        lonely, restarted = random.sample(shop.nodes, 2)
        net.loss(1, 10, everywhere=True)
        net.reorder(1, 3, 600, everywhere=True)
        await sleep(random.randint(500, 800))
        net.isolate(lonely)
        clock.jump(lonely, -5000)
        fault.kill(restarted)
        shop.change(OFF)
        context = f"The flags changed at {now():,.0f} ms, when {lonely} was cut off and its wall clock jumped back. No older copy is usable now."
        await sleep(700)
        fault.restart(restarted)
        await sleep(301)
        # These faults would also hit the client's requests.
        net.loss(0, 10, everywhere=True)
        net.reorder(0, 3, 600, everywhere=True)
        for node in shop.nodes:
            for flag, default in [(CHECKOUT, False), (FRAUD, True)]:
                await shop.expect("fails-safe", flag, default, default, context, node)
        shop.change(ON)
        await heal(SPREAD_MS)
        for node in shop.nodes:
            await shop.expect("follows-flags", CHECKOUT, False, True, "All faults have ended, and the flag is back at 100%.", node)
    happened(operations=18, kills=2)


@scenario("After a long outage, the service has many new flags", checks=["follows-flags", "fails-safe"])
async def long_outage():
    shop, flags = Shop(1, ON), names(large(), "feature-")
    await sleep(SPREAD_MS)
    net.isolate("n1")
    await sleep(18_000)
    await shop.expect("fails-safe", CHECKOUT, False, False, "n1 has been cut off for 18 s.")
    shop.flags, shop.version = {flag: 100 for flag in flags}, random.randint(10**5, 10**6)
    await heal(SPREAD_MS)
    context = f"After an outage of 18 s, the service is back with {len(flags)} flags at 100%."
    for flag in [flags[0], flags[-1], min(flags), max(flags)]:
        await shop.expect("follows-flags", flag, False, True, context)
    shop.flags = None
    reads = [await shop.next_read() for _ in range(3)]
    for read, step, state in zip(reads, [1, 3, 2], [ON, ON, OFF]):
        await shop.respond(read, shop.version + step, state)
    context = "Two reads returned equal flags in different versions. A third brought the version between them, which proves nothing."
    await shop.expect_expiry(reads[1], "follows-flags", context)
    happened(operations=5, faults=1)
