"""Lookups among 24 nodes, some of them dead, and visitors that compete for the places in one bucket."""
from lib.chord_rings import at, configure, position, start_nodes
from lib.evidence import Exchange, happened
from lib.moments import latest_event
from lib.overlap import at_once
from lib.requests import describe, text
from sim import actor, actor_reply, actor_send, check, fault, heal, now, random, scenario, sleep, trace, view

CLOSEST, FEW, THREE, OLD = "finds-closest", "few-requests", "three-at-once", "keeps-old-contacts"
K, ALPHA = 4, 3


def closest(names, target):
    return sorted(names, key=lambda name: position(name) ^ target)[:K]


def bucket_of(owner, name):
    return (position(owner) ^ position(name)).bit_length() - 1


def buckets_for(owner, names):
    buckets = [[] for _ in range(16)]
    for name in names:
        if name != owner and len(buckets[bucket_of(owner, name)]) < K:
            buckets[bucket_of(owner, name)].append(name)
    return buckets


def buckets_on(name):
    return (view(name) or {}).get("buckets") or [[]] * 16


async def setup():
    nodes, caller = start_nodes(24)
    await configure(caller, {name: {"buckets": buckets_for(name, random.sample(nodes, 24))} for name in nodes})
    return nodes, caller


def requests_of(origin, since):
    calls = {m["body"].get("msg_id"): Exchange(m) for m in trace.messages(src=origin, type="find_node") if m["sent_at"] >= since}
    for message in trace.messages(dest=origin, type="find_node_ok"):
        if message["body"].get("in_reply_to") in calls:
            calls[message["body"].get("in_reply_to")].answer(message)
    return list(calls.values())


def judge_requests(context, calls, learned, target):
    """`learned(time)` returns the live candidates that the lookup knew at that time."""
    for index, call in enumerate(calls):
        asked = f"{context} asked {call.node} at {call.sent_at:,.0f} ms"
        again = call.node in [earlier.node for earlier in calls[:index]]
        check(FEW, not again, f"{asked} for a second time (expected: once).", witness=call.events[0])
        best = closest(learned(call.sent_at) | {call.node}, target)
        check(FEW, call.node in best, f"{asked}, although it knew the closer nodes {best} (expected: one of these).", call.events[0])
        waiting = [earlier for earlier in calls[:index] if (earlier.done_at or earlier.sent_at + 199) > call.sent_at]
        check(THREE, len(waiting) < ALPHA, f"{asked}, with {len(waiting)} requests under way (expected: at most 3 at once).", witness=call.events)


async def look_up(caller, origin, target, nodes, dead=(), situation=""):
    own = {name for bucket in buckets_on(origin) for name in bucket}
    op = await caller.call(origin, {"type": "lookup", "target": target}, timeout=4000)
    calls = requests_of(origin, op.sent_at)
    asked = {call.node for call in calls}

    def learned(time):
        return (own | {name for call in calls if call.ok and call.done_at <= time for name in call.body["nodes"]}) - set(dead)

    # Dead contacts can hide live ones, so after crashes a lookup can only return the best nodes that it has heard of.
    expected = closest(learned(now()) if dead else set(nodes) - {origin}, target)
    context, found = f"{situation}{at(origin)} looked up {target:,} at {op.sent_at:,.0f} ms, and", (op.body or {}).get("nodes")
    reason = f"{context} returned {found if op.ok else text(op.body)} (expected: {expected}, the closest live nodes by XOR distance)."
    if check(CLOSEST, found == expected, reason, witness=op):
        unasked = [name for name in expected if name not in asked]
        check(CLOSEST, not unasked, f"{context} returned {unasked} without asking them (expected: a response from each).", witness=op)
    judge_requests(context, calls, learned, target)
    first = len([call for call in calls if call.sent_at == calls[0].sent_at])
    check(THREE, first >= min(ALPHA, len(own)) or not calls, f"{context} began with {first} requests (expected: 3 at once).", witness=op)


