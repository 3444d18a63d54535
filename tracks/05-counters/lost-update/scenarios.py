"""Nodes add donations to one total in lin-kv."""
from lib.crdts import add_against_rival
from lib.evidence import happened
from lib.requests import describe, text
from lib.searches import miscounted_read, never, never_at_rest, unanswered
from sim import check, client, cluster, constant, fault, figure, gather, heal, now, random, scenario, search, service
from sim import start, trace, uniform, wait_for

# Each failed attempt means that another add succeeded. So one of 12 adds needs at most 12 attempts of 4 messages, which
# take 12 * 4 * 15 = 720 ms. The rest is room for backoff.
RESPONSE_MS = 2000
CHECKS = ["total", "answered"]


async def set_up(nodes, latency):
    names, caller = cluster(nodes=nodes, latency=latency), client()
    await caller.call(service("lin-kv"), {"type": "write", "key": "total", "value": 100})
    return names, caller


async def add_together(caller, before, adds, crashing=None):
    """Sends all (node, delta) pairs at once and checks the total. Returns the operations and the new total."""
    ops = await gather(*[caller.call(node, {"type": "add", "delta": n}, timeout=RESPONSE_MS) for node, n in adds])
    allowed = {before}
    for op in ops:
        reason = f"{describe(op)} got {text(op.body)} (expected: add_ok within 2 s)."
        check("answered", op.ok or op.node == crashing, reason, op)
        raised = {total + op.request["delta"] for total in allowed}
        allowed = raised if op.ok else allowed | raised
    read = await caller.call("lin-kv", {"type": "read", "key": "total"})
    total, confirmed = read.body["value"], sum([op.request["delta"] for op in ops if op.ok])
    reason = f"The total was {before}, and the nodes acknowledged adds of {confirmed} in all. "
    reason += f"At {read.sent_at:,.0f} ms, lin-kv held {total} (expected: {before + confirmed})."
    check("total", total in allowed, reason, [*ops, read])
    return ops, total if total in allowed else before


@scenario("Two nodes add at the same time", checks=CHECKS, seeds=1)
async def two_adds():
    _, caller = await set_up(2, constant(10))
    await add_together(caller, 100, [("n1", 5), ("n2", 20)])
    happened(operations=4)


@scenario("Twelve adds compete for the total", checks=CHECKS)
async def contention():
    nodes, caller = await set_up(3, uniform(5, 15))
    ops, _ = await add_together(caller, 100, [(node, random.randint(1, 3)) for node in nodes * 4])
    requests = [message for message in trace.messages(dest="lin-kv") if message["src"] in nodes]
    figure("store requests per add", round(len(requests) / len(ops), 1))
    figure("slowest add", round(max([op.took() if op.ok else RESPONSE_MS for op in ops])), "ms", at_most=RESPONSE_MS)
    happened(operations=12)


@scenario("Another writer changes the total after each of n1's reads", checks=CHECKS, seeds=1)
async def unlucky():
    _, caller = await set_up(1, constant(10))
    rival, raised = client(), []

    async def interfere():
        # The time limit and the client's long timeout leave room for any backoff.
        while len(raised) < 30 and await wait_for(sent="read_ok", src="lin-kv", dest="n1") and now() < 3000:
            old = 100 + len(raised)
            op = await rival.call("lin-kv", {"type": "cas", "key": "total", "from": old, "to": old + 1})
            if not op.ok:
                break
            raised.append(op)

    start(interfere())
    op = await caller.call("n1", {"type": "add", "delta": 50}, timeout=60000)
    read = await caller.call("lin-kv", {"type": "read", "key": "total"})
    total, expected = read.body["value"], 150 + len(raised)
    story = f"Another writer raised the total of 100 by {len(raised)}, in steps of 1. "
    story += f"{describe(op)} got {text(op.body)}"
    if check("answered", op.ok, f"{story} (expected: add_ok).", op):
        check("total", total == expected, f"{story}, but lin-kv holds {total} (expected: {expected}).", read)
    happened(operations=3)


@scenario("A node crashes in the middle of an add", checks=CHECKS)
async def crash():
    nodes, caller = await set_up(3, uniform(5, 15))
    victim = random.choice(nodes)
    fault.crash(victim, after="send", nth=random.randint(1, 2))
    _, total = await add_together(caller, 100, [(node, random.randint(1, 50)) for node in nodes], crashing=victim)
    await heal(50)
    await add_together(caller, total, [(node, 10) for node in nodes])
    happened(kills=1)


@scenario("Another writer is faster more than 100 times", checks=["total"], seeds=1)
async def long_contention():
    await add_against_rival("lin-kv", "total")
    happened(operations=3)


@search("n1 and n2 add at the same time, and each client reads the total")
def two_adds_in_all_orders():
    cluster(nodes=2)
    store = service("lin-kv")
    search.request("setup", store, {"type": "write", "key": "total", "value": 100}, first=True)
    for caller, name, delta in [("c1", "n1", 1), ("c2", "n2", 2)]:
        search.request(caller, name, {"type": "add", "delta": delta})
        search.request(caller, store, {"type": "read", "key": "total"})
    never("total", lambda state: miscounted_read(state, 100, lambda response: response["value"]))
    never_at_rest("answered", unanswered)
