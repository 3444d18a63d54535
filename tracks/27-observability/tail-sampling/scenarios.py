"""Services send the spans of staged traces to two collectors, and the backend notes what it gets."""
from lib.evidence import happened
from lib.inputs import large, numbers
from lib.staged import check_stage
from sim import actor, client, cluster, gather, now, random, scenario, sleep, trace, uniform

CHECKS = ["right-traces", "whole-traces", "decides-on-time"]
# A span of a plan: when it is sent, its service, its start and end, and its status.
STOCK, FAILED = (0, "stock", 20, 40, "UNSET"), (300, "billing", 20, 90, "ERROR")
ROOT = (320, "gateway", 0, 100, "UNSET")


class Collectors:
    def __init__(self):
        cluster(nodes=2, latency=uniform(1, 5), clients=uniform(1, 5))
        self.sender, self.traces, self.stored = client(), 0, []
        actor("backend", lambda msg: self.stored.extend([(span, now(), msg) for span in msg["body"]["spans"]]))

    async def play(self, what, plan, keep, node="n1", sampled=False, begin=0, decided=1000):
        """Sends one trace, and judges it 200 ms after its last span or its decision."""
        self.traces += 1
        trace_id = f"{self.traces * 1000 + random.randrange(100) * 10 + (0 if sampled else 3):x}"
        await sleep(begin)
        first = now()
        for at, service, start, end, status in plan:
            await sleep(max(0, first + at - now()))
            span = {"trace_id": trace_id, "service": service, "start": start, "end": end, "status": status}
            self.sender.send(node, {"type": "span", "span": span})
        await sleep(max(200, first + 1200 - now()))
        stored = [each for each in self.stored if isinstance(each[0], dict) and each[0].get("trace_id") == trace_id]
        sent = [message for message in trace.messages(type="span") if message["body"]["span"]["trace_id"] == trace_id]
        found = sorted([str(span.get("service")) for span, _, _ in stored])
        expected = sorted([span[1] for span in plan]) if keep else []
        said, witness = f"Trace {trace_id} {what}.", sent + [msg for _, _, msg in stored]
        reason = f"{said} By {now():,.0f} ms, the backend had the spans {found} (expected: {expected})."
        check_stage("right-traces", bool(found) == keep, reason, witness)
        check_stage("whole-traces", found == expected, reason, witness)
        # The span and the export travel for up to 5 ms each, and the next tick comes within 100 ms.
        took = stored[0][1] - first if stored else decided
        reason = f"{said} It was exported {took:,.0f} ms after its first span (expected: {decided:,} to "
        latest = decided + (110 if decided == 1000 else 15)
        check_stage("decides-on-time", decided <= took <= latest, reason + f"{latest:,}).", witness)

    async def expect_sizes(self, pending, decisions, context):
        op = await self.sender.call("n1", {"type": "metrics"}, timeout=50)
        found = op.body if op.ok else {}
        reason = f"{context} At {now():,.0f} ms, n1 had {found.get('pending')} pending traces and "
        reason += f"{found.get('decisions')} decisions (expected: {pending} and {decisions})."
        check_stage("bounded-memory", (found.get("pending"), found.get("decisions")) == (pending, decisions), reason, op)


@scenario("Failed, slow and normal traces", checks=CHECKS)
async def policies():
    collectors = Collectors()
    play = collectors.play
    await play("had an error in billing", [STOCK, FAILED, ROOT], True)
    spread = [(0, "stock", 300, 501, "UNSET"), (50, "orders", 0, 250, "UNSET"), (80, "billing", 100, 200, "UNSET")]
    await gather(
        play("was fast, had no error, and isn't in the sample", [STOCK, ROOT], False),
        play("was fast and had no error, but is in the sample", [STOCK, ROOT], True, sampled=True),
        play("took exactly 500 ms", [STOCK, (200, "gateway", 0, 500, "OK")], False),
        play("took 501 ms, although each span was shorter", spread, True, "n2", begin=random.randint(0, 300)),
        play("had an error, and lost its root span", [(0, *FAILED[1:])], True, "n2", begin=50),
        play("got a failed span 950 ms after its first", [STOCK, ROOT, (950, *FAILED[1:])], True, "n2"),
    )
    happened(messages=1)


