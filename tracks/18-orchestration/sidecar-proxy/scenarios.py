"""An application calls a service through its sidecar while instances fail and move."""
from lib.evidence import group, happened
from lib.outages import LONG_MS
from lib.requests import describe, open_loop, text
from sim import actor, actor_reply, check, client, cluster, heal, net, random, scenario, sleep, trace, uniform


class Mesh:
    def __init__(self, count):
        self.listed, self.calls, self.ignore_once = [f"api-{number + 1}" for number in range(count)], 0, set()
        cluster(nodes=1, latency=uniform(5, 20))
        actor("registry", lambda msg: actor_reply(msg, {"type": "list_ok", "instances": self.listed}))
        for name in self.listed:
            actor(name, lambda msg: self.serve(msg))
        self.app = client()

    def serve(self, msg):
        if msg["body"]["id"] in self.ignore_once:
            self.ignore_once.remove(msg["body"]["id"])
        else:
            actor_reply(msg, {"type": "request_ok", "served_by": msg["dest"]})

    async def call(self, idempotent=True, left_ms=250):
        self.calls += 1
        body = {"type": "call", "id": self.calls, "idempotent": idempotent, "left_ms": left_ms}
        return await self.app.call("n1", body)

    async def expect_success(self, count, situation, idempotent=True):
        for op in await open_loop(count, 20, lambda _: self.call(idempotent)):
            check("answered", op.ok, "" if op.ok else f"{describe(op)} got {text(op.body)}. {situation}", witness=op)


def requests_by_call():
    return group(trace.messages(type="request"), lambda message: message["body"]["id"])


def check_each_once():
    for number, sent in requests_by_call().items():
        tried = [message["dest"] for message in sent]
        reason = f"Call {number} tried {', '.join(tried)} (expected: each instance at most once)."
        check("instances-vary", len(set(tried)) == len(tried), reason, witness=sent)


@scenario("One of two instances is unreachable", checks=["answered"])
async def one_down():
    mesh = Mesh(2)
    net.cut("n1", "api-1")
    await sleep(50)
    await mesh.expect_success(10, "An attempt at api-2 would have succeeded.")
    happened(operations=10)


@scenario("No instance responds", checks=["answered", "instances-vary", "unsafe-sent-once", "in-time"])
async def deadlines():
    mesh = Mesh(4)
    await sleep(50)
    net.isolate("n1")
    calls = [(False, 250, 1), (True, random.randint(220, 270), 3), (True, 60, 1), (True, 600, 4)]
    for idempotent, left_ms, attempts in calls:
        op = await mesh.call(idempotent, left_ms)
        sent = requests_by_call().get(mesh.calls, [])
        reason = f"{describe(op)} was sent {len(sent)} times (expected: once)."
        check("unsafe-sent-once", idempotent or len(sent) == 1, reason, witness=sent)
        for message in sent:
            left, claimed = op.sent_at + left_ms - message["sent_at"], message["body"]["left_ms"]
            reason = f"The request at {message['sent_at']:,.0f} ms has left_ms {claimed}, with {left:.0f} ms left"
            ok = claimed > 0 and abs(claimed - left) <= 2
            check("in-time", ok, f"{reason} (expected: the same number, above 0).", witness=message)
        ok = op.body is not None and op.took() <= left_ms + 2
        check("in-time", ok, f"{describe(op)} hadn't ended at its deadline.", witness=op)
        reason = f"{describe(op)} made {len(sent)} attempts. Time, tokens and instances were enough for {attempts}."
        check("answered", len(sent) >= attempts, reason, witness=op)
    check_each_once()
    happened(faults=1)


