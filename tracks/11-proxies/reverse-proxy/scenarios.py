"""Gateways forward requests to three backends that hang, fail or lose messages."""
from lib.evidence import happened
from lib.gateways import configure, expect, fetch, forwarded, headers_of, request_id, respond, run, start_gateways
from lib.gateways import status_of
from lib.requests import open_loop
from sim import check, client, heal, net, random, scenario, sleep, start, trace, uniform

BACKENDS = ["b1", "b2", "b3"]
CHECKS = ["right-response", "posts-once", "client-address"]
ERRORS = {"/missing": 404, "/broken": 500, "/busy": 503}
hanging = []


async def backend(msg):
    path = msg["body"].get("path")
    if msg["dest"] not in hanging and path != "/hangs":
        # The slow page arrives after 490 ms, just before the timeout.
        await sleep(480 if path == "/slow" else 20)
        respond(msg, ERRORS.get(path, 200))


def judge_request(op, copies):
    is_repeated = op.request["method"] == "POST" and len(copies) > 1
    expect("posts-once", not is_repeated, op, f"{op.node} forwarded it {len(copies)} times (expected: once).")
    expect("right-response", len(copies) > 0, op, "No backend was sent a request with this request-id.")
    for copy in copies[:1]:
        address = headers_of(copy["body"]).get("x-forwarded-for")
        reason = f"{op.node} forwarded it with x-forwarded-for: {address} (expected: {op.client})."
        expect("client-address", address == op.client, op, reason)
        for field in ("method", "path", "text"):
            found, wanted = copy["body"].get(field), op.request[field]
            reason = f"{op.node} forwarded it with the {field} {found!r} (expected: {wanted!r})."
            expect("client-address", found == wanted, op, reason)
        for name, wanted in op.request["headers"].items():
            found = headers_of(copy["body"]).get(name)
            reason = f"{op.node} forwarded it with {name}: {found} (expected: {wanted}, as the client sent it)."
            expect("client-address", name == "x-forwarded-for" or found == wanted, op, reason)


def judge_response(op, response):
    if response is None:
        reason = "No response of a backend reached the gateway, so the client should get status 504 (gateway timeout) after 500 to 550 ms."
        expect("gateway-timeout", status_of(op) == 504 and 499 <= op.took() <= 550, op, reason)
        return
    is_same = op.ok and all(op.body.get(field) == response[field] for field in ("status", "headers", "text"))
    reason = f"The client should get {response['text']}, with status {response['status']} and the same headers."
    expect("right-response" if response["status"] == 200 else "errors-unchanged", is_same, op, reason)


def judge(nodes, ops):
    check("gateway-timeout", True)  # A program may happen to choose only backends that respond.
    sent, responses = forwarded(nodes), {}
    for node in nodes:
        for message in trace.messages(dest=node, type="request_ok"):
            if message["delivered"]:
                responses[request_id(message["body"])] = message["body"]
    for op in ops:
        judge_request(op, sent.get(request_id(op.request), []))
        judge_response(op, responses.get(request_id(op.request)))


@scenario("b2 hangs while a client places six orders", checks=["gateway-timeout"] + CHECKS, seeds=1)
async def hanging_backend():
    nodes = start_gateways(1, BACKENDS, backend)
    await configure(nodes, backends=BACKENDS)
    hanging.append("b2")
    judge(nodes, await open_loop(6, 10, lambda _: fetch("n1", "/orders", {"cookie": "alice"}, "POST", "2 teas")))
    happened(operations=6)


@scenario(
    "Pages are slow or broken, and the client lies about its address",
    checks=["gateway-timeout", "errors-unchanged"] + CHECKS,
    seeds=1,
)
async def errors():
    nodes = start_gateways(1, BACKENDS, backend)
    await configure(nodes, backends=BACKENDS)
    paths = ["/slow", "/", "/hangs"] + list(ERRORS)
    judge(nodes, await open_loop(6, 10, lambda i: fetch("n1", paths[i], {"x-forwarded-for": "office"})))
    happened(operations=6)


@scenario("Two gateways lose the responses of a backend for a while", checks=["gateway-timeout"] + CHECKS)
async def lost_responses():
    nodes = start_gateways(2, BACKENDS, backend, uniform(1, 10))
    await configure(nodes, backends=BACKENDS)
    for node in nodes:
        net.cut_one_way(random.choice(BACKENDS), node)
    ops = await open_loop(20, 10, lambda i: fetch(nodes[i % 2], "/orders", method=random.choice(["GET", "POST"])))
    await heal(0)
    judge(nodes, ops + await open_loop(6, 10, lambda i: fetch(nodes[i % 2])))
    happened(faults=1)


@scenario("Many requests hang, and a second client repeats unusual ones", checks=["gateway-timeout", "errors-unchanged"] + CHECKS, seeds=1)
async def second_client():
    nodes = start_gateways(1, BACKENDS, backend, workers=512)
    await configure(nodes, backends=BACKENDS)
    ERRORS.update({f"/Status/{status}?a=b": status for status in (301, 429, 502, 504)})
    waiting = start(open_loop(102, 1, lambda _: fetch("n1", "/hangs")))
    await sleep(200)
    run["client"], ops = client(), []
    headers = {"authorization": "Bearer é", "x-note": "", "cookie": "a" * 9000}
    for method in ("POST", "POST", "GET", "GET", "DELETE"):
        ops += [await fetch("n1", path, headers, method, " 2 teas ") for path in ["/", *list(ERRORS)[3:]]]
    ops.append(await fetch("n1", "/orders", method="PUT", text="tea " * 2500))
    judge(nodes, ops + (await waiting)[-3:])
    happened(operations=120)
