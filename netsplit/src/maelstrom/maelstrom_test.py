# The scenario of `netsplit test`: one of Maelstrom's workloads, with its schedule of faults, its checks and its figures.
from typing import Any

from sim import activity, check, clock, cluster, constant, disks, exponential, fault, figure, heal, measure, net, now, random
from sim import service, sleep, start, trace, uniform

SERVICES = ["lin-kv", "seq-kv", "lww-kv", "lin-tso"]
QUANTILES = {"0.5": "median", "0.95": "95th percentile", "0.99": "99th percentile", "1": "highest"}


def begin(count: int, from_zero: bool, distribution: str, mean: int) -> list:
    """Starts the nodes and Maelstrom's services, and returns the nodes."""
    latency = constant(mean)
    if mean and distribution != "constant":
        latency = uniform(0, 2 * mean) if distribution == "uniform" else exponential(mean)
    nodes = cluster(nodes=count, latency=latency, workers=512, from_zero=from_zero)
    for name in SERVICES:
        service(name)
    disks.rules(crash="torn")
    return nodes


def start_fault(kind: str, nodes: list) -> Any:
    """Starts one fault, and returns a function that ends it."""
    node = random.choice(nodes)
    if kind == "partition":
        # In a small cluster, the later shapes would cut no link.
        shapes = ["one"] + ["minority-third", "majority"] * (len(nodes) > 2) + ["ring"] * (len(nodes) > 3)
        cut = net.partition(random.choice(shapes))
        return lambda: net.heal(cut)
    if kind == "kill":
        fault.kill(node)
        return lambda: fault.restart(node)
    if kind == "pause":
        fault.pause(node)
        return lambda: fault.resume(node)
    if kind == "clock":
        jump = random.choice([-1, 1]) * 2 ** random.randint(2, 16)
        clock.jump(node, jump)
        return lambda: clock.jump(node, -jump)
    if kind == "loss":
        net.loss(1, 4)
        return lambda: net.loss(0, 1)
    if kind == "duplicate":
        net.duplicate(1, 4)
        return lambda: net.duplicate(0, 1)
    net.reorder(1, 3, 300)
    return lambda: net.reorder(0, 1, 300)


async def nemesis(kind: str, nodes: list, interval: int, until: int) -> None:
    """Starts and ends a fault in turns, at random times with a mean distance of `interval`."""
    # Maelstrom's first fault can come after the end of the test, which then proves nothing.
    await sleep(random.randint(0, min(2 * interval, until // 2)))
    while now() < until and (len(nodes) > 1 or kind != "partition"):
        end_fault = start_fault(kind, nodes)
        await sleep(min(random.randint(1, 2 * interval), until - now()))
        try:
            end_fault()
        except ValueError:
            # The workload ends all faults after its last request, which can be just before `until`.
            return
        await sleep(random.randint(1, 2 * interval))


async def play(load: Any, nodes: list, faults: list, interval: int, until: int) -> None:
    """Runs the workload and the faults. The workload itself waits for the recovery before its final requests."""
    for kind in faults:
        start(nemesis(kind, nodes, interval, until))
    await load.run()
    await heal(0)
    await load.finish()


def judge(load: Any, result: dict, availability: float | None) -> None:
    """Adds the checks and figures that all workloads have. `result` is that of the workload's own check."""
    ops = load.ops()
    for op in ops:
        if op["malformed"]:
            check("responses", False, op["malformed"], op["events"])
            break
    check("responses", True)
    errors = trace.errors()
    check("no-errors", not errors, "".join([f"{error['process']}: {error['message']}" for error in errors[:1]]))
    stats = check.stats("stats", load)
    if availability is not None:
        check.availability("availability", load, at_least=availability)
    activity(len(ops) > 0, "No client sent a request.")
    count = len([op for op in ops if op["kind"] != "follow-up" and op["type"] != "topology"])
    show_figures(stats, count, result.get("stable_latencies") or {})


def show_figures(stats: dict, count: int, latencies: dict) -> None:
    """Shows the numbers that Gossip Glomers asks for."""
    if count == 0:
        return
    for name, among in [("messages per operation, between servers", "servers"), ("messages per operation, all", "all")]:
        figure(name, round(measure.messages_per_operation(among=among)["messages"] / count, 2))
    for quantile, name in QUANTILES.items():
        if quantile in latencies:
            figure(f"stable latency, {name}", latencies[quantile], "ms")
    figure("operations that succeeded", stats["ok_count"])
    figure("operations that failed", stats["fail_count"])
    figure("operations with an unknown outcome", stats["info_count"])
