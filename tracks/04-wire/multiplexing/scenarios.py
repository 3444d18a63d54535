"""Nodes call each other's method `echo`, which returns a value after a chosen time."""
import json

from lib.connections import FrameClient, WHOLE_SEGMENTS, bytes_between, check_echo, connections_of, describe_call, echo, linked_cluster
from lib.evidence import happened
from lib.inputs import numbers
from lib.requests import open_loop, text
from sim import activity, check, client, cluster, constant, fault, gather, heal, net, now, random, scenario, sleep, start, uniform, unpack


def shared_id(op):
    """A sentence about the call's correlation ID if another request had it too, or ""."""
    data, requests = bytes_between(op.node, op.request["to"]), []
    while len(data) >= 4 and len(data) >= (end := 4 + unpack(data[:4])):
        frame, data = json.loads(data[4:end].decode()), data[end:]
        requests += [frame] if isinstance(frame, dict) and "method" in frame else []
    ids = [request.get("id") for request in requests]
    for request in requests:
        if request.get("args") == op.request["args"] and ids.count(request.get("id")) > 1:
            return f"{op.node} sent several requests with the ID {request.get('id')}, but each call needs a new ID. "
    return ""


@scenario("A fast call overtakes a slow one", checks=["right-response"])
async def overtaking():
    linked_cluster(2)
    caller = client()
    slow = start(echo(caller, "n1", "n2", "slow", 200))
    await sleep(60)
    fast = await echo(caller, "n1", "n2", "fast", 10)
    check_echo("right-response", await slow)
    check_echo("right-response", fast)
    happened(operations=2)


@scenario("Both ends make calls on one connection", checks=["right-response", "parallel"])
async def both_ends():
    nodes, caller = linked_cluster(2), client()
    await echo(caller, "n1", "n2", "connect")
    values = random.sample(range(1, 1000), 22) + [0, None]

    async def one_call(i):
        return await echo(caller, nodes[i % 2], nodes[1 - i % 2], values[i], random.randint(0, 200), timeout=4000)

    for op in await open_loop(len(values), 10, one_call):
        right = op.ok and op.body.get("result") == op.request["args"]["value"]
        check_echo("right-response", op, "" if right else shared_id(op))
        if op.ok:
            # A round trip takes 40 ms, and sending a frame about 1 ms.
            ms = op.request["args"]["ms"]
            reason = f"{describe_call(op)} took {op.took():,.0f} ms, but its method needs {ms} and the round trip 40."
            check("parallel", op.took() <= ms + 70, reason, witness=op)
    happened(operations=25)


@scenario("A peer sends frames that belong to no call", checks=["right-response"])
async def stray_frames():
    linked_cluster(1)
    peer = await FrameClient("n1").connect()
    for frame in [{"id": 99, "result": 0}, {"pong": 1}, {}, {"id": 7, "method": "echo", "args": {"value": 5, "ms": 0}}]:
        peer.send(frame)
        await sleep(20)
    reason = "c1 sent a response with an unknown ID, a pong frame, the empty frame {} and then a request. n1 didn't serve the request."
    check("right-response", len(peer.received("result")) == 1, reason, witness=connections_of(peer.name))
    calling = start(echo(client(), "n1", peer.name, "done"))
    await sleep(20)
    for request in peer.received("method"):
        peer.send({"id": request.get("id"), "part": "do", "last": False})
        await sleep(20)
        peer.send({"id": request.get("id"), "result": "done"})
    check_echo("right-response", await calling, "c1 sent a frame with the call's ID but no `result`, then the response. ")
    activity(peer.conn is not None, "n1 refused the connection.")


@scenario("Connections break while calls are open", checks=["fails-on-reset", "right-response"])
async def broken():
    linked_cluster(3, uniform(10, 30))
    caller = client()
    unaffected = start(echo(caller, "n1", "n3", "other channel", 800))
    for break_connection in [lambda: net.reset("n1", "n2"), lambda: fault.kill("n2")]:
        calls = [start(echo(caller, "n1", "n2", i, 500, timeout=1000)) for i in range(3)]
        await sleep(random.randint(100, 300))
        break_connection()
        broke_at = now()
        for op in await gather(*calls):
            reason = f"The connection broke at {broke_at:,.0f} ms. {describe_call(op)} got {text(op.body)} "
            failed = op.body is not None and op.code == 0 and op.done_at <= broke_at + 50
            check("fails-on-reset", failed, reason + "(expected: a ConnectionError within 50 ms).", witness=op)
        await heal(50)
        check_echo("right-response", await echo(caller, "n1", "n2", "new channel"))
    check_echo("right-response", await unaffected, "Only the channel to n2 closed, so calls on other channels must go on. ")
    happened(kills=1)


@scenario("One call takes over a minute beside more than 100 others, and equal calls repeat", checks=["right-response"], seeds=1)
async def many_calls():
    cluster(nodes=2, latency=constant(20), workers=512)
    for source, dest in [("n1", "n2"), ("n2", "n1")]:
        net.link(source, dest, chunk=WHOLE_SEGMENTS)
    caller, values = client(), numbers(110)
    # A node with keep-alive would reset a silent channel, so short calls keep it in use.
    start(open_loop(22, 3000, lambda i: echo(caller, "n1", "n2", i)))
    calls = [echo(caller, "n1", "n2", value, 100 if i else 65_000, timeout=66_000) for i, value in enumerate(values)]
    for op in await gather(*calls):
        check_echo("right-response", op, f"Any number of calls can be open, and this method needs {op.request['args']['ms']:,} ms. ")
    peer = await FrameClient("n1").connect()
    for id in range(2):
        peer.frames.clear()
        peer.send({"id": id, "method": "echo", "args": {"value": "", "ms": 0}})
        calls = [start(echo(caller, "n1", peer.name, [])) for _ in range(2)]
        await sleep(20)
        requests, responses = peer.received("method"), peer.received("result")
        reason = f"n1 had to make two equal calls to {peer.name}, and to serve its request with ID {id}. "
        reason += f"It sent {len(requests)} requests and {len(responses)} responses (expected: 2 and 1)."
        check("right-response", (len(requests), len(responses)) == (2, 1), reason, connections_of(peer.name))
        for request in requests:
            peer.send({"id": request.get("id"), "result": []})
        for op in await gather(*calls):
            check_echo("right-response", op)
    happened(operations=110)
