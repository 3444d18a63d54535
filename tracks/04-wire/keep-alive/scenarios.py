"""A long call keeps a connection idle. The call fails when n1 resets the connection."""
from lib.connections import FrameClient, check_echo, connections_of, describe_call, echo, linked_cluster
from lib.evidence import happened
from lib.faults import pause
from sim import activity, check, client, clock, fault, figure, heal, net, now, random, scenario, sleep, start, trace
from sim import uniform

# Three pings and the reset are 1,000 ms apart, and each can be one tick of 100 ms late.
DETECTION_MS = 4500
PAUSE_MS = 2000
CHECKS = ["finds-dead", "keeps-live", "no-needless-pings", "answers-pings"]


def ping_times(source, dest):
    return [segment["at"] for segment in trace.segments(source, dest) if b'"ping"' in segment["data"]]


async def time_to_detect(caller, what):
    op = await echo(caller, "n1", "n2", "never", 60000, timeout=9000)
    since = trace.faults()[-1]["at"] if trace.faults() else 0
    waited = now() - since
    reason = f"{what} at {since:,.0f} ms. {describe_call(op)} stayed open for {waited:,.0f} ms after that "
    reason += "(expected: at most 4,500). Open calls fail when n1 calls `channel.conn.reset()`."
    check("finds-dead", waited <= DETECTION_MS, reason, witness=op)
    return waited


@scenario("The server loses power during a call", checks=["finds-dead", "keeps-live"])
async def power_cut():
    linked_cluster(2)
    caller = client()
    detection = start(time_to_detect(caller, "n2 lost power"))
    check_echo("keeps-live", await echo(caller, "n1", "n2", "alive"))
    fault.kill("n2", silent=True)
    figure("detection time", round(await detection), "ms", at_most=DETECTION_MS, optimum=500 + PAUSE_MS + 200)
    await heal(100)
    idle = await FrameClient("n1").connect()
    await sleep(12000)
    figure("pings per idle minute", len(idle.received("ping")) * 5, at_most=120)
    reason = f"{idle.name} responded to every ping, but n1 closed its connection."
    check("keeps-live", idle.state == "open", reason, witness=connections_of(idle.name))
    happened(kills=1)


@scenario("The server pauses, a clock jumps, a link is cut", checks=["keeps-live", "no-needless-pings", "finds-dead"])
async def false_alarms():
    linked_cluster(2, uniform(50, 100))
    caller = client()
    slow = start(echo(caller, "n1", "n2", "slow", 6000, timeout=7000))
    await sleep(random.randint(500, 1100))
    await pause("n2", PAUSE_MS)
    await sleep(500)
    clock.jump("n1", 60000)
    check_echo("keeps-live", await slow, "A connection must survive a pause of 2 s and a jump of the wall clock. Both nodes were alive, but ")
    times = ping_times("n1", "n2")
    gap = min([later - earlier for earlier, later in zip(times, times[1:])], default=500)
    reason = f"Two pings from n1 reached n2 only {gap:,.0f} ms apart (expected: at least 500)."
    check("no-needless-pings", gap >= 449, reason, witness=connections_of("n1"))  # Latencies differ by up to 50 ms.
    net.cut("n1", "n2")
    await time_to_detect(caller, "The link was cut")
    await heal(100)
    check_echo("keeps-live", await echo(caller, "n1", "n2", "reconnected"))
    happened(pauses=1, cuts=1)


@scenario("A client pauses just before a ping reaches it", checks=["keeps-live"])
async def worst_pause():
    linked_cluster(1)
    peer = await FrameClient("n1").connect(reads=False)
    peer.send({"pong": 1})  # The silence then follows a frame, as it does on a connection in use.
    while now() < DETECTION_MS and not ping_times("n1", peer.name):
        await sleep(50)
    await sleep(PAUSE_MS + 140)
    start(peer.read_all())
    await sleep(100)
    reason = "c1 needed almost 2,200 ms for its pong: a pause and a round trip. n1 had reset the connection by then."
    if not ping_times("n1", peer.name):
        reason = "n1 closed the connection of the idle client c1, which had received no ping (expected: a ping first)."
    check("keeps-live", peer.state == "open", reason, witness=connections_of(peer.name))
    activity(peer.conn is not None, "n1 refused the connection.")


@scenario("A busy client sends a frame every 400 ms", checks=["no-needless-pings", "answers-pings"])
async def busy():
    linked_cluster(1)
    peer = await FrameClient("n1").connect()
    requests = [{"id": i, "method": "echo", "args": {"value": i, "ms": 0}} for i in range(6)]
    for frame in requests + [{"ping": 1}, {"pong": 1}, {"ping": 1}]:
        peer.send(frame)
        await sleep(400)
    pings, pongs, witness = peer.received("ping"), len(peer.received("pong")), connections_of(peer.name)
    reason = "n1 pinged c1, although it received a frame from c1 every 400 ms."
    check("no-needless-pings", not pings, reason, witness=witness)
    check("answers-pings", pongs == 2, f"c1 sent 2 pings and got {pongs} pongs.", witness=witness)
    activity(peer.conn is not None, "n1 refused the connection.")


@scenario("n1 has busy, idle and dead connections, and one dies after an idle minute", checks=CHECKS, seeds=1)
async def mixed_channels():
    linked_cluster(1)
    dead = [await FrameClient("n1").connect(reads=False) for _ in range(2)]
    active, idle = await FrameClient("n1").connect(), await FrameClient("n1").connect()
    while now() < 2 * DETECTION_MS:
        active.send({"ping": 1})
        await sleep(random.randint(300, 400))
    for connection in [connections_of(peer.name)[0] for peer in dead]:
        reason = f"{connection['src']} never sent a frame, while others did. n1 hadn't reset its connection after {DETECTION_MS:,} ms."
        check("finds-dead", connection["reset_at"] is not None and connection["reset_at"] <= DETECTION_MS, reason, connection)
    for peer in [active, idle]:
        reason = f"{peer.name} responded to every ping, but n1 closed its connection. Only two other connections were dead."
        check("keeps-live", peer.state == "open", reason, connections_of(peer.name))
    reason = f"n1 pinged {active.name}, although it received a frame from it at least every 400 ms."
    check("no-needless-pings", not active.received("ping"), reason, connections_of(active.name))
    before = len(active.received("pong"))
    for _ in range(12):
        active.send({"ping": 1})
    await sleep(100)
    pongs = len(active.received("pong")) - before
    check("answers-pings", pongs == 12, f"{active.name} sent 12 pings at once and got {pongs} pongs.", connections_of(active.name))
    active.state = idle.state = "ended"  # In this state, a client sends nothing.
    returned = await dead[0].connect()
    await sleep(65_000)
    reason = f"{returned.name} connected again and responded to every ping for a minute, but n1 closed its connection."
    check("keeps-live", returned.state == "open", reason, connections_of(returned.name))
    returned.send({"pong": 1})
    returned.state = "ended"
    await sleep(DETECTION_MS + 1)
    connection = connections_of(returned.name)[-1]
    reason = f"{returned.name} died for the second time, after an idle minute. n1 hadn't reset its connection after {DETECTION_MS:,} ms."
    check("finds-dead", connection["reset_at"] is not None, reason, connection)
    activity(active.conn is not None, "n1 refused the connection.")
