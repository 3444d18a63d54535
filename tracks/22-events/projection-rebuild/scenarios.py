"""A read model is rebuilt while events arrive, and while single pages are delayed."""
from lib.event_streams import event, field, position_in, start_store, write_many
from lib.evidence import happened
from lib.inputs import large
from lib.requests import describe, text
from sim import (
    actor, actor_send, check, client, constant, heal, net, random, scenario, sleep, start, trace, uniform, wait_for,
)

CHECKS = ["never-backwards", "matches-log", "switches"]
TYPES = ["Deposited", "DepositReversed", "InterestPaid"]  # Version v counts the first v of them.
log, highest = [], [0]


async def add(caller, count):
    types = [(TYPES + ["Deposited", "Withdrawn"])[(len(log) + index) % 5] for index in range(count)]
    events = [event(type, branch=random.choice(["north", "south"]), amount=random.randint(1, 99)) for type in types]
    log.extend(events)
    await write_many(caller, "account-1", events)


async def begin(count, latency=None):
    caller = start_store(1, latency)
    await add(caller, count)
    await settle(caller, 1, "No rebuild had begun.", 100 + 2 * count)
    return caller


async def report(caller, context):
    op = await caller.call("n1", {"type": "report"}, timeout=20)
    position, version, right = position_in(op), field(op, "version"), {}
    for each in log[:max(position, 0)]:
        if each["type"] in TYPES[:version]:
            branch, amount = each["data"]["branch"], each["data"]["amount"]
            right[branch] = right.get(branch, 0) + (-amount if each["type"] == "DepositReversed" else amount)
    story = f"{context} {describe(op)} got {text(op.body)}"
    check("never-backwards", position >= highest[0], f"{story} (expected: at least position {highest[0]}, as before).", op)
    check("matches-log", field(op, "totals") == right, f"{story} (expected at that position: {right}).", op)
    highest[0] = max(highest[0], position)
    return op


async def settle(caller, version, context, ms=150, name="switches"):
    await sleep(ms)
    op = await report(caller, context)
    reason = f"{context} {describe(op)} got {text(op.body)} (expected: version {version} at position {len(log)})."
    check(name, field(op, "version") == version and position_in(op) == len(log), reason, op)


def own_reads():
    """The requests of `read_page`. Only they have a `max_count`."""
    return [read for read in trace.messages(type="read_all") if "max_count" in read["body"]]


async def rebuild(caller, version, context, within_ms, every_ms=25):
    """Asks for reports during the rebuild, and right after it."""
    ended = []

    async def keep_reading():
        reader = client()
        while not ended:
            await sleep(every_ms)
            await report(reader, context)

    reading = start(keep_reading())
    op = await caller.call("n1", {"type": "rebuild", "version": version}, timeout=within_ms)
    ended.append(op)
    after = await report(caller, context)
    reason = f"{context} {describe(op)} got {text(op.body)}, and the next report had version {field(after, 'version')} "
    reason += f"(expected: a switch within {within_ms:,} ms)."
    reads = [read["body"]["after"] for read in own_reads() if read["sent_at"] >= op.sent_at]
    if reads:
        reason += f" The rebuild last asked for events after {reads[-1]}, and the live model was at {position_in(after)}."
    check("switches", field(op, "switched") is True and field(after, "version") == version, reason, op)
    await reading


@scenario("A model of 70 events is rebuilt twice", checks=CHECKS, seeds=1)
async def idle():
    caller = await begin(70)
    for version in [2, 3]:
        await rebuild(caller, version, f"A rebuild for version {version} had begun.", 120)  # 3 pages of 20 ms
        await add(caller, 3)
        await settle(caller, version, "Three events came after the switch.")
    happened(operations=8)


@scenario("A page for the old model arrives after the switch", checks=CHECKS, seeds=1)
async def late_page():
    caller = await begin(28)
    for version, early, late in [(2, 5, 0), (3, 2, 4)]:
        await wait_for(sent="read_all", src="n1", timeout=200)
        net.link("store", "n1", constant(120))
        await add(caller, early)
        await sleep(10)
        net.link("store", "n1", constant(10))
        if late:
            await add(caller, late)
        context = "The subscription's page was delayed, so the new model could read its events first."
        await rebuild(caller, version, context, 100)
        await sleep(60)
        for _ in range(6):
            await report(caller, context)
            await sleep(10)
        await settle(caller, version, context)
    happened(operations=8)