@scenario("The whole service fails under load, and recovers", checks=["answered", "instances-vary", "no-retry-storm"])
async def outage():
    mesh = Mesh(3)
    await sleep(50)
    await mesh.expect_success(20, "All instances were healthy.")
    net.isolate("n1")
    await open_loop(25, 20, lambda _: mesh.call())
    retries = sum(len(sent) - 1 for sent in requests_by_call().values())
    check("no-retry-storm", retries <= 15, f"25 calls in the outage caused {retries} retries (allowed: 10 + 25 × 0.2).")
    check_each_once()
    await heal(0)
    await mesh.expect_success(15, "The outage was over, and a first attempt needs no token.", idempotent=False)
    mesh.ignore_once = {mesh.calls + 1, mesh.calls + 2, mesh.calls + 3}
    await mesh.expect_success(3, "Its first attempt timed out, but the last 15 calls had earned 3 tokens.")
    # With a random order, 63 calls leave out one of 3 instances with a chance of 3 × (2/3)^63, or 1 in 40 billion.
    first = sorted({sent[0]["dest"] for sent in requests_by_call().values()})
    check("instances-vary", len(first) in (0, 3), f"All calls began at {' or '.join(first)} (expected: any of the 3 instances, at random).")
    happened(faults=1)


@scenario("Only a part of a token is left", checks=["no-retry-storm"], seeds=1)
async def last_token():
    mesh = Mesh(4)
    await sleep(50)
    net.isolate("n1")
    for _ in range(4):
        op = await mesh.call(left_ms=600)
    # The calls have time for 12 retries, but even without the cap, they get only 10 + 4 × 0.2 tokens.
    retries = sum(len(sent) - 1 for sent in requests_by_call().values())
    reason = f"4 calls caused {retries} retries, with at most 10.8 tokens (allowed: 10)."
    check("no-retry-storm", retries <= 10, reason, witness=op)
    happened(faults=1)


@scenario("An instance is replaced, and then the registry fails", checks=["answered"])
async def discovery():
    mesh = Mesh(2)
    mesh.listed = ["api-1"]
    await sleep(100)
    mesh.listed = ["api-2"]
    net.cut("n1", "api-1")
    await sleep(500)
    await mesh.expect_success(4, "The registry had listed only api-2 for 500 ms.", idempotent=False)
    net.cut("n1", "registry")
    await sleep(600)
    await mesh.expect_success(2, "The registry was unreachable, but api-2 was healthy.")
    happened(faults=1)


@scenario("The list is empty, then long, and then a minute old", checks=["answered", "in-time"], seeds=1)
async def old_list():
    mesh = Mesh(random.randint(8, 9))
    instances, mesh.listed = mesh.listed, []
    await sleep(50)
    op = await mesh.call()
    reason = f"The registry listed no instance, and {describe(op)} hadn't ended at its deadline."
    check("in-time", op.body is not None and op.took() <= 252, reason, witness=op)
    mesh.listed = instances
    await sleep(600)
    net.isolate("n1")
    await sleep(LONG_MS)
    op = await mesh.call(left_ms=950)
    count = len(requests_by_call().get(mesh.calls, []))
    reason = f"The registry had been silent for a minute, and {describe(op)} made {count} attempts. Time, tokens "
    check("answered", count >= len(instances), reason + f"and the last list were enough for {len(instances)}.", op)
    happened(faults=1)


@scenario("Calls can't retry, instances take turns to fail, and the list empties", seeds=1,
          checks=["answered", "no-retry-storm", "in-time"])
async def taking_turns():
    mesh = Mesh(2)
    await sleep(50)
    net.isolate("n1")
    await open_loop(30, 1, lambda number: mesh.call(False) if number % 2 else mesh.call(left_ms=60))
    for down in mesh.listed * 2:
        await heal(0)
        net.cut("n1", down)
        await mesh.expect_success(2, f"Only {down} was unreachable, and at most 7 retries had taken a token.")
    op = await mesh.call(left_ms=0)
    check("in-time", mesh.calls not in requests_by_call(), f"{describe(op)} had no time left, but n1 sent it.", op)
    for most in [13, 4]:  # The first 15 calls empty the budget. The next 15 earn only 3 tokens.
        net.drop("request")
        ops = await open_loop(15, 1, lambda _: mesh.call())
        retries = sum(len(sent) - 1 for number, sent in requests_by_call().items() if number > mesh.calls - 15)
        reason = f"15 calls from {ops[0].sent_at:,.0f} ms on caused {retries} retries, with at most {most} tokens."
        check("no-retry-storm", retries <= most, reason, ops[-1])
        await heal(5000)
    mesh.listed = []
    await sleep(600)
    op = await mesh.call()
    check("answered", not op.ok, f"The latest list was empty, but {describe(op)} got {text(op.body)} (expected: an error).", op)
    happened(faults=1)
