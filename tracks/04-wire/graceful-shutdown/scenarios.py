"""Servers are shut down while clients have requests under way on lasting connections."""
from lib.connections import FrameClient, connections_of
from lib.evidence import happened
from lib.inputs import large, numbers
from lib.requests import text
from sim import check, client, cluster, constant, disks, gather, heal, now, random, scenario, sleep, start, trace, uniform, wait_for

CHECKS = ["no-failed-requests", "exits-in-time", "keeps-writes"]
SYNC_MS = 5
RESULT, REFUSED, UNKNOWN = "a result", text({"type": "error", "code": 11}), text({"type": "error", "code": 0})


def setup(count=1):
    cluster(nodes=count, clients=uniform(15, 20))
    disks.rules(sync_ms=SYNC_MS, crash="lost")
    return client("admin")


def append(peer, id, ms):
    peer.send({"id": id, "method": "append", "args": {"value": f"{peer.name}-{id}", "ms": ms}})


def outcome(peer, id):
    frames = [frame for frame in peer.frames if frame.get("id") == id]
    texts = [RESULT if "result" in frame else text({"type": "error", "code": frame.get("error")}) for frame in frames]
    return " and ".join(texts) or "no response"


def expect(name, peer, id, expected):
    got = outcome(peer, id)
    reason = f"{peer.name}'s request {id} to {peer.node} got {got}. Expected: {expected}."
    reason += " A reset destroyed everything that the client hadn't read." if peer.state == "reset" else ""
    check(name, got == expected, reason, witness=connections_of(peer.name))


async def shut_down(admin, node, busy_ms):
    """`busy_ms` is how long the server has to wait. The command takes 20 ms, and closing a round trip of 40."""
    began, limit = now(), busy_ms + 60 + 100
    admin.send(node, {"type": "shutdown"})
    exited = await wait_for(crashed=node, timeout=limit)
    # A program may sync each write before its response. Then it also waits for the disk, which does one sync at a time.
    syncs = [op for op in trace.disk_ops(node) if op["op"] == "sync" and op["at"] >= began]
    if not exited and len(syncs) > 1:
        disk_ms = SYNC_MS * len(syncs)
        busy_ms, limit = busy_ms + disk_ms, limit + disk_ms
        exited = await wait_for(crashed=node, timeout=disk_ms)
    reason = f"{node} was told to shut down at {began:,.0f} ms and still ran {limit:,} ms later. "
    check("exits-in-time", exited, reason + f"It had to wait for at most {busy_ms:,} ms.")
    await wait_for(crashed=node, timeout=3000)
    await sleep(50)


def stored(node):
    return str(disks.durable(node).get("values", "")).split()


def check_writes(peers):
    for peer in peers:
        values = stored(peer.node)
        lost = [frame["result"] for frame in peer.received("result") if frame["result"] not in values]
        reason = f"{peer.node} acknowledged the writes {lost}, but its disk doesn't have them after the shutdown."
        check("keeps-writes", not lost, reason, witness=connections_of(peer.name))
    happened(messages=1)


@scenario("Two requests are running, and a third is on its way", checks=CHECKS + ["refuses-new-requests"])
async def drain():
    admin = setup()
    peers = await gather(FrameClient("n1").connect(), FrameClient("n1").connect())
    append(peers[0], 1, 150)
    append(peers[1], 1, 300)
    await sleep(50)
    stopping = start(shut_down(admin, "n1", 250))
    await sleep(20)
    append(peers[0], 2, 10)
    await sleep(50)
    for peer in peers:
        reason = f"{peer.name} got no goaway frame when the shutdown began."
        check("refuses-new-requests", len(peer.received("goaway")) > 0, reason, witness=connections_of(peer.name))
    await stopping
    for peer in peers:
        expect("no-failed-requests", peer, 1, RESULT)
    expect("refuses-new-requests", peers[0], 2, REFUSED)
    check("refuses-new-requests", f"{peers[0].name}-2" not in stored("n1"), "n1 ran a request that arrived during the shutdown.")
    check_writes(peers)


