"""n1 watches peers with steady and uneven heartbeats. A reference model reads the same heartbeats from the trace."""
import math

from lib.evidence import happened
from lib.requests import describe, text
from lib.staged import check_stage
from sim import (
    check, client, clock, cluster, constant, fault, figure, heal, hunt, net, now, random, scenario, sleep, trace, uniform,
)

VERDICTS = ["no-false-alarms", "detects"]
THRESHOLD, SAMPLES_MAX = 8, 30


class Model:
    """The detector of the lesson, for one peer."""

    def __init__(self):
        self.heard_at, self.samples, self.mean, self.deviation = None, [75, 125], 100, 25
        self.skipped = None

    def record(self, at):
        if self.phi(at) >= THRESHOLD:
            self.skipped = at - self.heard_at
        elif self.heard_at is not None:
            self.samples = (self.samples + [at - self.heard_at])[-SAMPLES_MAX:]
            self.mean = sum(self.samples) / len(self.samples)
            self.deviation = max(math.sqrt(sum([(x - self.mean) ** 2 for x in self.samples]) / len(self.samples)), 10)
        self.heard_at = at

    def phi(self, at):
        if self.heard_at is None:
            return 0
        chance = math.erfc((at - self.heard_at - self.mean) / self.deviation / math.sqrt(2)) / 2
        return round(abs(math.log10(max(chance, 1e-99))), 3)

    def explain(self, peer, at):
        if self.heard_at is None:
            return f"At {at:,} ms, {peer} had never sent a heartbeat."
        found = f"At {at:,} ms, {peer} had been silent for {at - self.heard_at} ms. Its {len(self.samples)} samples should "
        found += f"end with {', '.join(map(str, self.samples[-3:]))}, "
        found += f"and give a mean of {self.mean:.0f} ms and a deviation of {self.deviation:.0f} ms."
        if self.skipped:
            found += f" Its silence of {self.skipped:,} ms is no sample, because phi had reached 8."
        return found


def compare(op, peer, model, exact):
    expected, found = model.phi(int(op.sent_at)), op.body["phi"][peer]
    suspected, close = peer in op.body["suspected"], isinstance(found, (int, float)) and abs(found - expected) < 0.01
    if suspected == (expected >= THRESHOLD) and (close or not exact):
        return
    story = model.explain(peer, int(op.sent_at))
    if suspected != (expected >= THRESHOLD):
        did = "suspected it (expected: no suspicion" if suspected else "didn't suspect it (expected: a suspicion"
        check_stage("no-false-alarms" if suspected else "detects", False, f"{story} n1 {did} at phi {expected:.2f}).", op)
    else:
        check_stage("phi", False, f"{story} n1's phi was {found} (expected: {expected:.3f}).", op)


def judge(ops, exact):
    arrivals = [(copy["event"], copy["at"], m["src"]) for m in trace.messages(type="heartbeat") for copy in m["delivered"]]
    arrivals, models = sorted(arrivals, reverse=True), {peer: Model() for peer in ops[0].request["peers"]}
    for op in ops:
        if not op.ok:
            check_stage("detects", False, f"{describe(op)} got {text(op.body)} (expected: status_ok).", op)
            break
        while arrivals and arrivals[-1][0] < op.events[-1]:
            _, at, peer = arrivals.pop()
            models[peer].record(int(at))
        for peer, model in models.items():
            compare(op, peer, model, exact)
    for name in VERDICTS + ["phi"] * exact:
        check(name, True)


async def poll(caller, ms):
    ops, end = [], now() + ms
    while now() < end:
        await sleep(70)
        ops.append(await caller.call("n1", {"type": "status", "peers": ["n2", "n3"]}, timeout=10))
    return ops


@scenario("n3's link gets busy, and then n2 and n3 crash", checks=VERDICTS)
async def two_links():
    cluster(nodes=3, latency=constant(2))
    caller, ops = client(), []
    for slowest in [100, 200, 300]:
        net.link("n3", "n1", uniform(0, slowest))
        ops += await poll(caller, 700)
    figure("false alarms", len([op for op in ops if op.ok and op.body["suspected"]]), optimum=0)
    fault.power_cut(["n2", "n3"])
    ops += await poll(caller, 1000)
    await heal(0)
    judge(ops + await poll(caller, 420), exact=False)
    happened(restarts=2, operations=30)


class Peers:
    """The scenario sends the heartbeats of p1 and p2 itself, and asks n1 just before each one. p3 never sends any."""

    def __init__(self):
        cluster(nodes=1)
        self.caller, self.senders, self.ops = client(), {name: client(name) for name in ["p1", "p2"]}, []

    async def ask(self, after_ms):
        await sleep(after_ms)
        self.ops.append(await self.caller.call("n1", {"type": "status", "peers": ["p1", "p2", "p3"]}, timeout=10))

    async def beat(self, peer, intervals, ask=True):
        for interval in intervals:
            await (self.ask(interval) if ask else sleep(interval))
            self.senders[peer].send("n1", {"type": "heartbeat"})


@scenario("Heartbeats are uneven, and later perfectly regular", checks=[*VERDICTS, "phi"], seeds=1)
async def calming_down():
    peers = Peers()
    await peers.beat("p1", [50, 200, 20, 250, 30, 300])
    await peers.beat("p2", [10, 110, 120])
    clock.jump("n1", 60_000)
    await peers.beat("p1", [10] + [100] * (SAMPLES_MAX + 1))
    # The deviation is now at its minimum, so phi reaches 8 between 156 and 157 ms.
    for after_ms in [101, 55, 1]:
        await peers.ask(after_ms)
    judge(peers.ops, exact=True)
    happened(operations=40)


@scenario("A peer is down three times, and returns", checks=[*VERDICTS, "phi"], seeds=1)
async def downtime():
    peers = Peers()
    await peers.beat("p1", [random.randint(90, 130) for _ in range(10)] + [5000, 400, 120, 140])
    # No client asks during this downtime, so the given list `suspected` is out of date when it ends.
    await peers.beat("p1", [3000], ask=False)
    await peers.beat("p1", [130, 400])
    judge(peers.ops, exact=True)
    happened(operations=16)


@scenario("Heartbeats come in bursts, slow down, and stop for 15 minutes", checks=[*VERDICTS, "phi"], seeds=1)
async def extremes():
    peers = Peers()
    await peers.beat("p1", [0, 200, 0, 0, 1, 290, 5, 300])
    await peers.beat("p2", [10, 100] + [1000] * 12 + [130])
    await peers.beat("p1", [int(300 * 1.2**step) + random.randint(0, 20) for step in range(SAMPLES_MAX + 3)])
    await peers.beat("p2", [900_000, 140, 150])
    await peers.beat("p1", [10, 90_000])
    judge(peers.ops, exact=True)
    happened(operations=60)


async def random_heartbeats():
    peers, usual_ms, spread_ms = Peers(), random.choice([20, 50, 100]), random.choice([0, 10, 80])
    for _ in range(random.choice([10, 80])):
        interval = random.choice([usual_ms + random.randint(0, spread_ms)] * 6 + [0, random.randint(100, 600)])
        await peers.beat(random.choice(["p1", "p1", "p2"]), [interval], ask=random.randrange(3) > 0)
    await peers.ask(usual_ms)
    judge(peers.ops, exact=True)
    happened(operations=1)


hunt("hunt_model", "Two peers send heartbeats at random intervals", [*VERDICTS, "phi"], random_heartbeats)
