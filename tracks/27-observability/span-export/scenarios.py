"""The collector responds by plan while orders arrive. Each span carries the number of its order."""
from lib.evidence import happened
from lib.inputs import large
from lib.requests import text
from lib.staged import check_stage
from sim import actor, actor_reply, client, cluster, heal, net, now, random, scenario, sleep, uniform, wait_for

CHECKS = ["not-slower", "right-batches", "right-pace", "losses-counted", "bounded-queue"]


class Service:
    def __init__(self):
        cluster(nodes=1, latency=uniform(2, 5))
        self.caller, self.orders, self.dropped, self.delay_ms = client(), 0, 0, 0
        self.plan, self.batches = [], []
        actor("collector", lambda msg: self.collect(msg))

    async def collect(self, msg):
        status, rejected = self.plan.pop(0) if self.plan else (200, 0)
        numbers = [span.get("order") if isinstance(span, dict) else span for span in msg["body"]["spans"]]
        if numbers:
            self.batches.append({"numbers": numbers, "at": now(), "status": status, "msg": msg})
        await sleep(self.delay_ms)
        if status:
            counts = {"rejected_spans": min(rejected, len(numbers))} if status == 200 else {}
            actor_reply(msg, {"type": "export_result", "status": status, **counts})

    async def order(self, count):
        """Places orders at one instant, and returns their numbers."""
        for _ in range(count):
            self.orders += 1
            op = await self.caller.call("n1", {"type": "order", "order": self.orders}, timeout=300)
            reason = f"Order {self.orders} at {op.sent_at:,.0f} ms got {text(op.body)} after {op.took():,.0f} ms "
            check_stage("not-slower", op.ok and op.took() < 1, reason + "(expected: order_ok at once).", op)
        return list(range(self.orders - count + 1, self.orders + 1))

    async def expect_metrics(self, queue, context):
        op = await self.caller.call("n1", {"type": "metrics"}, timeout=50)
        found, said = op.body if op.ok else {}, f"{context} At {now():,.0f} ms,"
        reason = f"{said} the queue had the spans {found.get('queue')} (expected: {queue})."
        check_stage("bounded-queue", found.get("queue") == queue, reason, op)
        reason = f"{said} `dropped` was {found.get('dropped')} (expected: {self.dropped})."
        check_stage("losses-counted", found.get("dropped") == self.dropped, reason, op)

    async def expect(self, expected, context):
        await sleep(700)  # Two pauses of 200 ms, a timeout of 100 ms, and a few round trips.
        batches, self.batches = self.batches, []
        found, messages = [batch["numbers"] for batch in batches], [batch["msg"] for batch in batches]
        reason = f"{context} By {now():,.0f} ms, the collector had got the batches {found[:6]} (expected: {expected})."
        if len(expected) > 6:
            reason = f"{context} The collector got {len(found)} batches, up to {found[-3:]} (expected: {len(expected)}, up to {expected[-3:]})."
        check_stage("right-batches", found == expected, reason, messages[:6])
        check_stage("right-pace", True, "", None)
        for first, second in zip(batches, batches[1:]):
            gap, is_retry = second["at"] - first["at"] - self.delay_ms, first["status"] in [None, 429, 502, 503, 504]
            reason = f"{context} The batch {second['numbers']} arrived {gap:,.0f} ms after the one before it. "
            reason += "A retry should wait for the pause of 200 ms." if is_retry else "It should follow at once."
            check_stage("right-pace", gap >= 195 if is_retry else gap <= 12, reason, [first["msg"], second["msg"]])
        await self.expect_metrics([], context)


@scenario("Orders arrive while the collector is slow", checks=CHECKS)
async def slow_collector():
    service = Service()
    service.delay_ms = 80
    await service.order(2)
    await wait_for(delivered="export", timeout=300)
    await service.order(7)
    service.dropped, context = 1, "Spans 3 to 9 ended while the collector worked on 1 and 2."
    await service.expect_metrics(list(range(1, 9)), context)
    await service.expect([[1, 2], [3, 4, 5], [6, 7, 8]], context)
    happened(operations=9)


@scenario("The collector is cut off twice", checks=CHECKS)
async def outages():
    service = Service()
    for count in [random.randint(10, 14), 8]:
        net.isolate("collector")
        kept = (await service.order(count))[:8]
        await sleep(1500)
        service.dropped, context = service.dropped + count - 8, f"{count} spans ended while the collector was cut off."
        await service.expect_metrics(kept, context)
        await heal(0)
        await service.expect([kept[:3], kept[3:6], kept[6:]], context)
    happened(operations=18, faults=1)


@scenario("The collector refuses batches", checks=CHECKS)
async def refusals():
    service = Service()
    for status in [503, 429, random.choice([502, 504]), None]:
        service.plan = [(status, 0)]
        spans = await service.order(4)
        result = f"status {status}" if status else "no response"
        await service.expect([spans[:3], spans[:3], spans[3:]], f"The first batch got {result}.")
    for plan, lost, context in [
        ([(400, 0)], 3, "The first batch got status 400 (bad request)."),
        ([(200, 0), (500, 0)], 2, "The second batch got status 500 (internal server error), which isn't retryable."),
        ([(200, 2)], 2, "The collector accepted the first batch, but rejected 2 of its spans."),
    ]:
        service.plan, service.dropped = plan, service.dropped + lost
        spans = await service.order(5)
        await service.expect([spans[:3], spans[3:]], context)
    happened(operations=27)


@scenario("A batch fails over 100 times, and then the collector tries many statuses", checks=CHECKS, seeds=1)
async def long_outage():
    service, failures = Service(), large(102)
    service.plan = [(random.choice([None, 429, 503]), 0) for _ in range(failures)]
    expected = [await service.order(1)] * (failures + 1)
    await wait_for(delivered="export", nth=failures + 1, timeout=failures * 320)
    for _ in range(60):
        expected.append(await service.order(1))
        await wait_for(delivered="export", timeout=300)
    await service.expect(expected, f"The first {failures} exports failed, and then a new span ended during each of 60 exports.")
    for status in [401, 404, 408, 413, 501, 505, 200]:
        service.plan = [(random.choice([502, 504]), 0), (status, 3), (status, 3), (200, 1)]
        spans, count = await service.order(1), large() if status == 200 else 8
        await wait_for(delivered="export", timeout=300)
        for _ in range(count):
            service.caller.send("n1", {"type": "order", "order": spans[0]})
        service.dropped += count  # All but 7 find no room, and the collector refuses 7.
        context = f"During a retryable failure, {count} more spans of the same order ended. "
        context += f"The collector refused two whole batches with status {status}, and then rejected one span."
        await service.expect([spans, spans * 3, spans * 3, spans * 2], context)
    happened(operations=60)
