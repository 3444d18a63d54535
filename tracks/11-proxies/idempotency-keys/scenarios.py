"""Users send orders and retries to two gateways. The printer executes every request that it accepts."""
from lib.brokers import crash_at
from lib.evidence import happened
from lib.faults import crash
from lib.gateway_redis import Redis
from lib.gateways import fetch, headers_of, request_id, respond, start_gateways, status_of
from lib.inputs import names
from lib.overlap import at_once
from lib.requests import open_loop, readable
from lib.staged import check_stage
from lib.walks import take_steps, walk_hunt
from sim import gather, heal, net, random, scenario, sleep, start, uniform

CHECKS = ["executed-once", "same-response", "forwards-new"]
printer = {"status": 201}  # None: it executes the order, but its response is lost
forwarded = []  # the IDs of all requests at the printer
executed = {}  # the IDs of the executed requests, by owner


def owner(request):
    return f"{headers_of(request).get('x-user')}'s key {headers_of(request).get('idempotency-key')}"


async def print_book(msg):
    status, number = printer["status"], request_id(msg["body"])
    forwarded.append(number)
    if status != 503:
        executed.setdefault(owner(msg["body"]), []).append(number)
    await sleep(100)
    if status:
        respond(msg, status)


def setup():
    start_gateways(2, ["printer"], print_book, uniform(2, 8))
    return Redis()


async def order(node, key, user="ann", path="/books", text="1 copy"):
    op = await fetch(node, path, {"x-user": user, **({"idempotency-key": key} if key else {})}, "POST", text)
    numbers = executed.get(owner(op.request), [])
    reason = f"The printer executed {owner(op.request)} for the requests {' and '.join(numbers)} (expected: at most once)."
    check_stage("executed-once", len(numbers) <= 1, reason, op)
    return op


def expect(name, op, status, context, source=None):
    """Requires the printer's response to the request `source`, or else a response from the gateway itself."""
    number, wanted = request_id(op.request), request_id(source.request) if source else None
    start_of = f"{context} Request {number} with {owner(op.request)} reached {op.node} at {op.sent_at:,.0f} ms"
    got = readable(status_of(op) or "no response")
    check_stage(name, status_of(op) == status, f"{start_of} and got {got} (expected: status {status}).", op)
    reason = f"{start_of} and was {'' if number in forwarded else 'not '}forwarded."
    check_stage(name, (number in forwarded) == (number == wanted), reason, op)
    if source and status != 504:
        is_same = request_id(op.body) == wanted and (op.body or {}).get("text") == f"printer's response to {wanted}"
        check_stage(name, is_same, f"{start_of}. Its text or headers differ from the printer's response to {wanted}.", op)


async def new_order(context, node, key, **fields):
    op = await order(node, key, **fields)
    expect("forwards-new", op, printer["status"] or 504, context, op)
    return op


@scenario("Ann retries at the other gateway, late and early", checks=CHECKS)
async def retries():
    setup()
    first = await new_order("The key was new.", "n1", "k1")
    for node in ["n2", "n1"]:
        expect("same-response", await order(node, "k1"), 201, "The first attempt had finished.", first)
    running = start(new_order("The key was new.", "n1", "k2"))
    await sleep(40)
    for node in ["n2", "n1"]:
        expect("same-response", await order(node, "k2"), 409, "The first attempt was still running.")
    first = await running
    expect("same-response", await order("n2", "k2"), 201, "The first attempt had finished.", first)
    await gather(order("n1", "k3"), order("n2", "k3"), order("n1", "k3"))
    happened(operations=10)


