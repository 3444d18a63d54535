"""Nodes find out which of the others have crashed. Every second, each node pings one of them."""
from lib.evidence import group, happened, most_within
from lib.requests import describe, text
from sim import check, client, cluster, constant, exponential, fault, heal, net, now, random, scenario, sleep, wait_for
from sim import gather, measure, trace, view, watch

TURN_MS = 1000
# A pass over the 7 other nodes takes 7 turns. A node that is first in one pass and last in the next waits 13 turns for
# its next ping, and a turn takes a second: 14 s. With 15 other nodes it is 30 s. 10 ms are to spare.
FOUND_MS, FOUND_OF_16_MS = 14 * TURN_MS + 10, 30 * TURN_MS + 10
# One message in ten is lost, and one of 16 nodes is down. A ping or its response is lost with 1 - 0.9^2 = 19%. The way
# over a helper fails with 1 - 0.9^4 = 34%, and in 21% of all turns one of the three helpers is down. So a turn suspects
# a live node with 0.19 x (0.79 x 0.34^3 + 0.21 x 0.34^2) = 1.1%: 5 times in 450 turns, and above 20 in 1 of 10^7 runs.
FALSE_MAX = 20
# Four messages are usual: a ping and its response, and in one turn of four 3 requests to helpers with what they cause.
RATE_MAX = 6
# On average, one of the 15 others pings a node within a second. Helpers can add 3. Above 12 it is 1 of 500,000 runs.
PINGS_MAX = 12


def judge_rate(nodes):
    rate = 1000 * trace.stats()["sent"] / len(nodes) / now()
    reason = f"Each node sent {rate:.1f} messages a second on average (expected: at most {RATE_MAX})."
    check("message-rate", rate <= RATE_MAX, reason)


def explain_load():
    """Fails `spread-out` with the kinds of requests that the busiest node has received."""
    delivered = [message for message in trace.messages() if message["delivered"]]
    busiest = max(group(delivered, lambda message: message["dest"]).values(), key=len)
    kinds = [message["body"].get("type") for message in busiest]
    reason = f"{busiest[0]['dest']} received {len(busiest)} messages, more than twice the average of "
    reason += f"{len(delivered) / 16:.0f}. Of these, {kinds.count('ping')} were `ping` and {kinds.count('ping_req')} "
    check("spread-out", False, reason + "were `ping_req`.", busiest[:20])


@scenario("Two of eight nodes crash, and restart later", checks=["finds-dead", "comes-back", "helper", "message-rate"])
async def crashes():
    nodes, visitor = cluster(nodes=8, latency=constant(20)), client()
    helper, first, second = random.sample(nodes, 3)
    request = {"type": "ping_req", "target": first}
    await sleep(random.randint(1000, 2000))
    op = await visitor.call(helper, request, timeout=2000)
    reason = f"{describe(op)} got {text(op.body)}. {first} was up, so ping_req_ok was expected within 800 ms."
    check("helper", op.ok and op.body.get("target") == first and op.took() <= 800, reason, op)
    fault.power_cut([first, second])
    found_at = now() + FOUND_MS
    if await wait_for(sent="ping_req", timeout=10_000):
        asked = trace.messages(type="ping_req")[-1]
        node, target = asked["src"], asked["body"].get("target")
        # Before it asked for help, the node pinged the target itself. That was the beginning of its turn.
        for ping in trace.messages(src=node, dest=target, type="ping")[-1:]:
            await sleep(ping["sent_at"] + TURN_MS + 10 - now())
            reason = f"{target} was down. {node} pinged it at {ping['sent_at']:,.0f} ms, and didn't suspect it 1 s later."
            check("finds-dead", target in view(node)["suspects"], reason, ping)
    op = await visitor.call(helper, request, timeout=2000)
    reason = f"{describe(op)} got {text(op.body)}, but {first} was down (expected: no response)."
    check("helper", op.body is None, reason, op)
    await sleep(found_at - now())
    watch()
    await sleep(7 * TURN_MS)
    check.always("finds-dead", field="suspects", one_of=[sorted([first, second])])
    judge_rate(nodes)
    await heal(FOUND_MS)
    check.eventually("comes-back", field="suspects", one_of=[[]], within=FOUND_MS)
    happened(kills=2)


@scenario("The link between two of 16 nodes is cut", checks=["cut-link", "spread-out"], seeds=2)
async def cut_link():
    nodes = cluster(nodes=16, latency=exponential(20))
    net.cut(*random.sample(nodes, 2))
    watch()
    await sleep(16 * TURN_MS)
    check.always("cut-link", field="suspects", one_of=[[]])
    for node, pings in group(trace.messages(type="ping"), lambda ping: ping["dest"]).items():
        most, begin = most_within(TURN_MS, [ping["sent_at"] for ping in pings])
        reason = f"{node} got {most} pings within a second, from {begin:,.0f} ms on (expected: at most {PINGS_MAX})."
        check("spread-out", most <= PINGS_MAX, reason, pings[:20])
    happened(cuts=1)


