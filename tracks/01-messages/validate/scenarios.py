"""Clients count the items in a warehouse. Some of their messages are invalid, and the network damages others."""
import json

from lib.evidence import happened
from lib.requests import describe, open_loop, text
from sim import check, client, cluster, constant, exponential, fault, heal, net, random, scenario, sleep, trace

CHECKS = ["serves", "error-code", "no-effect", "ignores"]
# The learner writes by hand what these functions do.
WITHOUT = ["send", "reply", "rpc"]

ADD = {"type": "add", "msg_id": 1000, "box": "pears", "delta": 1}
HALF_MOVE = {"type": "move", "msg_id": 1000, "from": "pears", "n": 1}
# Texts that name no sender, or have no body.
NO_REQUESTS = ["", "hello", "7", "[]", '{"src": "c1"}', '{"src": "c1", "body": "add"}', json.dumps({"body": ADD})]
NO_REQUESTS += [json.dumps({"src": 7, "body": ADD})]
# Bodies, each with the error code that the client must get. None: the node must ignore the message.
BODIES = [
    [None, {"type": "read"}], [None, {**ADD, "msg_id": "1"}], [None, {**ADD, "in_reply_to": 3}],
    [10, {**ADD, "type": "remove"}], [12, {**ADD, "type": ["add"]}], [12, {**ADD, "delta": "1"}],
    [12, {**ADD, "delta": True}], [12, {**ADD, "box": None}], [12, HALF_MOVE], [12, {"msg_id": 1000}],
    [12, {**ADD, "delta": 1.5}], [10, {"type": "remove", "msg_id": 0}],
]
# Valid requests, each with the pears that it leaves. 0 is false in Python, but has the right type.
VALID = [
    [{"type": "add", "box": "pears", "delta": 5}, 5], [{"type": "move", "from": "pears", "to": "plums", "n": 2}, 3],
    [{"type": "add", "box": "pears", "delta": 0}, 3],
]


async def read(caller, node="n1", timeout=200):
    return await caller.call(node, {"type": "read"}, timeout=timeout)


async def judge(caller, code, message):
    """Sends a bad message to n1 between two reads, and judges what the client got."""
    line = message if isinstance(message, str) else json.dumps({"src": caller.name, "dest": "n1", "body": message})
    before, received = await read(caller), len(caller.received())
    caller.send_text("n1", line)
    after = await read(caller)
    reason = f"{caller.name} sent n1 the {'text' if line == message else 'body'} {json.dumps(message)}"
    responses = [m["body"] for m in caller.received()[received:] if m["body"] != after.body]
    right = [body.get("code") for body in responses] == ([] if code is None else [code])
    expected = "no response" if code is None else f"error {code}"
    got = text(responses[0] if responses else None)
    check("ignores" if code is None else "error-code", right, f"{reason} and got {got} (expected: {expected}).", after)
    if check("serves", after.ok, f"{reason}. After that, n1 no longer responded{error_in('n1')}.", after):
        same = before.ok and after.body.get("boxes") == before.body.get("boxes")
        is_response = isinstance(message, dict) and "in_reply_to" in message
        kind = "a response, because it has `in_reply_to`" if is_response else "invalid"
        check("no-effect", same, f"{reason}. It is {kind}, but the boxes changed to {after.body.get('boxes')}.", after)
    else:
        fault.restart("n1")


def error_in(node):
    errors = [error for error in trace.errors() if error["process"] == node]
    return f", because of an error in line {errors[-1]['line']}: {errors[-1]['message']}" if errors else ""


@scenario("One client sends a good request and three bad messages", checks=CHECKS, seeds=1)
async def one_client():
    cluster(nodes=1, clients=constant(10), without=WITHOUT, crash_on_error=True)
    caller = client()
    op = await caller.call("n1", {"type": "add", "box": "pears", "delta": 5})
    check("serves", op.ok, f"{describe(op)} got {text(op.body)} (expected: add_ok).", op)
    for code, message in [[None, "hello"], [10, {**ADD, "type": "remove"}], [12, HALF_MOVE]]:
        await judge(caller, code, message)
    happened(operations=7)


