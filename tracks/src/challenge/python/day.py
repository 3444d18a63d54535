"""The scenario that plays the day of any challenge. `../plan.rs` writes the plan, in which all times are ms of the run."""

import random
from typing import Any

from sim import activity, check, client, cluster, constant, disks, fault, figure, measure, net, now, service, sleep, start, trace, uniform, wait_for

Table = dict[str, Any]

AUDITS_MAX = 12


async def until(ms: float) -> None:
    await sleep(max(0, ms - now()))


def build(plan: Table) -> Table:
    """Starts all processes, and returns the clients by their names."""
    cluster(names=plan["nodes"], nodes=len(plan["nodes"]), latency=uniform(1, 2), clients=uniform(1, 2), workers=512, crash_on_error=True)
    for name in plan["raft"]:
        service("raft-kv-service", name, members=plan["raft"])
    disks.rules(plan["nodes"] + plan["raft"], sync_ms=1, crash="lost")
    clients = {name: client(name) for name in plan["clients"]}
    for link in plan["far_links"]:
        net.link(link["from"], link["to"], constant(link["ms"]))
    return clients


async def open_shop(plan: Table, auditor: Any) -> None:
    for name in plan["raft"][:1]:
        auditor.send(name, {"type": "timeout_now"})
    await sleep(plan["start_ms"] / 5)
    writes = [start(write_first(plan, auditor, body)) for body in plan["first_writes"]]
    for write in writes:
        await write
    activity(now() <= plan["start_ms"], "The system is too slow to store the first prices before the day begins.")


async def write_first(plan: Table, auditor: Any, body: Table) -> None:
    """A short timeout of the design can fail a write, so this one is repeated."""
    for _ in range(AUDITS_MAX):
        if (await auditor.call(plan["front"], body, timeout=plan["start_ms"])).ok:
            return


async def inject(planned: Table) -> None:
    """The targets of a fault are names of processes, or links."""
    kind = planned["kind"]
    targets = planned["targets"]
    await until(planned["at"])
    if kind == "crash":
        fault.power_cut(targets)
        await until(planned["until"])
        for name in targets:
            fault.restart(name)
    elif kind == "stall":
        fault.pause(targets[0])
        await until(planned["until"])
        fault.resume(targets[0])
    elif kind == "slow":
        fault.slow(targets[0], planned["percent"])
        await until(planned["until"])
        fault.slow(targets[0], 100)
    else:
        cuts = [net.cut_one_way(link["from"], link["to"]) for link in targets]
        await until(planned["until"])
        for cut in cuts:
            net.heal(cut)


async def send_requests(plan: Table, clients: Table) -> list[Any]:
    """Sends each request at a random moment of its gap, whether or not the earlier ones have a response."""
    calls = []
    for request in plan["requests"]:
        await until(request["at"] + random.random() * request["gap"])
        user = clients[request["from"]]
        calls.append(start(user.call(request["to"], request["body"], timeout=plan["patience_ms"])))
    return [await call for call in calls]


async def read_orders(plan: Table, auditor: Any, target: str) -> list[int] | None:
    """Returns the numbers of the orders that a process finds, or None if a read fails."""
    text = ""
    for key in plan["order_keys"]:
        read = await auditor.call(target, {"type": "read", "key": key, "latest": True, "for": []}, timeout=plan["audit_pause_ms"])
        if not read.ok:
            return None
        text += read.body["value"]
    return [int(number) for number in text.split(",") if number]


def merged(readings: list[Any]) -> list[int]:
    """The readings may come from different databases. An order counts as often as any one of them has it."""
    most: dict[int, int] = {}
    for numbers in readings:
        counts: dict[int, int] = {}
        for number in numbers:
            counts[number] = counts.get(number, 0) + 1
            most[number] = max(most.get(number, 0), counts[number])
    return [number for number in sorted(most) for _ in range(most[number])]


