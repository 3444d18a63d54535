"""Servers fail and return, single heartbeats are slow, and the master restarts."""
from lib.evidence import happened
from lib.faults import crash
from lib.inputs import large, names
from lib.outages import LONG_MS
from sim import actor, actor_send, check, client, clock, cluster, constant, disks, fault, figure, heal, net, now
from sim import random, scenario, sleep, trace, uniform, wait_for


async def begin():
    cluster(nodes=3, latency=constant(10))
    caller = client()
    for server, chunks in [("n2", "abc"), ("n3", "bcd")]:
        for chunk in chunks:
            await caller.call(server, {"type": "create", "chunk": chunk})
    return caller


async def next_heartbeat():
    await wait_for(sent=True, src="n2", dest="n1", timeout=600)
    await sleep(1)


async def check_status(caller, context):
    op = await caller.call("n1", {"type": "status"})
    body = op.body or {}
    for server in ["n2", "n3"]:
        found, held = body.get("chunks", {}).get(server), sorted(set(disks.files(server)) - {"starts"})
        reason = f"{context} At {now():,.0f} ms, the master listed {found} for {server} (expected: {held})."
        check("locations-right", found == held, reason, witness=op)
    reason = f"{context} At {now():,.0f} ms, the master considered {body.get('dead')} dead (expected: nobody)."
    check("no-false-alarm", not body.get("dead"), reason, witness=op)


@scenario("Two servers fail and return", checks=["dead-server-found", "no-false-alarm", "locations-right"])
async def failure():
    caller = await begin()
    await sleep(600)
    await next_heartbeat()
    fault.kill("n2")
    crashed_at = now()
    # 10 ms on the way, 1,500 of silence, and up to 100 until find_dead runs.
    found = await wait_for(logged="n2 is dead", timeout=1700)
    reason = f"n2 crashed at {crashed_at:,.0f} ms. 1,700 ms later, the master still hadn't declared it dead."
    if check("dead-server-found", found, reason, witness=trace.stats()["events"] - 1):
        figure("time to find a dead server", round(now() - crashed_at), "ms", at_most=1700)
    fault.kill("n3")
    await sleep(1700)
    # Two samples see two different results of find_dead.
    for _ in range(2):
        op = await caller.call("n1", {"type": "status"})
        dead = sorted((op.body or {}).get("dead", []))
        reason = f"n2 and n3 had been down for at least 1,700 ms, but the master considered {dead} dead "
        check("dead-server-found", dead == ["n2", "n3"], reason + "(expected: both, until they report again).", op)
        await sleep(100)
    await heal(700)
    await check_status(caller, "n2 and n3 had restarted, and a heartbeat was due since then.")
    happened(kills=1)


@scenario("An old heartbeat arrives last", checks=["no-false-alarm", "locations-right"])
async def overtaken():
    caller = await begin()
    await sleep(600)
    for chunk, restarts in [("a", False), ("b", True)]:
        net.link("n2", "n1", constant(900))
        await next_heartbeat()
        net.link("n2", "n1", constant(10))
        if restarts:
            await crash("n2", 10)
        await caller.call("n2", {"type": "delete", "chunk": chunk})
        await sleep(930)
        change = f"restarted and lost chunk {chunk}" if restarts else f"lost chunk {chunk}"
        await check_status(caller, f"n2 {change}. Its link had been slow before, so an older heartbeat could arrive last.")
    await caller.call("n2", {"type": "delete", "chunk": "c"})
    await sleep(600)
    await check_status(caller, "n2 lost its last chunk, and a heartbeat was due since then.")
    happened(kills=1)


@scenario("A heartbeat overtakes two older ones", checks=["no-false-alarm", "locations-right"])
async def overtaken_twice():
    caller = await begin()
    await sleep(600)
    # Four heartbeats leave 500 ms apart, and arrive at 300, 1,600, 1,700 and 1,510 ms.
    for latency_ms in [300, 1100, 700]:
        net.link("n2", "n1", constant(latency_ms))
        await next_heartbeat()
    net.link("n2", "n1", constant(10))
    await caller.call("n2", {"type": "delete", "chunk": "a"})
    await sleep(800)
    await check_status(caller, "n2 lost chunk a. Its link had been slow before, so two older heartbeats could arrive last.")
    happened(operations=8)