@scenario("A client with many bugs sends 20 different bad messages, and then three good ones", checks=CHECKS, seeds=1)
async def bad_client():
    cluster(nodes=1, clients=constant(10), without=WITHOUT, crash_on_error=True)
    caller = client()
    for code, message in [[None, line] for line in NO_REQUESTS] + BODIES:
        await judge(caller, code, message)
    fault.kill("n1")  # A restart empties the boxes, in case a bad message has changed them.
    fault.restart("n1")
    for body, pears in VALID:
        op, after = await caller.call("n1", body), await read(caller)
        check("serves", op.ok, f"{describe(op)} is valid, but got {text(op.body)} (expected: {body['type']}_ok).", op)
        boxes = (after.body or {}).get("boxes")
        reason = f"After {describe(op)}, a read got {text(after.body)} (expected: {pears} pears)."
        check("serves", isinstance(boxes, dict) and boxes.get("pears") == pears, reason, [op, after])
    happened(operations=46)


@scenario("The network damages one message in five", checks=["serves"])
async def bad_network():
    nodes = cluster(nodes=3, latency=exponential(20), clients=exponential(20), without=WITHOUT, crash_on_error=True)
    callers = [client() for _ in range(3)]
    requests = [{"type": "add", "box": "pears", "delta": 5}, {"type": "move", "from": "pears", "to": "plums", "n": 2}]
    net.corrupt(1, 5, everywhere=True)
    await open_loop(60, 10, lambda i: callers[i % 3].call(random.choice(nodes), requests[i % 2], timeout=200))
    for node in nodes:
        reason = f"{node} stopped while the network damaged messages{error_in(node)}."
        check("serves", not trace.crashes(node), reason)
    await heal(200)
    for node in nodes:
        # With latencies of 20 ms on average, one round trip in 2,000 takes more than 200 ms.
        op = await read(callers[0], node, timeout=1000)
        check("serves", op.ok, f"{describe(op)} got {text(op.body)}, although the network works again.", op)
    happened(operations=60, faults=1)


@scenario("Each field is missing or wrong once, and valid requests have unusual values", checks=CHECKS, seeds=1)
async def every_field():
    cluster(nodes=1, clients=constant(10), without=WITHOUT, crash_on_error=True)
    caller, box, amount = client(), f"box-{random.randint(1, 999)}", random.randint(10**10, 10**11)
    for body, fields in [(ADD, ["box", "delta"]), ({**HALF_MOVE, "to": box}, ["from", "to", "n"])]:
        for field in fields:
            await judge(caller, 12, {name: value for name, value in body.items() if name != field})
            await judge(caller, 12, {**body, field: 7 if isinstance(body[field], str) else False})
    await judge(caller, 10, {**ADD, "type": random.choice(["count", "clear", "swap"])})
    for message in ["null", {**ADD, "msg_id": True}, {**ADD, "in_reply_to": 0}]:
        await judge(caller, None, message)
    for fields in [{"delta": amount}, {"delta": -5}, {"box": ""}, {"note": "urgent"}]:
        op = await caller.call("n1", {"type": "add", "box": box, "delta": 1, **fields})
        check("serves", op.ok, f"The request {json.dumps(op.request)} is valid, but got {text(op.body)} (expected: add_ok).", op)
    for code, fields in [(10, {"type": ""}), (10, {"type": "ADD"}), (12, {"type": None}), (12, {"delta": 1.0}), (None, {"msg_id": None})]:
        await judge(caller, code, {**ADD, **fields})
    for what, fields in [
        ("the msg_id 0", {"msg_id": 0}), ("a msg_id that another client has used", {"msg_id": 0}),
        ("the amount 0", {"n": 0}), ("a negative amount", {"n": -5}), ("two equal boxes", {"to": "pears"}),
        ("a box called in_reply_to", {"to": "in_reply_to"}), ("a long name", {"to": "É " * 600}), ("a note of 70 kB", {"note": "x" * 70_000}),
    ]:
        sender = client()
        sender.send_text("n1", json.dumps({"src": sender.name, "dest": "n1", "body": {**HALF_MOVE, "to": box, **fields}}))
        await sleep(50)
        got = " and ".join([text(message["body"]) for message in sender.received()]) or "no response"
        check("serves", got == "move_ok", f"{sender.name}'s move with {what} is valid, but got {got} (expected: move_ok).", sender.received())
    happened(operations=30)
