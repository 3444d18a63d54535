"""Sensors take readings while their wall clocks jump and slew, and while they are paused."""
from lib.evidence import happened
from lib.inputs import large
from lib.requests import describe, text
from lib.staged import check_stage, conclude
from lib.timestamps import start_nodes
from sim import actor, client, clock, fault, gather, heal, net, now, random, scenario, sleep, trace, uniform

CHECKS = ["finds-jumps", "no-false-alarms", "right-dates"]


class Sensor:
    """A node, with the jumps that it should report and the readings that it should upload."""

    def __init__(self, name):
        self.name, self.caller = name, client()
        self.jumps, self.readings, self.measured_at = [], [], []

    def jump(self, ms):
        clock.jump(self.name, ms)
        if abs(ms) >= 50:
            self.jumps.append((now(), ms, trace.faults()[-1]["events"]))
        for reading in self.readings:
            reading["jumps" if abs(ms) >= 50 else "small"].append(ms)

    def slew(self, ms, over):
        clock.smear(self.name, ms, over=over)
        for reading in self.readings:
            reading["small"].append(ms)

    async def measure(self, value=None):
        value, date = random.randint(-25, -15) if value is None else value, clock.read(self.name)
        op = await self.caller.call(self.name, {"type": "measure", "value": value})
        before = "".join(f", after a jump of {ms:+,} ms at {at:,.0f} ms" for at, ms, _ in self.jumps[-1:])
        self.readings.append({"op": op, "date": date, "jumps": [], "small": [], "before": before})
        self.measured_at.append(op.sent_at)

    def judge_reports(self, note):
        reports = trace.messages(src=self.name, dest="monitor")
        for at, ms, events in self.jumps:
            # The next check comes within 100 ms, and both clocks round to whole ms.
            found = [report for report in reports if at <= report["sent_at"] <= at + 102][:1]
            got = found[0]["body"].get("ms") if found else None
            reason = f"{self.name}'s wall clock jumped by {ms:+,} ms at {at:,.0f} ms. Within 100 ms, {self.name} reported "
            reason += f"{got if found else 'nothing'} (expected: {ms})."
            for time in [time for time in self.measured_at if at < time < at + 100 and not found][:1]:
                reason += f" It took a reading at {time:,.0f} ms."
            right = isinstance(got, (int, float)) and abs(got - ms) <= 2
            check_stage("finds-jumps", right, reason, found or events)
            reports = [report for report in reports if report not in found]
        for report in reports[:1]:
            reason = f"{self.name} reported a jump of {report['body'].get('ms')} ms at {report['sent_at']:,.0f} ms, but its "
            check_stage("no-false-alarms", False, reason + f"clock had made no new jump of 50 ms or more. {note}", report)

    async def upload(self, note="Each jump must be reported only once."):
        op = await self.caller.call(self.name, {"type": "upload"})
        self.judge_reports(note)
        rows, expected = op.body.get("readings", []) if op.ok else [], self.readings
        self.readings = []
        values = [reading["op"].request["value"] for reading in expected]
        reason = f"{describe(op)} got {text(op.body)}. Expected: readings with the values {values}."
        check_stage("right-dates", op.ok and [row["value"] for row in rows] == values, reason, op)
        for row, reading in zip(rows, expected):
            due = reading["date"] + sum(reading["jumps"])
            reason = f"{self.name} took a reading at {reading['op'].sent_at:,.0f} ms, when its wall clock showed "
            reason += f"{reading['date']:.0f}{reading['before']}. The jumps after the reading were {reading['jumps'] or 'none'}, "
            reason += f"so its date should be {due:.0f}, but {self.name} uploaded {row['date']}."
            if reading["small"]:
                reason += " The clock also moved in amounts below 50 ms per check, which must not change a date."
            right = isinstance(row["date"], (int, float)) and abs(row["date"] - due) <= 2
            check_stage("right-dates", right, reason, [reading["op"], op])


async def start_sensors(count):
    nodes = start_nodes(None, [0] * count)
    actor("monitor", lambda msg: None)
    for name in nodes:
        net.link(name, "monitor", uniform(5, 20))
    await sleep(20)
    return [Sensor(name) for name in nodes]


@scenario("n1's wall clock is set ahead by 30 s", checks=CHECKS, seeds=1)
async def first_correction():
    (sensor,) = await start_sensors(1)
    await sensor.measure()
    await sleep(130)
    sensor.jump(30_000)
    await sleep(270)
    await sensor.measure()
    await sensor.upload()
    conclude(CHECKS)
    happened(ok_operations=3, clock_faults=1)


@scenario("n1 is paused for 2 s, and then its clock slews", checks=CHECKS, seeds=1)
async def no_jump():
    (sensor,) = await start_sensors(1)
    await sensor.measure()
    fault.pause("n1")
    await sleep(2000)
    await heal(200)
    await sensor.upload("A pause of the process is no jump.")
    await sensor.measure()
    sensor.slew(80, over=4000)
    await sleep(4100)
    await sensor.upload("A slew of 2 ms per check is no jump.")
    conclude(CHECKS)
    happened(ok_operations=4, pauses=1)


@scenario("Small and large jumps, with readings just before and after them", checks=CHECKS, seeds=1)
async def between_checks():
    (sensor,) = await start_sensors(1)
    # These jumps come first, so that a wrong comparison isn't blamed on a reading.
    for ms in [-300, 50, -50]:
        sensor.jump(ms)
        await sleep(200)
    for ms in [-500, 50, 49, -50, -49, -49, 2000, 2000]:
        await sensor.measure()
        await sleep(10)
        sensor.jump(ms)
        await sleep(10)
        await sensor.measure()
        await sleep(180)
    await sensor.upload("Smaller changes don't count, even if several add up to more.")
    conclude(CHECKS)
    happened(ok_operations=17, clock_faults=11)


@scenario("Three sensors, with random jumps, readings and uploads", checks=CHECKS)
async def random_jumps():
    async def use(sensor):
        for _ in range(6):
            sensor.jump(random.choice([-1, 1]) * random.randint(60, 5000))
            for _ in range(3):
                await sleep(random.randint(0, 60))
                await (sensor.upload() if random.randint(1, 4) == 1 else sensor.measure())
            await sleep(110)
        await sensor.upload()

    await gather(*[use(sensor) for sensor in await start_sensors(3)])
    conclude(CHECKS)
    happened(ok_operations=57, clock_faults=18)


@scenario("After many readings, the clock jumps by decades, during a pause, and many times in a row", checks=CHECKS, seeds=1)
async def many_readings():
    (sensor,), ms = await start_sensors(1), random.randint(20, 28) * 365 * 86_400_000
    for _ in range(large(260)):
        await sensor.measure(random.randint(-1, 1))
    for _ in range(2):
        sensor.jump(ms)
        await sleep(200)
    fault.pause("n1")
    await sleep(70_000)
    sensor.jump(-ms)
    await heal(200)
    for _ in range(12):
        sensor.jump(random.choice([-60, 60]))
        await sleep(110)
    await sensor.upload()
    conclude(CHECKS)
    happened(operations=100, clock_faults=2)
