"""Handlers raise exceptions, return errors and time out, while wall clocks jump."""
from lib.evidence import exchanges, happened
from lib.faults import cut_for
from lib.requests import describe, text
from lib.traced_shop import NODES, exported, place, start_shop
from sim import check, clock, fault, gather, heal, net, random, scenario, sleep, start, trace

CHECKS = ["all-finished", "right-duration", "right-status", "same-responses"]
EXCEPTION_CODES = {"KeyError": 13, "TimeoutError": 0}
CALLS = {"gateway": ["orders"], "orders": ["stock", "billing"]}
OWN_ERRORS = {("stock", "piano"): "11", ("billing", "unicorn"): "KeyError"}
MAIL_MS = 10


def expected_error(service, request, requests):
    """The `error_type` that follows from the item, and from the responses that the service got."""
    calls = [requests.get((request["order"], callee)) for callee in CALLS.get(service, [])]
    if any(call is None or call.body is None for call in calls):
        return "TimeoutError"
    codes = [str(call.code) for call in calls if not call.ok]
    return codes[0] if codes else OWN_ERRORS.get((service, request["item"]))


def check_span(where, message, error, took):
    span = message["body"]
    where += f" was sent at {message['sent_at']:,.0f} ms. It"
    found, expected = (span.get("status"), span.get("error_type")), ("ERROR" if error else "UNSET", error)
    reason = f"{where} has the status {found[0]!r} and the error_type {found[1]!r}."
    check("right-status", found == expected, f"{reason} Expected: {expected[0]!r} and {error!r}.", witness=message)
    ms = span.get("duration_ms")
    reason = f"{where} has the duration_ms {ms}, but the handler took {took:,.0f} ms."
    check("right-duration", isinstance(ms, (int, float)) and abs(ms - took) <= 2, reason, witness=message)


def check_service(service, requests, spans):
    node = NODES[service]
    responses = {(m["dest"], m["body"].get("in_reply_to")): m for m in trace.messages(src=node)}
    for message in trace.messages(dest=node):
        request = message["body"]
        if "in_reply_to" in request or not message["delivered"]:
            continue
        number, began = request["order"], message["delivered"][0]["at"]
        where = f"order {number} ({request['item']}), which reached {service} ({node}) at {began:,.0f} ms"
        error, took = expected_error(service, request, requests), MAIL_MS
        if "msg_id" in request:
            response = responses.get((message["src"], request["msg_id"]))
            body = response["body"] if response else None
            expected = {"type": request["type"] + "_ok"}
            if error:
                expected = {"type": "error", "code": int(EXCEPTION_CODES.get(error, error))}
            when = f" at {response['sent_at']:,.0f} ms" if response else ""
            reason = f"For {where}, the service sent {text(body)}{when}. Expected: {text(expected)}."
            if not check("same-responses", text(body) == text(expected), reason, witness=response or message):
                return False
            took = response["sent_at"] - began
        found = spans.get((number, node), [])
        reason = f"For {where}, the service finished {len(found)} spans. Expected: one."
        if check("all-finished", len(found) == 1, reason, witness=[message] + found):
            check_span(f"The span for {where},", found[0], error, took)
    return True


async def judge():
    await sleep(400)
    requests, spans = {}, exported()
    for service in ["orders", "stock", "billing"]:
        for call in exchanges(NODES[service]):
            is_first = requests.setdefault((call.request["order"], service), call) is call
            check("same-responses", is_first, f"{describe(call)} repeats a request. Expected: one per order.", witness=call)
    # Callees come first, because their wrong responses would confuse the callers' results.
    for service in reversed(list(NODES)):
        if not check_service(service, requests, spans):
            break


@scenario("Billing raises an exception", checks=CHECKS)
async def exception():
    await place(start_shop(), 1, "unicorn")
    await judge()
    happened(operations=1)


@scenario("Stock returns an error, and billing can't be reached", checks=CHECKS)
async def error_and_timeout():
    caller = start_shop()
    await place(caller, 1, "tea")
    await place(caller, 2, "piano")
    net.cut("n2", "n4")
    await place(caller, 3, "tea")
    await heal(0)
    await place(caller, 4, "gold")
    await judge()
    happened(operations=4, cuts=1)


@scenario("Orders overlap, wall clocks jump, and links fail", checks=CHECKS)
async def jumping_clocks():
    caller, items = start_shop(), ["tea", "gold", "gold", "piano", "unicorn"] * 2
    load = [start(place(caller, number, item, within_ms=300)) for number, item in enumerate(items, 1)]
    for jump in [-30_000, 3_600_000]:
        await sleep(100)
        for node in NODES.values():
            clock.jump(node, jump)
    await cut_for(100, net.cut("n2", random.choice(["n1", "n3", "n4"])))
    await gather(*load)
    await heal(0)
    await place(caller, 11)
    await judge()
    happened(operations=11, clock_faults=10, cuts=1)


@scenario("Many requests share a trace, billing pauses, and a request repeats", checks=CHECKS, seeds=1)
async def one_trace():
    caller, body = start_shop(), {"type": "charge", "traceparent": f"00-{'a' * 32}-{'b' * 16}-01"}
    items = ["gold"] * 34 + ["unicorn"] * 12
    load = [start(caller.call("n4", {**body, "order": number, "item": item})) for number, item in enumerate(items)]
    await sleep(50)
    fault.pause("n4")
    await gather(*load, sleep(random.randint(66_000, 90_000)))
    await heal(0)
    await judge()
    op = await caller.call("n4", {**body, "order": 0, "item": "gold"})
    count = len(exported().get((0, "n4"), []))
    check("all-finished", count == 2, f"{describe(op)} repeated a request. Billing finished {count} spans for the two (expected: 2).", witness=op)
    happened(operations=40)