@scenario("Spans arrive after the decision", checks=[*CHECKS, "bounded-memory"])
async def late_spans():
    collectors = Collectors()
    mail, failed = ("mail", 110, 130, "UNSET"), ("mail", 110, 130, "ERROR")
    kept, dropped = [STOCK, FAILED, (1500, *mail), (3700, "audit", 0, 9, "UNSET")], [STOCK, ROOT, (1500, *failed)]
    await gather(
        collectors.play("had an error, and then got two late spans", kept, True),
        collectors.play("had no error during its wait, and then got two late, failed spans", [*dropped, (3700, *failed)], False),
    )
    await collectors.expect_sizes(0, 2, "Two traces should have been decided less than 3,000 ms ago, and got late spans.")
    await sleep(350)
    await collectors.expect_sizes(0, 0, "Two traces should have been decided more than 3,000 ms ago.")
    happened(messages=1)


@scenario("More traces arrive than fit into the memory", checks=[*CHECKS, "bounded-memory"])
async def burst():
    collectors = Collectors()
    error, mail = (0, *FAILED[1:]), (600, "mail", 110, 130, "UNSET")

    async def look():
        await sleep(250)
        await collectors.expect_sizes(6, 0, "Six traces had begun, and the first had got a second span.")
        await sleep(250)
        await collectors.expect_sizes(6, 2, "Eight traces had begun.")

    oldest = "had an error, and was the oldest when a seventh trace began 300 ms later"
    second = "had no error when an eighth trace needed its room, and got a failed span later"
    await gather(
        look(),
        collectors.play(oldest, [error, (200, *STOCK[1:]), mail], True, decided=300),
        collectors.play(second, [STOCK, (600, *FAILED[1:])], False, begin=20),
        *[collectors.play("had an error", [error, mail], True, begin=at) for at in [40, 60, 80, 100, 300, 400]],
    )
    happened(messages=1)


@scenario("Over 100 traces arrive, one has over 100 spans, and forgotten ones return", checks=["whole-traces", "bounded-memory"], seeds=1)
async def flood():
    collectors, ids, size = Collectors(), [f"{number * 10 + 3:x}" for number in numbers(large(102))], large(102)
    for index, trace_id in enumerate(ids[1:] + ids[:1] * size, 2):
        status = "ERROR" if index == len(ids) + size - 1 else "UNSET"
        span = {"trace_id": trace_id, "service": "stock", "start": 10**12 + index, "end": 10**12 + index + 5, "status": status}
        collectors.sender.send("n1", {"type": "span", "span": span})
        await sleep(5)
    await sleep(700)
    reason = f"Trace {ids[0]} had {size} spans, and the last one failed. By {now():,.0f} ms, the backend had {len(collectors.stored)} spans "
    check_stage("whole-traces", len(collectors.stored) == size, f"{reason}(expected: {size}).", [msg for _, _, msg in collectors.stored[:1]])
    await collectors.expect_sizes(0, len(ids), f"{len(ids)} traces should have been decided in the last 2,000 ms.")
    middle = sorted(ids[:7])[3]
    returning = [middle] + [trace_id for trace_id in ids[:7] if trace_id != middle]
    for status, expected in [("ERROR", [middle] * 13), ("UNSET", []), ("ERROR", [middle] * 13)]:
        await sleep(4300)
        collectors.stored.clear()
        for index, trace_id in enumerate(returning + [middle] * 12):
            span = {"trace_id": trace_id, "service": "stock", "start": 50 - index, "end": 60, "status": status}
            collectors.sender.send("n1", {"type": "span", "span": span})
            await sleep(12)
        found = [span.get("trace_id") if isinstance(span, dict) else span for span, _, _ in collectors.stored]
        reason = f"Seven forgotten traces returned with the status {status}, and the first, {middle}, then got 12 more spans. By {now():,.0f} ms, "
        reason += f"the backend had {len(found)} new spans, beginning with the traces {found[:2]} (expected: {len(expected)} of that trace, and no others)."
        check_stage("whole-traces", found == expected, reason, [msg for _, _, msg in collectors.stored[:1]])
    happened(messages=1)