@scenario("Lookups among 24 nodes", checks=[CLOSEST, FEW, THREE], seeds=1)
async def calm():
    nodes, caller = await setup()
    for origin in random.sample(nodes, 2):
        await look_up(caller, origin, position(origin) ^ random.randint(32768, 65535), nodes)
    await look_up(caller, "n1", position("n1"), nodes)
    happened(operations=27)


@scenario("The closest nodes have crashed", checks=[CLOSEST, FEW, THREE])
async def crashes():
    nodes, caller = await setup()
    origin = random.choice(nodes)
    target = position(origin) ^ random.randint(32768, 65535)
    for dead, situation in [
        (random.sample(closest(nodes, target), 2), "Two of the four closest nodes were down. "),
        (buckets_on(origin)[15] or ["n1"], "All four contacts in the target's bucket were down. "),
    ]:
        for name in dead:
            fault.kill(name)
        tables = {name: {"buckets": buckets_for(name, nodes)} for name in dead}
        await look_up(caller, origin, target, nodes, dead, situation)
        await heal(500)
        await configure(caller, tables)
    await look_up(caller, origin, target, nodes, (), "The crashed nodes were back. ")
    happened(kills=3)


@scenario("A node knows only one other node, or none", checks=[CLOSEST, FEW, THREE], seeds=1)
async def few_contacts():
    nodes, caller = start_nodes(4)
    await look_up(caller, "n1", 0, ["n1"], (), "n1 had no contacts. ")
    await configure(caller, {name: {"buckets": buckets_for(name, [other])} for name, other in zip(nodes, nodes[1:])})
    await look_up(caller, "n1", position("n2"), nodes, (), "Each node knew only the next one. ")
    happened(operations=5)


@scenario("Visitors compete for the places in n1's buckets", checks=[OLD], seeds=1)
async def visitors():
    start_nodes(1)
    names, dead = [f"v{number}" for number in range(1, 60)], set()
    a, b, c, d, e, f, g, h = [name for name in names if bucket_of("n1", name) == 15][:8]
    near = next(name for name in names if bucket_of("n1", name) == 14)
    for name in [a, b, c, d, e, f, g, h, near]:
        actor(name, lambda msg: msg["body"]["type"] != "ping" or msg["dest"] in dead or actor_reply(msg, {"type": "ping_ok"}))

    async def visit(senders, expected, situation, index=15):
        for name in senders:
            actor_send(name, "n1", {"type": "find_node", "target": 0, "msg_id": int(now())})
            await sleep(25)
        await sleep(600)
        bucket = buckets_on("n1")[index]
        ok = expected(bucket) if callable(expected) else bucket == expected
        wanted = "four different live contacts, with all the old live ones" if callable(expected) else expected
        reason = f"{situation}. At {now():,.0f} ms, n1's bucket {index} is {bucket} (expected: {wanted})."
        check(OLD, ok, reason, witness=[latest_event(), trace.messages(dest="n1", type="find_node")[-1]])

    def refilled(*kept):
        return lambda bucket: len(bucket) == len(set(bucket)) == K and set(kept) <= set(bucket) and not dead & set(bucket)

    await visit([a, b, a, c, d], [b, a, c, d], f"{a}, {b}, {a} again, {c} and {d} sent requests from distances of 32,768 or more")
    await visit([near], [near], f"{near} sent a request from a distance between 16,384 and 32,767", 14)
    await visit([a], [b, c, d, a], f"The known contact {a} sent a request while its bucket was full")
    await visit([e], [c, d, a, b], f"The newcomer {e} found the bucket full, and the oldest contact {b} was alive")
    dead.add(c)
    await visit([e], [d, a, b, e], f"The newcomer {e} found the bucket full, and the oldest contact {c} was dead")
    dead.add(d)
    await visit([f, g], refilled(a, b, e), f"The newcomers {f} and {g} arrived 25 ms apart, and the contact {d} was dead")
    before = buckets_on("n1")[15]
    dead.update(before[:1])
    await visit([h, h], refilled(h, *before[1:]), f"The newcomer {h} sent two requests 25 ms apart, and the oldest contact was dead")
    happened(messages=1)


