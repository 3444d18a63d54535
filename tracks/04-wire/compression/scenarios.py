"""n1 packs messages for n2, which reports them to the actor `app`. n3 sends payloads that n1 would never create."""
from lib.evidence import group, happened
from lib.requests import text
from lib.staged import check_stage
from sim import actor, client, cluster, figure, gather, net, random, scenario, sleep, trace, uniform, wait_for

BOTH = ["same-bytes", "saves-time"]
NAMES = {"log": "a log", "ids": "a list of IDs", "photo": "a photo"}


def setup():
    cluster(nodes=3, latency=uniform(0.1, 0.2), programs={"n3": "lib/compression_peer.py"})
    actor("app", lambda msg: None)
    for source in ["n1", "n3"]:
        net.link(source, "n2", chunk=(60000, 60000), send_buffer=2**20, receive_buffer=2**20)
    return client()


async def transfer(caller, source, request):
    """Returns the operation, and n2's report if there is one."""
    before = len(trace.messages(dest="app"))
    op = await caller.call(source, {"type": "send", **request})
    await wait_for(sent=True, dest="app", timeout=1000)
    await sleep(1)
    reports = trace.messages(dest="app")[before:]
    return op, reports[0] if reports else None


def check_delivery(op, report, what):
    where = f"{op.node} was to send {what} at {op.sent_at:,.0f} ms"
    check_stage("same-bytes", op.ok, f"{where}, but c1 got {text(op.body)}.", op)
    same = op.ok and report is not None and report["body"].get("digest") == op.body["digest"]
    did = "reported nothing" if report is None else "refused it" if report["body"]["type"] == "refuse" else "delivered other bytes"
    check_stage("same-bytes", same, f"{where}, and n2 {did} (expected: the same bytes).", report or op)
    return same


async def send(caller, kind, size, rate, compressed):
    """Lets n1 send a message, for which compression is clearly faster or clearly slower. Returns the time in ms."""
    net.link("n1", "n2", bandwidth=rate)
    op, report = await transfer(caller, "n1", {"kind": kind, "size": size, "rate": rate})
    what = f"{NAMES[kind]} of {size:,} bytes"
    if not check_delivery(op, report, what):
        return 0
    segments = [it for it in trace.segments("n1", "n2") if it["at"] >= op.sent_at]
    flag, took = segments[0]["data"][:1] if segments else b"", report["sent_at"] - op.sent_at
    where = f"At {op.sent_at:,.0f} ms, n1 sent {what} at {rate:,} bytes per ms"
    check_stage("same-bytes", flag in (b"\x00", b"\x01"), f"{where}, but its first byte was {flag!r} (expected: 0 or 1).", op)
    duration = f"It took {took:.1f} ms, until {report['sent_at']:,.0f} ms"
    reason = f"{where}, uncompressed. {duration}, and compression would have been faster."
    if not compressed:
        reason = f"{where}, compressed. {duration}, but the original bytes need only {size / rate:.1f} ms on the link."
    check_stage("saves-time", flag == bytes([compressed]), reason, report)
    # The sample takes 0.04 ms. The limit allows five times as much.
    packing, limit = op.took(), compressed * size / 50000 + 0.2
    reason = f"{where}. `pack_message` took {packing:.2f} ms (expected: at most {limit:.2f} ms)."
    check_stage("saves-time", packing <= limit, reason, op)
    return took


async def craft(caller, flag, size, times=0, cut=0):
    return await transfer(caller, "n3", {"flag": flag, "size": size, "times": times, "cut": cut})


@scenario("A log crosses a fast link, then a slow one", checks=BOTH)
async def two_links():
    caller = setup()
    figure("time on the fast link", round(await send(caller, "log", 200000, 200000, False), 1), "ms")
    figure("time on the slow link", round(await send(caller, "log", 200000, 1000, True), 1), "ms")
    happened(operations=2)