@scenario("The live model moves on while a page of the rebuild is delayed", checks=CHECKS, seeds=1)
async def moving_target():
    caller, writer, sizes = await begin(40), client(), []

    async def relay(msg):
        """Holds back one page of the rebuild."""
        reads = own_reads()
        if reads and reads[-1]["body"]["msg_id"] == msg["body"]["in_reply_to"] and len(msg["body"]["events"]) in sizes:
            sizes.clear()
            await add(writer, 3)
            await sleep(150)
        actor_send("store", "n1", msg["body"])

    actor("relay", relay)
    net.through("store", "n1", "relay", one_way=True)
    context = "The rebuild's last page was delayed, and the live model got three more events meanwhile."
    # The second round is for a program that reads on until a page is empty.
    for version, size in [(2, 10), (3, 0)]:
        sizes.append(size)
        await rebuild(caller, version, context, 350)
        await settle(caller, version, context, 250)
    happened(operations=8)


@scenario("A second rebuild begins before the first has ended", checks=CHECKS + ["latest-wins"], seeds=1)
async def overlapping():
    caller = await begin(85)
    # The three pages of the first rebuild arrive after 20, 40 and 60 ms.
    for live, first, second, gap_ms, delay_ms in [(1, 3, 2, 10, 0), (2, 2, 3, 50, 0), (3, 2, 2, 30, 0), (2, 1, 3, 10, 150)]:
        net.link("n1", "store", constant(10 + delay_ms))
        earlier = start(client().call("n1", {"type": "rebuild", "version": first}, timeout=gap_ms + delay_ms + 25))
        await sleep(gap_ms)
        net.link("n1", "store", constant(10))
        context = f"Version {live} was live. A rebuild for version {second} began {gap_ms} ms after one for version {first}."
        if delay_ms:
            context += f" In between, requests to the store were delayed by {delay_ms} ms."
        await rebuild(caller, second, context, 120)
        op = await earlier
        reason = f"{context} {describe(op)} got {text(op.body)} (expected: switched False, when its current page arrives)."
        check("latest-wins", field(op, "switched") is False, reason, op)
        await settle(caller, second, context, 50, "latest-wins")
    happened(operations=8)


@scenario("Events never stop, and later messages are lost", checks=CHECKS)
async def busy():
    caller, stopped = await begin(45, uniform(8, 12)), []

    async def keep_writing(writer):
        while not stopped:
            await add(writer, 1)
            await sleep(4)

    writing = start(keep_writing(client()))
    await rebuild(caller, 2, "A new event arrived every 8 ms.", 400, 50)
    net.link("n1", "store", loss=(1, 6))
    losing = start(rebuild(caller, 3, "Some reads were lost.", 5000, 80))
    await sleep(150)
    stopped.append(True)
    await writing
    await losing
    net.link("n1", "store", loss=(0, 1))
    await heal(0)
    await settle(caller, 3, "All faults had ended.", 400)
    happened(operations=10)


@scenario("The rebuild needs more than a hundred short pages", checks=CHECKS, seeds=1)
async def many_pages():
    caller = await begin(large(103))
    actor("relay", lambda msg: actor_send("n1", "store", {**msg["body"], "max_count": 1}))
    net.through("n1", "store", "relay", one_way=True)
    await rebuild(caller, random.randint(2, 3), "Each page had only one event.", 50 * len(log), 1000)
    happened(operations=4)


@scenario("An empty log is rebuilt, and later a page arrives two rebuilds late", checks=CHECKS + ["latest-wins"], seeds=1)
async def three_rebuilds():
    caller = await begin(0)
    await rebuild(caller, 2, "The log was empty.", 120)
    await add(caller, 65)
    await settle(caller, 2, "The log was empty at the switch.", 250)
    net.link("n1", "store", constant(90))
    first = start(client().call("n1", {"type": "rebuild", "version": 3}, timeout=115))
    await sleep(5)
    net.link("n1", "store", constant(10))
    context = "Requests to the store were delayed by 80 ms at the start of one rebuild, but not for later ones."
    for version in [1, 3]:
        await rebuild(caller, version, context, 120, 10)
    op = await first
    reason = f"{context} {describe(op)} got {text(op.body)} (expected: switched False, when its page arrives)."
    check("latest-wins", field(op, "switched") is False, reason, op)
    happened(operations=4)
