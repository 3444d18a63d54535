"""Banks send each other money over ordered channels, while clients start snapshots."""
from lib.evidence import group, happened, limited
from lib.inputs import large, names
from lib.outages import LONG_MS
from lib.staged import check_stage, conclude
from sim import actor, client, cluster, constant, fault, gather, heal, net, random, scenario, sleep, trace, uniform

CHECKS = ["money-adds-up", "finishes", "one-marker"]


def start_banks(count, latency, slow=()):
    nodes = cluster(nodes=count)
    actor("auditor", lambda msg: None)
    for a, b in [(a, b) for a in nodes for b in nodes if a != b]:
        net.link(a, b, latency, ordered=True, reliable=True)
    for a, b, ms in slow:
        net.link(a, b, constant(ms))
    return nodes


def pay(at, node, to, amount):
    return at, node, {"type": "pay", "to": to, "amount": amount}


def snapshot(at, node, id):
    return at, node, {"type": "snapshot", "id": id}


def expected_part(arrivals, id):
    """Replays what a node received. Returns the message that began its recording, and what it should report."""
    balance, first, in_flight, closed = 1000, None, [], []
    for message in arrivals:
        body = message["body"]
        if body["type"] in ("snapshot", "marker") and body.get("id") == id:
            first = first or message
            closed += [message["src"]] if body["type"] == "marker" else []
        elif first is None:
            balance += {"pay": -1, "transfer": 1}.get(body["type"], 0) * body.get("amount", 0)
        elif body["type"] == "transfer" and message["src"] not in closed:
            in_flight.append(message)
    return first, balance, in_flight


def judge_markers(node, id, first, nodes, markers):
    at = first["delivered"][0]["at"]
    for peer in [peer for peer in nodes if peer != node]:
        sent = [marker for marker in markers if (marker["src"], marker["dest"]) == (node, peer)]
        times = " and ".join([f"at {marker['sent_at']:,.0f} ms" for marker in sent])
        reason = f"{node} first heard of snapshot {id} at {at:,.0f} ms, from {first['src']}. It sent {peer} "
        reason += f"{f'a marker {times}' if sent else 'no marker'} (expected: one marker, at once)."
        check_stage("one-marker", len(sent) == 1 and sent[0]["cause"] == first["delivered"][0]["event"], reason, [first] + sent)


def judge_report(node, id, part, reports, markers, total):
    first, balance, in_flight = part
    arrived = [marker for marker in markers if marker["dest"] == node and marker["delivered"]]
    last = max([marker["delivered"][0]["at"] for marker in arrived], default=0)
    own = [report for report in reports if report["src"] == node]
    for report in own[:1]:
        body, amounts = report["body"], [message["body"]["amount"] for message in in_flight]
        reason = f"For snapshot {id}, {node} reported the balance {body['balance']} and {body['in_flight']} in flight "
        reason += f"at {report['sent_at']:,.0f} ms. "
        reason += f"Expected: {balance}, its balance at {first['delivered'][0]['at']:,.0f} ms, and {amounts}, the transfers that "
        reason += f"arrived after that and ahead of their channel's marker. {total}"
        right = isinstance(body["in_flight"], list) and sorted(body["in_flight"], key=str) == sorted(amounts, key=str)
        # Transfers can arrive after a report that came too early, and the picture should show the report.
        earlier = [event for message in in_flight for event in message["events"] if event < report["event"]]
        check_stage("money-adds-up", right and body["balance"] == balance, reason, earlier + [report])
    times = [round(report["sent_at"]) for report in own]
    reason = f"{node} got its last marker of snapshot {id} at {last:,.0f} ms, and "
    reason += f"{f'reported at the times {times}' if own else 'never reported'} (expected: one report, at that time)."
    check_stage("finishes", len(own) == 1 and abs(own[0]["sent_at"] - last) <= 2, reason, arrived + own)


def describe_total(reports, nodes):
    bodies = [report["body"] for report in reports]
    if len(bodies) != len(nodes) or not all(isinstance(body["in_flight"], list) for body in bodies):
        return ""
    amounts = [amount for body in bodies for amount in [body["balance"]] + body["in_flight"]]
    total = sum(amount for amount in amounts if isinstance(amount, int))
    return f"All reports add up to {total:,}, and the banks own {1000 * len(nodes):,}."