async def audit(plan: Table, auditor: Any) -> list[int]:
    """Returns the numbers of the stored orders, once the system has finished its backlog."""
    stored = None
    for rounds_left in range(AUDITS_MAX - 1, -1, -1):
        await sleep(plan["audit_pause_ms"])
        readings = [await read_orders(plan, auditor, target) for target in plan["audited"]]
        before = stored
        stored = None if readings[0] is None else merged([numbers for numbers in readings if numbers is not None])
        # A process whose reads fail to the end, because its timeout is too short, shows no user an order either.
        if stored is not None and stored == before and (None not in readings or rounds_left == 0):
            return stored
    finding = "reading them still fails" if stored is None else "they still change"
    activity(False, f"The orders couldn't be counted, because {finding} a minute after the day. Look at `compute`, `timeout` and the retries.")
    return []


def report(name: str, wrong: list[Any]) -> None:
    """The witness of each check has the start of every request that went wrong."""
    check(name, not wrong, f"{len(wrong)} requests went wrong.", witness=[op.events[0] for op in wrong])


def stale_among(reads: list[Any], writes: list[Any]) -> list[Any]:
    """The check only counts. Each call goes through the whole run, so halving the reads is quicker than one call for each."""
    count = measure.staleness(writes + reads)["stale"] if reads and writes else 0
    if count in (0, len(reads)):
        return reads[:count]
    middle = len(reads) // 2
    return stale_among(reads[:middle], writes) + stale_among(reads[middle:], writes)


def judge_prices(ops: list[Any]) -> None:
    writes = [op for op in ops if op.request["type"] == "write"]
    reads = [op for op in ops if op.request["type"] == "read" and op.ok]
    report("stale", stale_among(reads, writes))


def judge_orders(orders: list[Any], stored: list[int]) -> None:
    by_number = {op.request["for"][0]: op for op in orders}
    sent = [{"who": op.client, "at": op.sent_at, "sent": number} for number, op in by_number.items()]
    applied = [{"who": "database", "at": now(), "applied": number} for number in stored]
    found = measure.exactly_once(sent + applied) if orders else {"repeated": [], "lost": []}
    report("twice", [by_number[number] for number in found["repeated"]])
    report("lost", [by_number[number] for number in found["lost"] if by_number[number].ok])


def judge_seats(orders: list[Any]) -> None:
    """Each sale applies its seat. The first buyer of a seat has a right answer."""
    sales = sorted([op for op in orders if op.ok and "seat" in op.body], key=lambda op: op.done_at)
    facts = [{"who": op.client, "at": op.done_at, "sent": op.body["seat"], "applied": op.body["seat"]} for op in sales]
    repeated = measure.at_most_once(facts)["repeated"] if sales else []
    report("resold", [op for seat in repeated for op in [sale for sale in sales if sale.body["seat"] == seat][1:]])


def refuse_errors() -> None:
    """Only the report of a run that hasn't passed says whether an error comes from a limit of the simulator."""
    if trace.errors():
        raise RuntimeError("A module has raised an error.")


async def watch_errors() -> None:
    """A day with an error has no result, and a flood of retries would make the rest of it slow. An error crashes its process."""
    while True:
        await wait_for(crashed=True)
        await sleep(1)
        refuse_errors()


async def play(plan: Table) -> None:
    clients = build(plan)
    start(watch_errors())
    auditor = client("auditor")
    await open_shop(plan, auditor)
    for planned in plan["faults"]:
        start(inject(planned))
    ops = await send_requests(plan, clients)
    await until(plan["end_ms"])
    figure("served", 100 * measure.availability(ops)["value"])
    if any(op.ok for op in ops):
        figure("p95_ms", measure.latency(ops, quantile=0.95)["value"])
    orders = [op for op in ops if op.request["type"] == "append"]
    stored = await audit(plan, auditor) if orders else []
    judge_prices(ops)
    judge_orders(orders, stored)
    judge_seats(orders)
    refuse_errors()
