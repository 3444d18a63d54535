"""Clients ping or fall silent, while the server is paused, restarts, and has its clock set."""
from lib.evidence import happened
from lib.faults import crash, pause
from lib.inputs import large
from lib.znodes import Caller, expect, start_server
from sim import clock, gather, heal, random, scenario, sleep, start, trace, uniform

# A session expires at most 1,000 ms (timeout) + 100 ms (next check) after its last request.
EXPIRED_MS = 1110


async def stays(caller, silent_ms, name="live-session-stays", context=""):
    await sleep(silent_ms)
    context = context or f"The session had been silent for only {silent_ms:,} ms."
    expect(name, await caller.call("ping", timeout=3000), context)


async def is_refused(caller, name, context):
    expect(name, await caller.call("ping"), context, "SessionExpired")


@scenario("A client falls silent", checks=["silent-session-ends", "ended-stays-ended"], seeds=1)
async def silent():
    caller = await start_server().open_session()
    await sleep(1500)
    await is_refused(caller, "silent-session-ends", "The session had been silent for 1,500 ms.")
    await is_refused(caller, "ended-stays-ended", "n1 had already refused this session.")
    await crash("n1", 50)
    await heal(10)
    await is_refused(caller, "ended-stays-ended", "The session had expired before n1 restarted.")
    caller.session = 99
    await is_refused(caller, "ended-stays-ended", "n1 had never opened this session.")
    happened(kills=1)


async def ping_then_stop(caller, delay_ms, pings):
    await sleep(delay_ms)
    await caller.open_session()
    for _ in range(pings):
        await stays(caller, 985)
    await sleep(EXPIRED_MS)
    context = f"The session had been silent for {EXPIRED_MS:,} ms. One check may have to end several sessions here."
    await is_refused(caller, "silent-session-ends", context)


@scenario("Pings come just in time, and the wall clock jumps", checks=["silent-session-ends", "live-session-stays"])
async def just_in_time():
    via = start_server().client
    # The sessions start at all phases of the server's timer, and several expire in the same check.
    load = [start(ping_then_stop(Caller(via=via), 20 * i + random.randint(0, 19), 1 + i % 2)) for i in range(10)]
    await sleep(500)
    clock.jump("n1", 3_600_000)
    await sleep(1200)
    clock.jump("n1", -7_200_000)
    await gather(*load)
    happened(clock_faults=2)


@scenario("The server is paused while pings wait", checks=["server-pause-forgiven", "silent-session-ends"], seeds=1)
async def paused():
    early, late, slow, dead = start_server(), Caller(), Caller(), Caller()
    for pause_ms in [2000, 320]:
        await gather(*[caller.open_session() for caller in (early, late, slow, dead)])
        await sleep(750)
        context = f"n1 had been paused for {pause_ms:,} ms."
        # One ping waits in front of the server's timer, and one behind it.
        pings = [start(stays(caller, ms, "server-pause-forgiven", context)) for caller, ms in [(early, 0), (late, 150)]]
        await pause("n1", pause_ms)
        await gather(*pings)
        await stays(slow, 950, "server-pause-forgiven", "A pause of n1 had ended only 950 ms earlier.")
        await sleep(260)
        await is_refused(dead, "silent-session-ends", "The session had been silent since a pause that ended 1,200 ms earlier.")
    await dead.open_session()
    await sleep(500)
    await pause("n1", 180)
    await sleep(EXPIRED_MS - 680)
    await is_refused(dead, "silent-session-ends", "The session had been silent for 1,110 ms, and n1 was paused for only 180 ms.")
    happened(pauses=3)


async def keep_pinging(caller):
    await caller.open_session()
    for _ in range(8):
        await sleep(random.randint(200, 350))
        op = await caller.call("ping", timeout=100)
        if op.body is not None:
            expect("server-pause-forgiven", op, "The client had pinged at least every 450 ms.")
    await stays(caller, 0, "server-pause-forgiven", "n1 had restarted, and the client had kept pinging.")


@scenario("The server is down for longer than the timeout", checks=["server-pause-forgiven", "silent-session-ends"])
async def restart():
    dead = await start_server(uniform(1, 20)).open_session()
    load = [start(keep_pinging(Caller())) for _ in range(3)]
    await sleep(random.randint(100, 300))
    await crash("n1", 1100)
    await heal(EXPIRED_MS)
    await is_refused(dead, "silent-session-ends", f"The session had been silent since n1's restart, {EXPIRED_MS:,} ms earlier.")
    await gather(*load)
    happened(kills=1, ok_operations=10)


@scenario("Many sessions expire together, and one lives through many pauses", checks=["silent-session-ends", "live-session-stays"], seeds=1)
async def many_sessions():
    live = await start_server().open_session()
    others = await gather(*[Caller(via=live.client).open_session() for _ in range(large(103))])
    context = f"n1 had opened {len(trace.messages(type='create_session_ok'))} session(s)."
    await pause("n1", 400)
    for _ in range(2):
        await stays(live, 610, context=f"{context} This one had never been silent for a full timeout since n1's pause.")
    for caller in [others[0], others[-1], *random.sample(others, 5)]:
        await is_refused(caller, "silent-session-ends", f"{context} This one had been silent for over 1,200 ms.")
    for _ in range(12):
        await stays(live, 900)
    for pause_ms in [70_000, *[400] * 11]:
        await pause("n1", pause_ms)
        await sleep(250)
    await stays(live, 0, context="Each pause of n1 had given the session a full timeout, and none of these had passed.")
    await is_refused(others[0], "silent-session-ends", "This session had expired before n1's pauses.")
    await sleep(EXPIRED_MS)
    await is_refused(live, "silent-session-ends", f"After n1's pauses, the session had been silent for {EXPIRED_MS:,} ms.")
    happened(operations=100)
