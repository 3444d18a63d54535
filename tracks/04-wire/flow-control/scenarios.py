"""Fast and slow readers on n1 download streams of items from n2."""
import re

from lib.connections import FrameClient, bytes_between, connections_of, linked_cluster
from lib.evidence import happened
from lib.faults import crash, pause
from lib.requests import text
from sim import check, client, figure, gather, heal, now, random, scenario, sleep, start

WINDOW = 8192
# 40 kB and their headers take 427.2 ms, the request 4.3 ms, and two round trips 80 ms. That makes 78.2 bytes per ms.
BEST_SPEED, LEAST_SPEED = 78.2, 70
ALWAYS = ["bounded-buffer", "every-item"]


def request(sizes, read_ms):
    return {"type": "download", "to": "n2", "sizes": sizes, "read_ms": read_ms}


async def download(caller, sizes, read_ms):
    """Checks a stream's items and buffer, and returns the operation and its duration."""
    op = await caller.call("n1", request(sizes, read_ms), timeout=5000)
    stream = f"The stream of {len(sizes)} items with up to {max(sizes):,} bytes"
    reason = f"{stream} ended with {text(op.body)}." if op.body else f"{stream} was unfinished after 5 s."
    if check("every-item", op.ok and op.body.get("read") == sizes, reason, witness=op):
        peak = op.body.get("peak", 0)
        reason = f"n1 held {peak:,} unread bytes of one stream (expected: at most {WINDOW:,})."
        check("bounded-buffer", peak <= WINDOW, reason, witness=op)
    return op, now() - op.sent_at


@scenario("A slow reader takes one item every 100 ms", checks=ALWAYS)
async def slow_reader():
    linked_cluster(2)
    await download(client(), [2731] * 8, 100)  # Three items are one byte more than the window.
    happened(operations=1)


@scenario("A fast reader takes 80 small items", checks=ALWAYS + ["full-speed", "few-credit-frames"])
async def fast_reader():
    linked_cluster(2)
    op, took = await download(client(), random.sample([300, 450, 550, 700] * 20, 80), 0)
    speed = round(40000 / max(took, 1), 1) if op.ok else 0
    frames = bytes_between("n1", "n2").count(b'"credit"')
    figure("credit frames", frames, at_most=40)
    figure("speed", speed, "bytes per ms", at_least=LEAST_SPEED, optimum=BEST_SPEED)
    reason = f"The reader got 40 kB at {speed} bytes per ms (expected: at least {LEAST_SPEED})."
    check("full-speed", speed >= LEAST_SPEED, reason if op.ok else "The stream stopped before its end.", witness=op)
    check("few-credit-frames", frames <= 40, f"n1 sent {frames} credit frames for 40 kB (at most 40).", witness=op)
    happened(operations=1)


@scenario("One reader stalls, and another shares its connection", checks=ALWAYS + ["independent-streams"])
async def stalled_reader():
    linked_cluster(2)
    caller = client()
    _, alone = await download(caller, [1400] * 8, 0)
    start(caller.call("n1", request([1024] * 12, 2000)))
    await sleep(200)
    op, beside = await download(caller, [1400] * 8, 0)
    reason = f"A stream took {alone:,.0f} ms alone, but {beside:,.0f} ms beside a stream whose reader had stalled."
    check("independent-streams", beside <= 1.5 * alone, reason, witness=op)
    happened(operations=3)


@scenario("Large and small items, after a crash and during a pause", checks=ALWAYS)
async def large_items():
    linked_cluster(2)
    caller = client()
    start(caller.call("n1", request([4096] * 4, 100)))
    await sleep(random.randint(100, 200))
    await crash("n2", 50)
    await heal(50)
    # After the first two items, the sender can afford the third only if some credit comes back.
    stream = start(download(caller, [4000, 97, 4096] + random.sample([200, 1100, 2100, 4096] * 3, 12), 100))
    await sleep(random.randint(100, 800))
    await pause(random.choice(["n1", "n2"]), 300)
    await stream
    happened(kills=1, pauses=1)


@scenario("Three readers work at once, and another returns tiny credits for a minute", checks=ALWAYS + ["few-credit-frames"], seeds=1)
async def tiny_credits():
    linked_cluster(2)
    caller = client()
    tiny = [0, 1, 0, 997] + [1] * 33 + [4096, 1] * 3
    ops = await gather(*[download(caller, sizes, ms) for sizes, ms in [([700] * 20, 30), ([1500] * 20, 45), (tiny, 60)]])
    least = min([int(amount) for amount in re.findall(r'"credit": ?(\d+)', repr(bytes_between("n1", "n2")))], default=WINDOW)
    check("few-credit-frames", least >= 1000, f"A credit frame from n1 returned {least} bytes (expected: at least 1,000).", ops[-1][0])
    peer = await FrameClient("n2").connect()
    peer.send({"stream": "c-1", "sizes": [4000] * 3})
    # Two items leave 192 bytes of credit, and these frames add at most 3,300.
    for wait_ms in [65_000] + [5] * 110:
        await sleep(wait_ms)
        peer.send({"stream": "c-1", "credit": random.randint(1, 29)})
    reason = f"n2 sent {peer.name} a third item of 4,000 bytes, although 110 small credit frames hadn't paid for it."
    check("bounded-buffer", len(peer.received("item")) <= 2, reason, connections_of(peer.name))
    peer.send({"stream": "c-1", "credit": 4000})
    await sleep(200)
    reason = f"After a minute, {peer.name} had returned enough credit for all 3 items, but it got {len(peer.received('item'))}."
    check("every-item", len(peer.received("item")) == 3, reason, connections_of(peer.name))
    happened(operations=3)