@scenario(
    "One of 16 nodes is down, and one message in ten is lost",
    checks=["finds-dead", "false-suspicions", "message-rate", "spread-out"],
)
async def lossy():
    nodes, false, before = cluster(nodes=16, latency=exponential(20)), [], []
    down = nodes.pop(random.randrange(16))
    fault.kill(down)
    net.loss(1, 10)
    while now() < 32 * TURN_MS:
        await sleep(TURN_MS // 2)
        suspects = [(node, name) for node in nodes for name in view(node)["suspects"]]
        false += [f"{node} suspected {name}" for node, name in suspects if name != down and (node, name) not in before]
        before = suspects
        for node in nodes if now() > FOUND_OF_16_MS else []:
            reason = f"{down} crashed at 0 ms, but at {now():,.0f} ms {node} didn't suspect it (expected: after 30 s)."
            check("finds-dead", (node, down) in suspects, reason)
    reason = f"Live nodes were suspected {len(false)} times (expected: at most {FALSE_MAX}). The last: {false[-1:]}."
    check("false-suspicions", len(false) <= FALSE_MAX, reason)
    judge_rate(nodes)
    if measure.load_balance(at_most=2)["valid"] is False:
        explain_load()
    check.load_balance("spread-out", at_most=2)
    happened(faults=1)


@scenario("A helper pings a node that needs 700 ms to respond", checks=["helper"], seeds=1)
async def slow_target():
    nodes, visitor = cluster(nodes=8, latency=constant(20)), client()
    helper, target = random.sample(nodes, 2)
    net.link(target, helper, constant(680))
    op = await visitor.call(helper, {"type": "ping_req", "target": target}, timeout=2000)
    reason = f"{describe(op)} got {text(op.body)}. {target} responds to a ping after 700 ms, and a helper must wait 800 ms."
    check("helper", op.ok, reason, op)
    happened(operations=1)


def judge_helpers(node, target):
    """In a turn without a response, a node asks three different helpers, and the target isn't one of them."""
    asked = [sent for sent in trace.messages(src=node, type="ping_req") if sent["body"].get("target") == target]
    turn = [sent for sent in asked if sent["sent_at"] < asked[0]["sent_at"] + TURN_MS / 2]
    helpers = [sent["dest"] for sent in turn]
    reason = f"{node} asked {' and '.join(helpers) or 'nobody'} to ping {target} "
    reason += f"(expected: 3 different helpers, and not {target} itself)."
    check("false-suspicions", len(set(helpers)) >= 3 and target not in helpers, reason, turn)


@scenario(
    "A suspected node is back, but one node reaches it only through helpers. Later, these need 700 ms",
    checks=["comes-back", "cut-link", "false-suspicions"],
)
async def only_through_helpers():
    nodes = cluster(nodes=5, latency=constant(20))
    node, target, *helpers = random.sample(nodes, 5)
    # With 4 other nodes, two pings to the same node are at most 7 turns apart, and a turn takes a second.
    pass_ms = 8 * TURN_MS + 10
    isolation = net.isolate(target)
    await sleep(pass_ms)
    for name in [node, *helpers]:
        judge_helpers(name, target)
    net.heal(isolation)
    net.cut(node, target)
    await sleep(pass_ms)
    reason = f"{node} still suspected {target} at {now():,.0f} ms, although its helpers could reach {target} for 8 s."
    if check("comes-back", target not in view(node)["suspects"], reason, trace.messages(dest=node, type="ping_req_ok")):
        for helper in helpers:
            net.link(target, helper, constant(640))  # The other three messages take 20 ms each.
        for _ in range(16):
            await sleep(TURN_MS / 2)
            reason = f"{node} suspected {target} at {now():,.0f} ms, although its helpers respond after 700 ms."
            asked = trace.messages(src=node, type="ping_req")[-3:]
            check("cut-link", target not in view(node)["suspects"], reason, asked)
    happened(cuts=2)


@scenario("n1 helps with many pings at once, and loses all its peers twice", checks=["helper", "comes-back", "spread-out", "finds-dead"], seeds=1)
async def alone():
    peers, visitor = cluster(nodes=5, latency=constant(20))[1:], client()
    for op in await gather(*[visitor.call("n1", {"type": "ping_req", "target": name}) for name in random.sample(peers, 3)]):
        reason = f"{describe(op)} got {text(op.body)} (expected: ping_req_ok with the same target). Three requests were open at once."
        check("helper", op.ok and op.body.get("target") == op.request["target"], reason, op)
    fault.power_cut(peers)
    await sleep(65 * TURN_MS)
    pings = [ping for ping in trace.messages(src="n1", type="ping") if ping["sent_at"] > now() - 40 * TURN_MS]
    recent = {ping["dest"] for ping in pings if ping["sent_at"] > now() - 8 * TURN_MS}
    reason = f"n1's 4 peers were down for a minute. In its last 8 turns, it pinged {len(recent)} of them (expected: all, because they can restart)."
    if check("comes-back", len(recent) == 4, reason, pings[-8:]):
        # Nine random passes have the same order in 1 of 24^8 runs.
        targets = [ping["dest"] for ping in pings]
        check("spread-out", targets[4:] != targets[:-4], "n1 pinged its peers in the same order in every pass (expected: a new order).", pings)
    await heal(0)
    for op in await gather(*[visitor.call("n1", {"type": "ping_req", "target": "n2"}) for _ in range(20)]):
        reason = f"{describe(op)} got {text(op.body)} (expected: ping_req_ok). n2 was up, and 20 requests were open at once."
        check("helper", op.ok, reason, op)
    for name, expected, state in [("comes-back", [], "up"), ("finds-dead", peers, "down")]:
        for peer in expected:
            fault.kill(peer)
        await sleep(9 * TURN_MS)
        found = view("n1")["suspects"]
        check(name, found == expected, f"At {now():,.0f} ms, n1's peers had been {state} again for 9 s. It suspected {found} (expected: {expected}).")
    happened(kills=8)
