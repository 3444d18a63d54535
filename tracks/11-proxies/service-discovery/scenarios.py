"""Instances fail, leave and restart. A few requests in a row show which of them a gateway lists."""
from lib.evidence import happened
from lib.gateways import chosen_ms, configure, expect, fetch, forwarded, request_id, respond, start_gateways, status_of
from lib.inputs import large
from sim import actor_send, check, client, clock, figure, gather, heal, net, now, random, scenario, sleep, start, trace
from sim import uniform

SERVICES = {"users": ["b1", "b2"], "orders": ["b3"]}
# With one lost heartbeat, 1,000 ms pass between two others. Even the shortest TTL tolerates that.
TTL_MIN, TTL_MAX = 1100, 2500
DEAD, LIVE = "drops-dead-instances", "uses-live-instances"
CHECKS = [DEAD, LIVE, "clean-leave", "stays-away", "right-status"]
samples, ttls = [], {}


async def setup(count, latency=None):
    nodes = start_gateways(count, ["b1", "b2", "b3"], respond, latency)
    await configure(nodes, routes={f"/{service}": service for service in SERVICES})
    ttls.update({node: chosen_ms(node, "TTL_MS", 1500, (TTL_MIN, TTL_MAX), DEAD) for node in nodes})
    return nodes


def announce(nodes, instance, kind="heartbeat", incarnation=1):
    service = "users" if instance in SERVICES["users"] else "orders"
    for node in nodes:
        actor_send(instance, node, {"type": kind, "service": service, "incarnation": incarnation})


async def keep_alive(nodes, instance):
    while True:
        announce(nodes, instance)
        await sleep(500)


async def sample(node, at, service="users"):
    """The gateway takes its instances in turn, so one request per instance reaches all of them."""
    await sleep(max(0, at - now()))
    ops = await gather(*[fetch(node, f"/{service}") for _ in SERVICES[service]])
    if len({op.sent_at for op in ops}) > 1:  # The hunt has delayed a request, so the list may have changed in between.
        return await sample(node, at, service)
    samples.append((service, ops))


def state_at(time, messages, ttl):
    """The check that applies to an instance after these messages, and the reason. It is None at a boundary."""
    lowest, expires_at, name, reason = 1, None, DEAD, "no heartbeat of it had arrived"
    for at, _, body in [message for message in messages if message[0] <= time]:
        if at == time:
            return None, ""
        if body["incarnation"] >= lowest:
            is_leave = body["type"] == "leave"
            lowest, expires_at = body["incarnation"] + int(is_leave), at + ttl
            name = "clean-leave" if is_leave else LIVE
            reason = f"its last valid message was a {body['type']} of incarnation {body['incarnation']} at {at:,.0f} ms"
        elif name == "clean-leave" and body["type"] == "heartbeat":
            name, reason = "stays-away", f"{reason}. The heartbeat at {at:,.0f} ms was sent before that leave"
        elif name == LIVE and body["type"] == "heartbeat" and at > expires_at:
            reason += f". The heartbeat at {at:,.0f} ms had a lower incarnation, which doesn't count even after the TTL"
    if name == LIVE and time >= expires_at - 2:
        name = DEAD if time > expires_at + 2 else None
    return name, reason


def judge(nodes):
    sent, arrived = forwarded(nodes), {}
    for message in trace.messages(type="heartbeat") + trace.messages(type="leave"):
        for copy in message["delivered"]:
            link = (message["src"], message["dest"])
            arrived.setdefault(link, []).append((copy["at"], copy["event"], message["body"]))
    for service, ops in samples:
        node, at, states = ops[0].node, ops[0].sent_at, []
        used = [copy["dest"] for op in ops for copy in sent.get(request_id(op.request), [])]
        for instance in used:
            reason = f"At {at:,.0f} ms, {node} sent a request for {service} to {instance}, which runs another service."
            check(LIVE, instance in SERVICES[service], reason, ops)
        for instance in SERVICES[service]:
            name, reason = state_at(at, sorted(arrived.get((instance, node), [])), ttls[node])
            states.append(name)
            if name is not None:
                action = f"{node} {'skipped' if name == LIVE else 'sent a request to'} {instance}"
                check(name, (instance in used) == (name == LIVE), f"At {at:,.0f} ms, {action}, but {reason}.", ops)
        if LIVE not in states and None not in states:
            reason = f"No instance of {service} was live, so the client should get status 503 (service unavailable)."
            expect("right-status", status_of(ops[0]) == 503, ops[0], reason)
    happened(operations=6)


@scenario("b2 loses its network connection, and returns later", checks=[DEAD, LIVE], seeds=1)
async def lost_instance():
    nodes = await setup(1)
    for instance in ["b1", "b2", "b3"]:
        start(keep_alive(nodes, instance))
    await sample("n1", 50)
    net.isolate("b2")
    await gather(sample("n1", ttls["n1"] - 20), sample("n1", ttls["n1"] + 30))
    await heal(0)
    await sample("n1", now() + 520)
    judge(nodes)


