"""Users request pages through one cache or a chain of two."""
from lib.evidence import happened
from lib.gateways import configure, expect, fetch, forwarded, headers_of, request_id, respond, start_gateways
from lib.inputs import large, names
from sim import clock, figure, now, random, scenario, sleep, uniform

LANGUAGE, ENCODING = "accept-language", "accept-encoding"
MAX_AGE = {"/logo": 1, "/news": 2, "/help": 3}
UNSHARED = {"/account": "private, max-age=60", "/payment": "max-age=60, no-store", "/time": ""}
VARY = {"/news": [LANGUAGE], "/help": [LANGUAGE, ENCODING]}
CHECKS = ["fresh", "right-variant", "few-fetches"]
created = {}  # the variant and the time of each response of the origin, by request-id


def variant(request):
    values = [f"{name}: {headers_of(request).get(name)!r}" for name in VARY.get(request["path"], [])]
    return f"{request['path']} ({', '.join(values)})" if values else request["path"]


def origin(msg):
    path = msg["body"]["path"]
    created[request_id(msg["body"])] = (variant(msg["body"]), now())
    rules = UNSHARED[path] if path in UNSHARED else f"max-age={MAX_AGE[path]}"
    headers = {"cache-control": rules, "vary": ", ".join(VARY.get(path, []))}
    respond(msg, 200, {name: value for name, value in headers.items() if value})


async def setup(count):
    nodes = start_gateways(count, ["origin"], origin, uniform(2, 8))
    for node, backend in zip(nodes, nodes[1:] + ["origin"]):
        await configure([node], backends=[backend])
    return nodes


def judge(nodes, ops):
    sent, fresh_until = forwarded(nodes), {}
    for op in ops:
        path, wanted, source = op.request["path"], variant(op.request), request_id(op.body)
        actual, created_at = created.get(source, ("no page", 0))
        if not expect("right-variant", actual == wanted, op, f"The client got {actual} instead of {wanted}."):
            continue
        if path in UNSHARED:
            reason = f"That was the response to {source}, which has {UNSHARED[path] or 'no max-age'} in its headers."
            expect("private-stays-private", source == request_id(op.request), op, reason + " It must not be reused.")
            continue
        reason = f"The page was {op.done_at - created_at:,.0f} ms old, but it has max-age={MAX_AGE[path]}."
        if len(nodes) > 1:
            reason += " Time in n2 counts too."
        expect("fresh", op.done_at - created_at <= MAX_AGE[path] * 1000 + 100, op, reason)
        until, is_forwarded = fresh_until.get((op.node, wanted), 0), request_id(op.request) in sent
        reason = f"{op.node} forwarded it, although an earlier response for {wanted} was fresh until {until:,.0f} ms."
        expect("few-fetches", not is_forwarded or op.sent_at > until - 5, op, reason)
        if is_forwarded:
            seconds_left = MAX_AGE[path] - int(headers_of(op.body).get("age", "0"))
            fresh_until[(op.node, wanted)] = op.done_at + seconds_left * 1000
    happened(operations=6)


@scenario("Alice and Bob open the same four pages", checks=["private-stays-private"] + CHECKS, seeds=1)
async def two_users():
    nodes, paths = await setup(1), list(UNSHARED) + ["/logo"]
    judge(nodes, [await fetch("n1", path, {"cookie": user}) for path in paths for user in ["alice", "bob"]])


@scenario("Readers want different languages and encodings", checks=CHECKS, seeds=1)
async def variants():
    nodes = await setup(1)
    readers = [{LANGUAGE: "fr"}, {LANGUAGE: "de"}, {LANGUAGE: "fr", ENCODING: "gzip"}, {}, {ENCODING: ""}]
    judge(nodes, [await fetch("n1", path, headers) for path in VARY for headers in readers * 2])