@scenario("A busy client sends again before it reads", checks=CHECKS)
async def late_reader():
    admin = setup()
    peer = await FrameClient("n1").connect(reads=False)
    append(peer, 1, 50)
    await sleep(20)
    stopping = start(shut_down(admin, "n1", 400))
    await sleep(300)
    append(peer, 2, 10)
    await sleep(100)
    start(peer.read_all())
    await gather(stopping, sleep(50))
    expect("no-failed-requests", peer, 1, RESULT)
    check_writes([peer])


@scenario("Two requests take 10 s, and one of their clients never closes", checks=CHECKS)
async def stuck():
    admin = setup()
    peer, other = await gather(FrameClient("n1", closes=False).connect(), FrameClient("n1").connect())
    for id, ms in [(1, 1900), (2, 10000)]:
        append(peer, id, ms)
    append(other, 1, 10000)  # The first client's request with this ID finishes in time.
    await sleep(20)
    await shut_down(admin, "n1", 2500)
    expect("no-failed-requests", peer, 1, RESULT)
    expect("no-failed-requests", peer, 2, UNKNOWN)
    expect("no-failed-requests", other, 1, UNKNOWN)
    check_writes([peer])


@scenario("Two servers restart in turn under load", checks=CHECKS)
async def rolling_restart():
    admin, everyone = setup(2), []
    for node in ["n1", "n2", "n1"]:
        peers = await gather(FrameClient(node).connect(), FrameClient(node).connect())
        requests = [(peer, id) for id in range(1, 4) for peer in peers]
        for peer, id in requests:
            append(peer, id, random.randint(10, 300))
            await sleep(random.randint(10, 40))
        await shut_down(admin, node, 300)
        await heal(20)
        for peer, id in requests:
            expect("no-failed-requests", peer, id, RESULT)
        everyone += peers
    check_writes(everyone)


@scenario("n1 shuts down with over 100 requests, then with no client, and then with an idle one", checks=CHECKS + ["refuses-new-requests"], seeds=1)
async def many_requests():
    cluster(nodes=1, clients=constant(20), workers=512)
    disks.rules(sync_ms=SYNC_MS, crash="lost")
    admin, peer, ids = client("admin"), await FrameClient("n1").connect(), numbers(large(110))
    for id in ids:
        append(peer, id, 500 if id == ids[0] else 200)
    await sleep(50)
    stopping = start(shut_down(admin, "n1", 450))
    await sleep(50)
    late = await FrameClient("n1").connect()
    for id in range(12):
        append(late, id, 10)
    # A program may end an idle channel early. If that end arrives within a round trip, it has crossed these requests.
    await sleep(41)
    crossed = late.state == "ended"
    await stopping
    for id in ids[:3] + ids[-3:]:
        expect("no-failed-requests", peer, id, RESULT)
    for id in range(12):
        if crossed and outcome(late, id) == "no response":
            reason = f"n1 ran {late.name}'s request {id}, which arrived during the shutdown."
            check("refuses-new-requests", f"{late.name}-{id}" not in stored("n1"), reason, witness=connections_of(late.name))
        else:
            expect("refuses-new-requests", late, id, REFUSED)
    check_writes([peer])
    for leaves in [True, False]:
        await heal(20)
        peer = await FrameClient("n1").connect()
        append(peer, 0, 0)
        await sleep(100)
        if leaves and peer.conn:
            append(peer, 1, 60)  # This request ends after its client has gone.
            await sleep(30)
            peer.conn.reset()
        await sleep(200)
        await shut_down(admin, "n1", 0)
        expect("no-failed-requests", peer, 0, RESULT)
        check_writes([peer])
    reason = f"{peer.name} had no request under way, and got no goaway frame (expected: one on every open channel)."
    check("refuses-new-requests", len(peer.received("goaway")) > 0, reason, connections_of(peer.name))
