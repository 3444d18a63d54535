"""The order service n2 crashes at each step of an order, and loses contact with the broker n1."""
from lib.brokers import crash_at, crash_at_random, field, start_beside_broker
from lib.evidence import group, happened
from lib.faults import WEAK_MOMENTS, crash, cut_for
from lib.inputs import numbers
from lib.outages import LONG_MS
from lib.overlap import at_once
from lib.requests import describe, open_loop
from lib.walks import take_steps, walk_hunt
from sim import check, gather, heal, net, now, random, scenario, sleep, start, trace, wait_for

CHECKS = ["every-event-published", "no-event-without-order", "same-event-id"]
CRASH_POINTS = [{"before": "disk.sync"}, {"before": "send", "type": "enqueue"}, {"after": "send", "type": "enqueue"}]


async def place(caller, number):
    return await caller.call("n2", {"type": "place_order", "order": {"id": f"o{number}"}}, timeout=50)


def event_field(message, name):
    event = message["body"].get("value")
    return str(event.get(name) if isinstance(event, dict) else None)


async def judge(caller, ops):
    # An event needs a round trip of 20 ms and two syncs, and the relay may sleep for 50 ms before each.
    await heal(300 + 80 * len(ops))
    listing = await caller.call("n2", {"type": "list_orders"})
    stored = field(listing, "ids", [])
    arrived = [message for message in trace.messages(src="n2", type="enqueue") if message["delivered"]]
    copies = group(sorted(arrived, key=lambda m: m["delivered"][0]["at"]), lambda m: event_field(m, "order_id"))
    published = [id for id in copies if id in stored]
    reason = f"n2 has stored the orders {stored}, but the broker got events for {published}."
    check("every-event-published", published == stored, reason, witness=listing)
    promised = list(copies) + [op.request["order"]["id"] for op in ops if op.ok]
    missing = sorted(set([id for id in promised if id not in stored]))
    reason = f"n2 published or confirmed the orders {missing}, but its database doesn't have them."
    check("no-event-without-order", not missing, reason, witness=listing)
    ids = set([event_field(message, "event_id") for message in arrived])
    pairs = set([(event_field(message, "event_id"), event_field(message, "order_id")) for message in arrived])
    reason = f"The broker got {len(ids)} different event IDs for {len(copies)} orders (expected: one per order)."
    check("same-event-id", len(ids) == len(pairs) == len(copies), reason, witness=arrived[-2:])


@scenario("The service crashes right after it has stored an order", checks=CHECKS)
async def dual_write():
    caller = start_beside_broker()
    order = start(place(caller, 1))
    await crash_at("n2", after="synced")
    await judge(caller, [await order])
    happened(kills=1)


@scenario("Crashes before the commit, and before and after publishing", checks=CHECKS)
async def each_step():
    caller, ops = start_beside_broker(), []
    for number, point in enumerate(CRASH_POINTS):
        order = start(place(caller, number + 1))
        await crash_at("n2", **point)
        ops.append(await order)
        await sleep(150)
    await judge(caller, ops)
    happened(kills=3)


@scenario("The broker is unreachable for a while", checks=CHECKS + ["orders-during-outage", "outbox-drains"])
async def outage():
    caller = start_beside_broker()
    net.cut("n1", "n2")
    ops = await open_loop(5, 60, lambda i: place(caller, i + 1))
    for op in ops:
        check("orders-during-outage", op.ok, f"{describe(op)} wasn't confirmed within 50 ms.", witness=op)
    await sleep(2500)  # A relay that limits its attempts gives up meanwhile.
    await judge(caller, ops)
    settled_at = now()
    await crash("n2", 50)
    await sleep(200)
    late = [message for message in trace.messages(type="enqueue") if message["sent_at"] > settled_at]
    reason = "Long after the last order, n2 still published old events."
    check("outbox-drains", not late, reason, witness=late[:1])
    happened(cuts=1, operations=5)


@scenario("Lost messages and random crashes", checks=CHECKS)
async def random_faults():
    caller = start_beside_broker()
    net.loss(1, 5)
    load = start(open_loop(10, 60, lambda i: place(caller, i + 1)))
    await crash_at_random("n2", 2)
    await judge(caller, await load)
    happened(kills=2, ok_operations=3)


@scenario("Orders overlap during an outage of a minute, and a second outage follows", checks=CHECKS + ["orders-during-outage"], seeds=1)
async def long_outage():
    caller, ops = start_beside_broker(), []
    net.cut("n1", "n2")
    for number in numbers(52):
        ops += await gather(place(caller, number), place(caller, number + 1))
    for op in ops:
        check("orders-during-outage", op.ok, f"{describe(op)} wasn't confirmed within 50 ms.", witness=op)
    await sleep(LONG_MS)
    reason = "After a minute of outage, n2 sent no event for 1 s (expected: pauses of at most 50 ms between attempts)."
    check("every-event-published", await wait_for(sent="enqueue", timeout=1000), reason)
    await judge(caller, ops)
    cut = net.drop("enqueue")
    op = await place(caller, 0)
    await sleep(400)
    net.heal(cut)
    reason = f"{describe(op)} came during a second outage. 600 ms after its end, the broker still lacked the event."
    check("every-event-published", await wait_for(delivered="enqueue", timeout=600), reason, witness=op)
    happened(cuts=1, operations=104)


async def walk():
    caller, ids, ops = start_beside_broker(), random.sample(range(1000), 120), []

    async def order():
        ops.extend(await at_once([place(caller, ids.pop()) for _ in range(random.randint(1, 3))], 15))

    async def order_and_crash():
        moment = random.choice(WEAK_MOMENTS + CRASH_POINTS)
        await gather(order(), crash_at("n2", timeout=100, nth=random.randint(1, 4), **moment))

    async def order_during_relay():
        await wait_for(sent=random.choice(["enqueue", "enqueue_ok"]), timeout=150)
        await random.choice([order, order_and_crash])()

    async def lose_messages():
        start(cut_for(random.choice([30, 120, 400]), net.drop(random.choice(["enqueue", "enqueue_ok"]))))
        await order()

    async def build_backlog():
        cut = net.drop(random.choice(["enqueue", "enqueue_ok"]))
        for _ in range(random.choice([2, 14])):
            await order()
        await cut_for(random.choice([400, 12_000]), cut)
        await random.choice([order_and_crash, order_during_relay])()

    async def settle():
        await sleep(500)
        await judge(caller, ops)
        ops.clear()

    if random.randrange(5) == 0:
        await build_backlog()
    await take_steps(20, [order, order_and_crash, order_during_relay, order_during_relay, lose_messages, settle])
    await settle()
    await crash("n2", 50)
    if await wait_for(sent="enqueue", timeout=300):
        reason = f"At {now():,.0f} ms, long after the last order, n2 published an old event."
        check("outbox-drains", False, reason, witness=trace.messages(type="enqueue")[-1])


walk_hunt("Orders overlap with the relay's work, lost messages and crashes", CHECKS + ["outbox-drains"], walk)