@scenario("Heartbeats and leaves arrive in the wrong order", checks=CHECKS, seeds=1)
async def wrong_order():
    nodes = await setup(1)
    beat, leave = "heartbeat", "leave"
    for instance, messages in [
        ("b2", [(beat, 1), (leave, 1), (beat, 1), (beat, 2), (leave, 1), (beat, 4), (beat, 3), (leave, 3)]),
        ("b1", [(leave, 1), (beat, 1), (beat, 2), (leave, 3), (leave, 2), (beat, 3)]),
    ]:
        for kind, incarnation in messages:
            announce(nodes, instance, kind, incarnation)
            await sample("n1", now() + 20)
    await sleep(500)
    announce(nodes, "b2", beat, 3)  # This must not renew the entry of incarnation 4.
    await sample("n1", now() + ttls["n1"] - 100)
    await sleep(500)
    for instance in SERVICES["users"]:
        announce(nodes, instance, beat, 3)  # The gateway must remember incarnations for longer than the TTL.
    await sample("n1", now() + 20)
    judge(nodes)


@scenario("b2 starts again with another service", checks=[LIVE], seeds=1)
async def new_service():
    await setup(1)
    for incarnation, service, other in [(1, "users", "orders"), (2, "orders", "users")]:
        actor_send("b2", "n1", {"type": "heartbeat", "service": service, "incarnation": incarnation})
        await sleep(20)
        reason = f"b2 was the only instance, and its latest heartbeat named the service {service}"
        for path, status in [(service, 200), (other, 503)]:
            op = await fetch("n1", f"/{path}")
            expect(LIVE, status_of(op) == status, op, f"{reason} (expected: status {status}).")
    happened(operations=4)


@scenario("Instances restart on a slow network, then all fail while the clocks jump", checks=CHECKS)
async def restarts():
    nodes = await setup(2, uniform(1, 200))

    async def run_instance(instance):
        for incarnation in range(1, 4):
            for kind in ["heartbeat", "heartbeat", "leave"]:
                announce(nodes, instance, kind, incarnation)
                await sleep(random.randint(0, 200))
        announce(nodes, instance, "heartbeat", 4)

    load = [sample(nodes[i % 2], 100 * i + 100, random.choice(list(SERVICES))) for i in range(10)]
    await gather(*load, *[run_instance(instance) for instance in ["b1", "b2", "b3"]])
    await sample("n2", now() + 210, "orders")
    for kind in ["leave", "heartbeat"]:
        announce(nodes, "b3", kind, 4)
        await sample("n1", now() + 210, "orders")
    for node in nodes:
        clock.jump(node, -10_000)
    await gather(*[sample(node, now() + ttls[node]) for node in nodes])
    judge(nodes)


@scenario("b3 loses several heartbeats in a row, and later fails", checks=[DEAD, LIVE, "right-status"], seeds=1)
async def lost_heartbeats():
    nodes, ages = await setup(1), []
    for gap in [1500, 2000, 3000, None]:
        announce(nodes, "b3")
        sent_at = now()
        if gap is None:
            await sleep(10)
            net.isolate("b3")
        ages.append(list(range(50, gap or TTL_MAX + 250, 250)))
        await gather(sleep(gap or 0), *[sample("n1", sent_at + age, "orders") for age in ages[-1]])
    judge(nodes)
    statuses = [status_of(ops[0]) for _, ops in samples]
    alive = [age for period in ages[:-1] for age in period]
    refused, wasted = statuses[:len(alive)].count(503), statuses.count(504)
    figure("requests refused while b3 worked", refused, optimum=sum(age > TTL_MAX for age in alive))
    figure("requests sent to b3 after it failed", wasted, optimum=sum(age < TTL_MIN for age in ages[-1]))


@scenario("Over 100 other instances come and go before a late heartbeat, and b1 keeps returning", checks=CHECKS, seeds=1)
async def many_instances():
    SERVICES["user"] = [f"worker{number}" for number in range(12)]
    nodes, others = await setup(1), [client(f"worker{number}") for number in range(large(102))]
    announce(nodes, "b2", "leave")
    await sleep(610_000)
    announce(nodes, "b1")
    await sample("n1", now() + 20)
    for kind in ["heartbeat", "leave"]:
        for other in others:
            other.send("n1", {"type": kind, "service": "user" if other.name in SERVICES["user"] else "reports", "incarnation": 1})
        announce(nodes, "b2")
        await sample("n1", now() + 20)
        await sample("n1", now(), "user")
    for number in (9, 255, 65_535, 2**32 - 1):
        for kind, step in [("heartbeat", 0), ("heartbeat", 0), ("heartbeat", 1), ("leave", 1), ("leave", 1)]:
            announce(nodes, "b1", kind, number + step)
            await sample("n1", now() + 20)
            if step == 0:
                await sample("n1", now() + ttls["n1"])
    judge(nodes)