def judge(nodes, ids):
    messages = trace.messages()
    arrived = sorted([message for message in messages if message["delivered"]], key=lambda message: message["delivered"][0]["event"])
    arrivals = group(arrived, lambda message: message["dest"])
    by_id = group(messages, lambda message: (message["body"]["type"], str(message["body"].get("id"))))
    for id in ids:
        markers, reports = by_id.get(("marker", id), []), by_id.get(("report", id), [])
        parts = {node: expected_part(arrivals.get(node, []), id) for node in nodes}
        started = [node for node in nodes if parts[node][0]]
        for node in started:
            judge_markers(node, id, parts[node][0], nodes, markers)
        for node in started:
            judge_report(node, id, parts[node], reports, markers, describe_total(reports, nodes))
    conclude(CHECKS)


async def play(nodes, steps, settle_ms):
    caller = client()

    async def request(at, node, body):
        await sleep(at)
        await caller.call(node, body)

    async def work():
        await gather(*[request(at, node, body) for at, node, body in steps])
        await sleep(settle_ms)

    if await limited("one-marker", work()):
        judge(nodes, sorted({body["id"] for _, _, body in steps if "id" in body}))


@scenario("A transfer is on its way when the snapshot begins", checks=CHECKS, seeds=1)
async def on_the_wire():
    await play(start_banks(3, constant(20)), [pay(0, "n2", "n1", 70), snapshot(10, "n1", "a")], 100)
    happened(operations=2)


@scenario("Transfers arrive ahead of markers and behind them, and one channel takes 3 s", checks=CHECKS, seeds=1)
async def slow_channel():
    nodes = start_banks(3, constant(10), slow=[("n2", "n1", 3000)])
    steps = [pay(0, "n3", "n1", 3), pay(1, "n2", "n1", 70), pay(2, "n2", "n1", 70), snapshot(20, "n3", "a")]
    steps += [pay(21, "n3", "n1", 5), pay(35, "n2", "n1", 9), pay(50, "n1", "n2", 20)]
    await play(nodes, steps, 3100)
    happened(operations=7)


@scenario("Two snapshots overlap, and clients start the same one several times", checks=CHECKS, seeds=1)
async def overlapping():
    nodes = start_banks(3, constant(10), slow=[("n2", "n1", 100)])
    steps = [pay(0, "n2", "n1", 70), snapshot(5, "n1", "a"), snapshot(7, "n3", "a"), pay(25, "n2", "n1", 8)]
    steps += [snapshot(40, "n3", "b"), pay(60, "n1", "n3", 4), snapshot(70, "n1", "a"), snapshot(300, "n2", "a")]
    await play(nodes, steps + [snapshot(320, "n2", "c")], 250)
    happened(operations=9)


@scenario("Four busy banks, three snapshots, and a pause", checks=CHECKS)
async def busy_banks():
    nodes, steps = start_banks(4, uniform(5, 60)), []
    for _ in range(50):
        node, to = random.sample(nodes, 2)
        steps.append(pay(random.uniform(0, 400), node, to, random.randint(1, 20)))
    steps += [snapshot(random.uniform(50, 300), random.choice(nodes), id) for id in "abc"]

    async def pause():
        await sleep(random.randint(100, 300))
        fault.pause(random.choice(nodes))
        await sleep(150)
        await heal(0)

    # The pause ends by 450 ms, and two markers in a row take at most 120 ms.
    await gather(play(nodes, steps, 300), pause())
    happened(operations=53, pauses=1)


@scenario("Many transfers and snapshots wait for a channel that takes over a minute", checks=CHECKS, seeds=1)
async def long_recording():
    nodes, ids = start_banks(2, constant(10), slow=[("n2", "n1", LONG_MS)]), ["", "S", "s", "10", "9"] + names(30, "s")
    steps = [pay(at, "n2", "n1", random.choice([1, 1, 5, 2**40])) for at in range(large(105))]
    steps += [pay(150, "n1", "n2", 1000)]  # n1 records a balance of 0.
    steps += [snapshot(200 + at, "n1", id) for at, id in enumerate(ids)]
    await play(nodes, steps + [snapshot(3 * LONG_MS, node, id) for node in nodes for id in ids[:5]], 100)
    happened(operations=100)