@scenario("Keys are missing, reused, or chosen by two users", checks=CHECKS + ["refuses-misuse"], seeds=1)
async def misuse():
    setup()
    expect("refuses-misuse", await order("n1", None), 400, "The POST had no key.")
    running = start(new_order("The key was new.", "n1", "a1"))
    await sleep(40)
    expect("refuses-misuse", await order("n2", "a1", text="9 copies"), 422, "The key was in use with another text.")
    first = await running
    expect("refuses-misuse", await order("n2", "a1", text="2 copies"), 422, "The key was used with another text.")
    expect("refuses-misuse", await order("n1", "a1", path="/posters"), 422, "The key was used with another path.")
    await new_order("Only ann had used this key.", "n2", "a1", user="bob")
    await new_order("The user anna was new. Her key was 1, and ann had used the key a1.", "n2", "1", user="anna")
    expect("same-response", await order("n2", "a1"), 201, "This was a retry of ann's first order.", first)
    happened(operations=8)


@scenario("The printer refuses, fails, or doesn't respond", checks=CHECKS)
async def printer_errors():
    setup()
    for node, status in [("n1", 503), ("n2", 503), ("n1", 201)]:
        printer["status"] = status
        await new_order("The printer had executed no request with this key.", node, "k1")
    for key, status in [("k2", 500), ("k3", None), ("k4", 404)]:
        printer["status"] = status
        first = await new_order("The key was new.", "n1", key)
        printer["status"] = 201
        expect("same-response", await order("n2", key), status or 504, "The first attempt had ended with an error.", first)
    happened(operations=9)


@scenario("Redis doesn't respond", checks=CHECKS + ["fails-closed"], seeds=1)
async def redis_outage():
    redis = setup()
    first = await new_order("The key was new.", "n1", "k1")
    redis.ignores = lambda body: True
    expect("fails-closed", await order("n1", "k2"), 503, "Redis was down.")
    redis.ignores, redis.loses_response = None, lambda body: True
    expect("fails-closed", await order("n2", "k1"), 503, "Redis's responses were lost.")
    redis.loses_response = None
    expect("same-response", await order("n2", "k1"), 201, "Redis was working again.", first)
    await new_order("Redis had never seen this key.", "n1", "k2")
    happened(operations=5)


@scenario("Random retries while a gateway crashes", checks=CHECKS)
async def crashes():
    setup()
    keys = random.sample(["k1", "k2", "k3", "k4"] * 3, 12)
    load = start(open_loop(12, 25, lambda i: order(random.choice(["n1", "n2"]), keys[i])))
    await sleep(random.randint(30, 200))
    await crash("n1", 50)
    await load
    await heal(0)
    for key in ["k1", "k2", "k3", "k4"]:
        await order("n1", key)
    first = await new_order("All faults had ended.", "n1", "k5")
    expect("same-response", await order("n2", "k5"), 201, "The first attempt had finished.", first)
    happened(kills=1, operations=18)


@scenario("Long orders overlap at one gateway, are retried much later, and are refused many times", checks=CHECKS + ["refuses-misuse"], seeds=1)
async def overlapping():
    setup()
    keys, pages = names(3, "order" * 8), "photo " * 50
    firsts = await open_loop(3, 20, lambda i: new_order("The key was new.", "n1", keys[i], text=pages + keys[i]))
    start(order("n1", "lost"))
    await sleep(50)
    await crash("n1", 1_900_000)
    for key, first in zip(keys, firsts):
        expect("same-response", await order("n2", key, text=pages + key), 201, "The first attempt had finished.", first)
    expect("refuses-misuse", await order("n2", keys[0], text=pages + keys[1]), 422, "The end of the text was different.")
    expect("same-response", await order("n2", "lost"), 409, "n1 had forwarded the first attempt, and crashed.")
    for status in (502, 429, 409):
        key, printer["status"] = f"k{status}", 503
        for number in range(12 if status == 502 else 1):
            running = start(new_order("The printer had executed no request with this key.", "n1", key, text=str(number)))
            await sleep(40)
            expect("same-response", await order("n2", key, text=str(number)), 409, "An attempt was still running.")
            await running
        printer["status"] = status
        first = await new_order("The printer had executed no request with this key.", "n2", key, text="")
        for path, text in [("/book", "s"), ("/books", " "), ("/Books", "")]:
            expect("refuses-misuse", await order("n2", key, path=path, text=text), 422, "The key was used with another path or text.")
            expect("same-response", await order("n1", key, text=""), status, "The first attempt had ended with an error.", first)
        await new_order(f"Only the key {key} had been used.", "n1", key.upper(), text="")
    happened(operations=8, kills=1)


