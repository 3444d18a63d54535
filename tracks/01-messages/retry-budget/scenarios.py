"""Users send 20 requests per second through a chain of three services to a server, which can handle 50 per second."""
from lib.evidence import exchanges, happened
from lib.faults import pause
from lib.requests import describe, open_loop, text
from sim import actor, actor_reply, check, client, cluster, constant, fault, gather, heal, net, random, scenario
from sim import service, sleep, trace

EVERY_MS, PAUSE_MS = 50, 2000
# If a service gets m requests, it sends m first attempts and at most m / 10 + 10 retries. After three services, n
# requests have become 1.1 x (1.1 x (1.1 n + 10) + 10) + 10 = 1.331 n + 33.1. One more request may be on its way: 35.
PER_REQUEST, SAVED = 1.331, 35
# When the pause ends, up to 1.331 x 40 + 35 = 88 requests wait at the server. It handles 50 per second, and
# 1.331 x 20 = 27 new ones arrive. So nobody waits any more after 88 / 23 = 3.8 s.
RECOVERY_MS = 4000
# n3 waits 100 ms for the server, and the messages between the services take 8 ms. 12 ms are to spare.
# With empty buckets, at most 33 of 100 requests are retried anywhere, so more than half fail within this time.
FAST_MS = 120
CHECKS = ["amplification", "fails-fast", "recovers", "still-helps"]


async def work(user, number):
    # Three attempts of n1 take up to 3,300 ms.
    return await user.call("n1", {"type": "work", "id": number}, timeout=4000)


def start_chain():
    cluster(nodes=3, latency=constant(2), workers=512)
    service("queue-server", name="server", work_ms=20)


def between(items, begin, end):
    return [item for item in items if begin <= item.sent_at < end]


def judge_amplification(ops, calls):
    most = int(PER_REQUEST * len(ops) + SAVED)
    reason = f"While the server didn't respond, users sent {len(ops)} requests, but n3 sent the server {len(calls)}"
    check("amplification", len(calls) <= most, f"{reason} (expected: at most {most}).", ops[:1] + calls[:27])


def judge_answered(name, ops, percent, when):
    failed = [op for op in ops if not op.ok]
    reason = f"{when}, {len(failed)} of {len(ops)} requests failed (expected: at most {100 - percent}%)."
    if failed:
        reason += f" {describe(failed[0])} got {text(failed[0].body)}."
    check(name, 100 * len(failed) <= (100 - percent) * len(ops), reason, failed[:1])


@scenario("Users send 10 requests while the server is down", ["amplification"], seeds=1)
async def server_down():
    start_chain()
    fault.kill("server")
    user = client()
    ops = await open_loop(10, EVERY_MS, lambda i: work(user, i))
    judge_amplification(ops, exchanges("server"))
    happened(operations=10, faults=1)