@scenario("Logs, IDs and photos on links of several speeds", checks=BOTH)
async def mixed():
    caller = setup()
    # Compression pays below a rate of (1 - ratio) * 40,000. A sample's ratio is about 0.03 for a log, 0.54 for IDs
    # and 1 for a photo, which gives rates of 38,800, 18,400 and 0.
    cases = [("photo", 1000, False), ("ids", 15000, True), ("ids", 21000, False), ("log", 36000, True), ("log", 42000, False)]
    for kind, rate, compressed in cases:
        await send(caller, kind, 2 * random.randint(20000, 30000), rate, compressed)
    happened(operations=5)


@scenario("Short messages, and data that looks compressed", checks=BOTH)
async def special():
    caller = setup()
    for kind, size, rate, compressed in [("photo", 0, 10, False), ("photo", 300, 10, False), ("log", 1500, 10, True)]:
        await send(caller, kind, size, rate, compressed)
    check_delivery(*await craft(caller, [0], 5000, times=1), "a compressed file with the flag 0")
    check_delivery(*await craft(caller, [1], 5000, times=2), "a compressed file, compressed again and with the flag 1,")
    happened(operations=5)


@scenario("Bad messages, and messages at the size limit", checks=["same-bytes", "refuses-bad-messages"])
async def bad_messages():
    caller = setup()
    cases = [
        ("a bomb that expands to 2,000,000 bytes", [1], 2000000, 1, 0),
        ("compressed data that expands to 1,000,001 bytes", [1], 1000001, 1, 0),
        ("1,000,001 plain bytes", [0], 1000001, 0, 0),
        ("compressed data without its last byte", [1], 5000, 1, 1),
        ("compressed data with the flag 2", [2], 5000, 1, 0),
        ("no bytes at all", [], 0, 0, 0),
    ]
    for what, *payload in cases:
        op, report = await craft(caller, *payload)
        where = f"n3 sent {what} at {op.done_at:,.0f} ms"
        refused = report is not None and report["body"]["type"] == "refuse"
        result = f"delivered it at {report['sent_at']:,.0f} ms" if report else "reported nothing"
        reason = f"{where}, and n2 {result} (expected: a `ValueError`)."
        check_stage("refuses-bad-messages", refused, reason, report or op)
        if refused and "bomb" in what:
            # Decompressing up to the limit takes at most 5 ms, and decompressing the whole bomb takes 10 ms.
            took = report["sent_at"] - op.done_at
            reason = f"{where}, and n2 refused it only at {report['sent_at']:,.0f} ms, after {took:.0f} ms "
            reason += "(expected: at most 7 ms)."
            check_stage("refuses-bad-messages", took <= 7, reason, report)
    check_delivery(*await craft(caller, [1], 1000000, times=1), "exactly 1,000,000 bytes, compressed,")
    check_delivery(*await craft(caller, [0], 1000000), "exactly 1,000,000 plain bytes")
    happened(operations=8)


@scenario("Two messages are packed at once, and others of all sizes follow", checks=BOTH, seeds=1)
async def two_at_once():
    caller, size = setup(), random.randint(200, 400)
    bodies = [{"type": "send", "kind": kind, "size": length, "rate": 1000} for kind, length in [("photo", size), ("log", 50_000)]]
    ops = await gather(*[caller.call("n1", body) for body in bodies])
    await sleep(100)
    flags = sorted([found[0]["data"][0] for found in group(trace.segments("n1", "n2"), lambda it: it["connection"]).values()])
    reason = f"n1 packed a photo and a log at once, for a slow link. Their flags were {flags} (expected: 0 for the photo, 1 for the log)."
    check_stage("saves-time", flags == [0, 1], reason, ops)
    for kind, length in [("photo", size)] * 12 + [("log", size), ("photo", size), ("log", 120), ("log", 1_000_000)]:
        await send(caller, kind, length, 1000, kind == "log")
    await send(caller, "log", 5, 1, False)
    check_delivery(*await craft(caller, [1], 0, times=1), "an empty message, compressed,")
    happened(operations=2)