@scenario("Slow messages, a clock jump and a restart of the master", checks=["no-false-alarm", "locations-right"])
async def slow():
    caller = await begin()
    await sleep(600)
    clock.jump("n1", 60000)
    for latency in [constant(900), uniform(10, 900)]:
        net.latency(latency)
        alarm = await wait_for(logged="is dead", timeout=1500)
        reason = f"The master declared a server dead at {now():,.0f} ms, but all servers were running, and no message took over 900 ms."
        check("no-false-alarm", not alarm, reason, witness=trace.stats()["events"] - 1)
    await crash("n1", random.randint(50, 500))
    await caller.call("n3", {"type": "delete", "chunk": random.choice("bcd")})
    await heal(1450)
    await check_status(caller, "The master had restarted, and both servers could reach it.")
    happened(kills=1)


@scenario("A server is down for a minute", checks=["dead-server-found", "no-false-alarm", "locations-right"], seeds=1)
async def long_outage():
    caller = await begin()
    await sleep(600)
    fault.kill("n3")
    await sleep(LONG_MS)
    op = await caller.call("n1", {"type": "status"})
    dead = (op.body or {}).get("dead")
    reason = f"n3 had been down for over a minute, and the master considered {dead} dead (expected: only n3)."
    check("dead-server-found", dead == ["n3"], reason, op)
    await crash("n2", 10)
    for chunk in names(large(101)):
        caller.send("n2", {"type": "create", "chunk": chunk})
    await heal(700)
    await check_status(caller, "n3 was back. n2 had restarted after a long run, and got many chunks.")
    net.isolate("n3")
    await sleep(1700)
    op = await caller.call("n1", {"type": "status"})
    dead = (op.body or {}).get("dead")
    reason = f"n3 fell silent a second time. 1,700 ms later, the master considered {dead} dead (expected: only n3)."
    check("dead-server-found", dead == ["n3"], reason, op)
    await heal(700)
    await check_status(caller, "n3 was reachable again, with the same incarnation and chunks.")
    for kind, chunk in [("delete", "b"), ("create", "e")]:
        await caller.call("n3", {"type": kind, "chunk": chunk})
    await sleep(600)
    await check_status(caller, "n3 had lost one chunk and got another.")
    happened(kills=2)


@scenario("The scenario gives n2's heartbeats the numbers of a very long run", checks=["locations-right"], seeds=1)
async def large_numbers():
    caller, fields, arrived = await begin(), {}, []

    def relay(msg):
        if fields:
            arrived.append((fields["incarnation"], fields["sequence"], fields["chunks"][0]))
        actor_send("n2", "n1", {**msg["body"], **fields})

    actor("relay", relay)
    net.through("n2", "n1", "relay", one_way=True)
    await sleep(100)
    for report in [(9, 9, "a"), (9, 11, "a"), (9, 10, "b"), (9, 2**32, "b"), (9, 12, "a"), (10, 1, "c"),
                   (9, 2**32 + 1, "b"), (256, 2, "a"), (256, 1, "c")]:
        fields.update({"incarnation": report[0], "sequence": report[1], "chunks": [report[2]]})
        await sleep(500)
        op = await caller.call("n1", {"type": "status"})
        found, newest = (op.body or {}).get("chunks", {}).get("n2"), [max(arrived, default=report)[2]]
        reason = f"n2's heartbeats arrived with these incarnations, sequences and chunks: {arrived}. "
        check("locations-right", found == newest, reason + f"The master listed {found} (expected: {newest}).", op)
    happened(operations=9)


@scenario("Old and new heartbeats arrive after short and long silences", checks=["locations-right", "no-false-alarm"], seeds=1)
async def after_silence():
    cluster(nodes=1)
    caller, server, newest = client(), client("s1"), (5, 50)
    changes = [(0, -1), (-1, 9), (0, 1), (1, -9)]
    cases = [(silence_ms, change) for silence_ms in [0, 1700, 8000] for change in changes]
    for silence_ms, change in [(0, (0, 1)), *random.sample(cases, len(cases))]:
        await sleep(silence_ms)
        report = (newest[0] + change[0], newest[1] + change[1])
        chunks = [f"chunk-{report[0]}-{report[1]}"]
        server.send("n1", {"type": "heartbeat", "incarnation": report[0], "sequence": report[1], "chunks": chunks})
        await sleep(110)
        op, newest = await caller.call("n1", {"type": "status"}), max(newest, report)
        body, expected = op.body or {}, [f"chunk-{newest[0]}-{newest[1]}"]
        found = body.get("chunks", {}).get("s1")
        context = f"After {silence_ms + 110:,} ms of silence, s1's heartbeat {report} arrived. Its newest one is {newest}."
        is_left_out = found is None and bool(body.get("dead"))  # A master needn't list the chunks of a dead server.
        check("locations-right", found == expected or is_left_out, f"{context} The master listed {found} (expected: {expected}).", op)
        check("no-false-alarm", report != newest or not body.get("dead"), f"{context} The master still considered s1 dead.", op)
    happened(operations=13)