@scenario("The server is paused for 2 seconds. Later, one message in 30 is lost", CHECKS)
async def overload():
    start_chain()
    user, begin = client(), random.randint(3000, 3200)
    end = begin + PAUSE_MS
    well = end + RECOVERY_MS

    async def faults():
        await sleep(begin)
        await pause("server", PAUSE_MS)
        await sleep(RECOVERY_MS + 1000)
        net.loss(1, 30)

    ops, _ = await gather(open_loop((well + 4000) // EVERY_MS, EVERY_MS, lambda i: work(user, i)), faults())
    judge_amplification(between(ops, begin, end), between(exchanges("server"), begin, end))
    # After one second, the services have spent the tokens that they had saved.
    failed = between(ops, begin + 1000, end - FAST_MS)
    times = sorted([op.took() for op in failed])
    half = times[len(times) // 2]
    reason = f"While the server was paused, half of the requests took {half:,.0f} ms or more to fail"
    check("fails-fast", half <= FAST_MS, f"{reason} (expected: at most {FAST_MS} ms).")
    for op in [op for op in failed if op.body and not op.ok]:
        reason = f"{describe(op)} got {text(op.body)}, but the server may have done the work (expected: error 0)."
        check("fails-fast", op.code == 0, reason, op)
    judge_answered("recovers", between(ops, well, well + 900), 100, "4 seconds after the server's pause")
    # A request needs four messages between services, so without retries 13% fail: 1 - (29/30)^4.
    # n1 has at least 5 tokens. With fewer retries, more than 3 failures have a chance below 10^-6. With more, its bucket may be empty.
    lossy = between(ops, well + 1000, well + 4000)
    retries = len([sent for sent in trace.messages("n1", "n2") if sent["sent_at"] >= well + 1000]) - len(lossy)
    judge_answered("still-helps", lossy, 95 if retries < 5 else 75, "While one message in 30 was lost")
    await heal(500)
    judge_answered("recovers", [await work(user, 1000)], 100, "After all faults")
    happened(operations=200, pauses=1)


@scenario("A user sends 155 requests straight to n3, and the server refuses all of them", ["bucket"], seeds=1)
async def refusals():
    cluster(nodes=3, latency=constant(2))
    actor("server", lambda msg: actor_reply(msg, {"type": "error", "code": 11, "text": "busy"}))
    user = client()
    ops = [await user.call("n3", {"type": "work", "id": number}, timeout=4000) for number in range(155)]
    calls = exchanges("server")
    first = between(calls, ops[0].sent_at, ops[0].done_at)
    reason = f"The server returned an error to every attempt. n3 made {len(first)} of them for its first request"
    check("bucket", len(first) == 3, f"{reason} (expected: 3, because the bucket is full at the start).", ops[:1] + first)
    # The bucket starts with 10 tokens, and earns 15.4 more. A sum of floating-point numbers may be one retry off.
    retries = len(calls) - len(ops)
    reason = f"n3 made {retries} retries for {len(ops)} failed requests (expected: 25, from 10 saved and 15 earned tokens)."
    check("bucket", abs(retries - 25) <= 1, reason)
    for op in ops:
        reason = f"{describe(op)} got {text(op.body)}, but the server had returned error 11 (temporarily unavailable)."
        check("bucket", op.code == 11, reason, op)
    happened(operations=155)


@scenario("The server fails three times: after many successes, after a quiet minute, and after a few successes", ["bucket"], seeds=1)
async def refills():
    cluster(nodes=3, latency=constant(2))
    user, response, earned = client(), {}, random.randint(3, 5)
    actor("server", lambda msg: actor_reply(msg, response["body"]))
    # Each row has the successes, the failures after them, and the tokens for these. The failures earn up to one more.
    for good, bad, tokens in [(40, 7, 10), (0, 2, 0), (10 * earned, 5, earned)]:
        for count, body in [(good, {"type": "work_ok"}), (bad, {"type": "error", "code": random.choice([13, 14])})]:
            response["body"], before = body, len(trace.messages(dest="server"))
            ops = [await user.call("n3", {"type": "work", "id": before + i}) for i in range(count)]
        retries = len(trace.messages(dest="server")) - before - bad
        reason = f"After {good} successes, {bad} requests failed, and n3 made {retries} retries (expected: {tokens} or {tokens + 1})."
        check("bucket", tokens <= retries <= tokens + 1, f"{reason} Only new requests fill the bucket, up to 10 tokens.", ops)
        await sleep(60_000)
    happened(operations=80)


@scenario("One request is repeated, and its attempts fail in different ways", ["bucket"], seeds=1)
async def mixed_failures():
    cluster(nodes=3, latency=constant(2))
    user, script, success = client(), [], {"type": "work_ok"}

    def serve(msg):
        if script and (body := script.pop(0)):
            actor_reply(msg, body)

    actor("server", serve)
    # 0 stands for a timeout, and None for a success. The bucket starts with enough tokens for these nine retries.
    for codes in [[22, 0, None], [11, 12, 0], [None], [0, 10, 14], [20, 11, 13], [0, None]]:
        script.clear()
        script.extend([{None: success, 0: None}.get(code, {"type": "error", "code": code}) for code in codes])
        story = f"The server was ready to give these results in turn: {', '.join([text(body) for body in script])}."
        op, limit = await user.call("n3", {"type": "work", "id": 0}), 100 * codes.count(0) + 15
        reason = f"{story} {describe(op)} got {text(op.body)} after {len(codes) - len(script)} attempts and {op.took():.0f} ms"
        right = op.code == codes[-1] and not script and op.took() <= limit
        check("bucket", right, f"{reason} (expected: the outcome of attempt {len(codes)} within {limit} ms).", op)
    happened(operations=6)