@scenario("Two long lookups overlap, and then visits to two buckets", checks=[CLOSEST, OLD], seeds=1)
async def overlapping():
    (_, caller), peers = start_nodes(1), [f"v{number}" for number in range(1, 60)]
    targets = [position("v1") ^ 65535, position("v1") ^ random.randint(16384, 32767)]
    orders = {target: sorted(peers, key=lambda name: -(position(name) ^ target)) for target in targets}

    def respond(msg):
        if order := orders.get(msg["body"].get("target")):
            actor_reply(msg, {"type": "find_node_ok", "nodes": order[order.index(msg["dest"]) + 1:][:1]})

    for name in peers:
        actor(name, respond)
    await configure(caller, {"n1": {"buckets": buckets_for("n1", ["v1"])}})
    for op in await at_once([caller.call("n1", {"type": "lookup", "target": target}, timeout=8000) for target in targets], 0):
        expected = closest(peers, op.request["target"])
        reason = f"Two lookups overlapped, and each node named only the next closer one. {describe(op)} got {text(op.body)} (expected: {expected})."
        check(CLOSEST, op.ok and op.body.get("nodes") == expected, reason, witness=op)
    near, far = [random.sample([name for name in peers if bucket_of("n1", name) == index], K + 1) for index in (14, 15)]
    await configure(caller, {"n1": {"buckets": buckets_for("n1", near + far)}})
    for name in [near[K], far[K]]:
        actor_send(name, "n1", {"type": "find_node", "target": 0, "msg_id": 1})
    await sleep(600)
    found, expected = buckets_on("n1")[14:], [near[1:], far[1:]]
    reason = f"Newcomers reached the full buckets 14 and 15 together, and no ping got a response. At {now():,.0f} ms, the buckets are {found} "
    check(OLD, found == expected, f"{reason}(expected: {expected}).", witness=trace.messages(dest="n1")[-1])
    happened(operations=4)


@scenario("The same few visitors keep failing and returning", checks=[OLD], seeds=1)
async def returning():
    start_nodes(1)
    # The two nearest visitors have the distances 1 and 2 from n1.
    nearest, far = ["v69810", "v15843"], [f"v{number}" for number in range(60) if bucket_of("n1", f"v{number}") == 15][:6]
    expected, dead = buckets_for("n1", []), []
    for name in nearest + far:
        actor(name, lambda msg: msg["body"]["type"] != "ping" or msg["dest"] in dead or actor_reply(msg, {"type": "ping_ok"}))
    for name in nearest + random.choices(far, k=40):
        index, senders = bucket_of("n1", name), [name]
        bucket, before = expected[index], list(expected[index])
        dead[:] = bucket[:random.randint(0, 1)] if name not in bucket else []
        refreshed = [name]
        if name not in bucket and len(bucket) == K:
            oldest = bucket.pop(0)
            senders, refreshed = ([name, bucket[0]], [bucket[0], name]) if dead else ([name], [oldest])
        bucket[:] = [other for other in bucket if other not in refreshed] + refreshed
        for sender in senders:
            actor_send(sender, "n1", {"type": "find_node", "target": 0, "msg_id": 1})
            await sleep(125)
        await sleep(500)
        found = buckets_on("n1")[index]
        if len(senders) == 2 and found[2:] == senders:
            bucket[2:] = senders  # Overlapping requests may count in either order.
        reason = f"n1's bucket {index} was {before}, with the dead contacts {dead}. Then {' and '.join(senders)} sent find_node. "
        if not check(OLD, found == bucket, f"{reason}At {now():,.0f} ms, the bucket is {found} (expected: {bucket})."):
            break
    happened(messages=1)