class OrderWalk:
    """`statuses` has the printer's status for each request. A `disturbed` attempt may have left its claim behind."""

    def __init__(self):
        start_gateways(2, ["printer"], lambda msg: self.print_book(msg), uniform(2, 8))
        self.redis, self.keys, self.attempts, self.disturbed, self.statuses = Redis(), 1, [], [], {}

    async def print_book(self, msg):
        printer["status"] = random.choice([201, 201, 503, 503, 503, 500, 504, None])
        self.statuses[request_id(msg["body"])] = printer["status"] or 504
        await print_book(msg)

    def judge(self, op, may_time_out):
        number, status = request_id(op.request), status_of(op)
        rivals = [other for other in self.attempts if other is not op and owner(other.request) == owner(op.request)]
        sources = [other for other in rivals if request_id(other.request) in executed.get(owner(op.request), [])]
        finished = [other for other in sources if other.done_at <= op.sent_at and other not in self.disturbed]
        running = [other for other in rivals if other.done_at > op.sent_at or other in self.disturbed]
        allowed = {503} if may_time_out else set()
        for other in finished or running:
            if other.request["text"] != op.request["text"]:
                allowed.add(422)
            elif not finished:
                allowed.add(409)
        sources = [other for other in sources if other.request["text"] == op.request["text"]]
        if number in forwarded:
            expect("forwards-new", op, self.statuses[number], "The printer got this request.", op)
        elif sources and status not in allowed:
            first = request_id(sources[0].request)
            expect("same-response", op, self.statuses[first], f"The printer had executed request {first}.", sources[0])
        elif status not in allowed:
            expected = " or ".join([f"status {each}" for each in sorted(allowed)]) or "forwarded, as the key was free"
            reason = f"Request {number} with {owner(op.request)} reached {op.node} at {op.sent_at:,.0f} ms, and got "
            reason += f"{readable(status or 'no response')} without being forwarded (expected: {expected})."
            name = "same-response" if 409 in allowed else "refuses-misuse" if 422 in allowed else "forwards-new"
            check_stage(name, False, reason, rivals + [op])

    async def burst(self, trouble):
        self.keys += random.choice([0, 1, 1])
        works = []
        for _ in range(random.choice([2, 4, 10, 14])):
            user, text = random.choice(["ann"] * 7 + ["bob"]), random.choice(["1 copy"] * 4 + ["2 copies"])
            works.append(order(random.choice(["n1", "n2"]), f"k{self.keys}", user, text=text))
        if trouble == "crash":
            start(crash_at(random.choice(["n1", "n2"]), timeout=300, after="send", nth=random.randint(1, 4)))
        # If claims fail often, few attempts get further. So some bursts lose only the responses to releases.
        losses = random.choice([{"set": 0.3, "del": 0.3, "get": 0.3}, {"del": 0.8}]) if trouble == "redis" else {}
        self.redis.ignores = lambda body: body["type"] in losses and random.randrange(6) == 0
        self.redis.loses_response = lambda body: random.random() < losses.get(body["type"], 0)
        # A slow response still arrives before the gateway's timeout of 50 ms.
        net.link("redis", random.choice(["n1", "n2"]), random.choice([uniform(2, 8), uniform(2, 8), uniform(2, 38)]))
        ops = await at_once(works, random.choice([20, 250, 250, 300]))
        await sleep(400)
        self.attempts += ops
        self.disturbed += ops if trouble else []
        for op in [op for op in ops if op.body or trouble != "crash"]:
            self.judge(op, trouble == "redis")


async def walk():
    orders = OrderWalk()
    await take_steps(14, [lambda: orders.burst(random.choice([None, "redis", "redis", "redis", "crash"]))])


walk_hunt("Attempts overlap, while Redis, the printer and the gateways fail", CHECKS + ["refuses-misuse"], walk)