@scenario("One variant of a page expires while another is still fresh", checks=CHECKS, seeds=1)
async def variants_expire():
    nodes, ops = await setup(1), []
    for at, language in [(0, "fr"), (1200, "de"), (2200, "fr"), (2300, "de"), (3400, "de"), (3500, "fr")]:
        await sleep(max(0, at - now()))
        ops.append(await fetch("n1", "/news", {LANGUAGE: language}))
    judge(nodes, ops)


@scenario("A page gets old in a chain of two caches", checks=CHECKS, seeds=1)
async def chain():
    nodes = await setup(2)
    ops = [await fetch("n2", "/news")]
    for at in [900, 1850, 2150, 2300, 4100, 4300]:
        await sleep(max(0, at - now()))
        ops.append(await fetch("n1", "/news"))
    judge(nodes, ops)


@scenario("Users browse through both caches while a wall clock jumps", checks=["private-stays-private"] + CHECKS)
async def browsing():
    nodes, ops = await setup(2), []
    paths = list(MAX_AGE) * 5 + list(UNSHARED)
    for _ in range(2):
        for path in random.sample(paths, len(paths)):
            ops.append(await fetch(random.choice(nodes), path, {LANGUAGE: random.choice(["fr", "de"])}))
            await sleep(random.randint(0, 250))
        clock.jump(random.choice(nodes), -10_000)
    judge(nodes, ops)


@scenario("A popular page is requested every 190 ms", checks=CHECKS, seeds=1)
async def popular_page():
    nodes, ops, oldest_ms = await setup(1), [], MAX_AGE["/logo"] * 1000 + 100
    for number in range(24):
        await sleep(max(0, 190 * number - now()))
        ops.append(await fetch("n1", "/logo"))
    judge(nodes, ops)
    # The best cache fetches the page only when its copy would fail the check `fresh`.
    fewest, usable_until = 0, -1
    for op in ops:
        if op.sent_at > usable_until:
            fewest, usable_until = fewest + 1, op.done_at + oldest_ms
    ages = [op.done_at - created[request_id(op.body)][1] for op in ops if request_id(op.body) in created]
    figure("requests to the origin", len(created), optimum=fewest)
    figure("oldest response", round(max(ages, default=0)), "ms", at_most=oldest_ms, optimum=0)


@scenario("The cache holds over 100 pages, and one has many variants", checks=CHECKS, seeds=1)
async def many_pages():
    nodes, paths, header = await setup(1), names(large(102), "/page"), names(1, "x-region")[0]
    MAX_AGE.update({path: random.randint(100, 900) for path in paths})
    VARY[paths[0]] = [header]
    requests = [(paths[0], {header: region}) for region in names(12)] + [(path, {}) for path in paths[1:]]
    ops = [await fetch("n1", *request) for request in requests]
    await sleep(65_000)
    judge(nodes, [ops[i] for i in (0, 11, -1)] + [await fetch("n1", *requests[i]) for i in (0, 11, -1)])


@scenario("Paths and headers look alike, and a private page becomes public", checks=CHECKS, seeds=1)
async def lookalikes():
    nodes, ops = await setup(1), []
    MAX_AGE.update({"/help": 100_000, "/Help": 9, "/help/2": 10, "/help?page=2": 100_000, "/now": 0, "/account": 1})
    await fetch("n1", "/account")
    del UNSHARED["/account"]
    pairs = [("a", "b"), ("b", "a"), ("ab", ""), ("a", "None"), ("A", "b"), ("a,b", "c"), ("a", "b,c")]
    readers = [{LANGUAGE: first, ENCODING: second} for first, second in pairs] + [{LANGUAGE: "a"}, {ENCODING: "a"}]
    requests = [("/help", headers) for headers in readers] + [(path, {}) for path in MAX_AGE]
    for pause in (0, 200, 1_900_000):
        await sleep(pause)
        ops += [await fetch("n1", *request) for request in random.sample(requests, len(requests))]
    judge(nodes, ops)
