# The scenario of `netsplit test`: one of Maelstrom's workloads, with its schedule of faults, its checks and its figures.
from typing import Any

from lib.adversary import Adversary
from lib.contracts import Contract
from sim import activity, check, clock, cluster, constant, disks, exponential, fault, figure, heal, measure, net, now, random
from sim import service, sleep, start, trace, uniform

SERVICES = ["lin-kv", "seq-kv", "lww-kv", "lin-tso"]
# A node has 10 s to respond to `init`.
INIT_OVER_MS = 10_001
# After the last fault of a hunt, the clients go on for this long, to see what was lost.
RECOVERY_MS = 3000
# Maelstrom names no deadline. This one is three times its usual time between two faults.
PROGRESS_MS = 30_000
# These errors report the state of the data, so the system has done its work.
RESULTS = (20, 21, 22)
SILENCE = "Every request timed out. A response needs the request's `msg_id` as its `in_reply_to`, a newline, and a flush of stdout."
QUANTILES = {"0.5": "median", "0.95": "95th percentile", "0.99": "99th percentile", "1": "highest"}


def begin(names: list, distribution: str, mean: int) -> list:
    """Starts the nodes and Maelstrom's services, and returns the nodes."""
    latency = constant(mean)
    if mean and distribution != "constant":
        latency = uniform(0, 2 * mean) if distribution == "uniform" else exponential(mean)
    nodes = cluster(nodes=len(names), latency=latency, workers=512, names=names)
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
    if kind == "one-way":
        is_deaf = random.choice([True, False])
        links = [(other, node) if is_deaf else (node, other) for other in nodes if other != node]
        cuts = [net.cut_one_way(source, dest) for source, dest in links]
        return lambda: [net.heal(cut) for cut in cuts]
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
    # As in Maelstrom, the first partition starts with the load. Other faults start in the first half, so a short test has them too.
    if kind != "partition":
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
    # A fault during the setup could fail a right program.
    while faults and load.counts()["arrived"] == 0 and now() < min(until, INIT_OVER_MS):
        await sleep(1)
    for kind in faults:
        start(nemesis(kind, nodes, interval, until))
    await load.run()
    await heal(0)
    await load.finish()
    # A short test must not end before a missing `init_ok` shows.
    if now() < INIT_OVER_MS and not trace.errors() and any([op["code"] == 0 for op in load.ops()]):
        await sleep(INIT_OVER_MS - now())


def contract_of(faults: list) -> Contract:
    """Returns what these values of `--nemesis` allow."""
    outages = {"partition": ["partition", "link"], "one-way": ["one-way"], "kill": ["down"], "pause": ["pause"]}
    return Contract(
        outages=[kind for name in faults for kind in outages.get(name, [])],
        crashes=["one", "several", "all"] if "kill" in faults else [],
        jump_ms=2**16 if "clock" in faults else 0,
        loss=(1, 4) if "loss" in faults else None,
        duplicates=(1, 4) if "duplicate" in faults else None,
        delays=(1, 3) if "reorder" in faults else None,
        late_ms=5000 if "duplicate" in faults and "reorder" in faults else 0,
    )


async def require_progress(load: Any) -> None:
    """Some request must succeed again. After a crash, a node without a disk may rightly refuse for ever."""
    since, has_crashed = now(), any(found["kind"] == "down" for found in trace.faults())
    while now() < since + PROGRESS_MS:
        await sleep(RECOVERY_MS)
        ops = [op for op in load.ops() if op["invoked"] >= since and op["ended"] is not None]
        if has_crashed or any(op["ok"] or op["code"] in RESULTS for op in ops):
            break
        if ops and now() >= since + PROGRESS_MS:
            reason = f"All faults ended at {since:,.0f} ms, but no request succeeded in the next {PROGRESS_MS // 1000} s."
            check("progress", ops[-1]["invoked"] < since + PROGRESS_MS // 2, reason, ops[-1]["events"])
    check("progress", True)


async def play_adversary(load: Any, nodes: list, faults: list) -> None:
    """Runs the workload under an adversary. A run is too short to demand that each type of request succeeds."""
    while load.counts()["arrived"] == 0 and now() < INIT_OVER_MS:
        await sleep(1)
    # Nothing says how long an election takes, so the seed chooses how long the adversary waits for one.
    await Adversary(nodes, contract_of(faults or ["partition"]).but(recovery_ms=random.choice([1500, 5000]))).run()
    await require_progress(load)
    load.stop()
    await load.run()
    await load.finish()
    judge_protocol(load.ops())


def judge_protocol(ops: list) -> None:
    for op in ops:
        if op["malformed"]:
            check("responses", False, op["malformed"], op["events"])
            break
    check("responses", True)
    errors = trace.errors()
    check("no-errors", not errors, "".join([f"{error['process']}: {error['message']}" for error in errors[:1]]))


def judge(load: Any, result: dict, availability: float | None, faults: list) -> None:
    """Adds the checks and figures that all workloads have. `result` is that of the workload's own check."""
    ops = load.ops()
    judge_protocol(ops)
    if "kill" not in faults and "pause" not in faults:
        require_every_echo(ops)
        check("responses", bool(trace.errors()) or not ops or any([op["code"] != 0 for op in ops]), SILENCE)
    stats = check.stats("stats", load)
    if availability is not None:
        check.availability("availability", load, at_least=availability)
    activity(len(ops) > 0, "No client sent a request.")
    count = len([op for op in ops if op["kind"] != "follow-up" and op["type"] != "topology"])
    show_figures(stats, count, result.get("stable_latencies") or {})


def require_every_echo(ops: list) -> None:
    """Maelstrom counts an `echo` without a result as wrong."""
    for op in ops:
        if op["type"] == "echo" and not op["ok"] and not op["malformed"]:
            outcome = "timed out" if op["code"] == 0 else f"got an error with the code {op['code']}"
            check("echo", False, f"The `echo` from {op['client']} to {op['node']} {outcome}. Every `echo` must succeed.", op["events"])
            return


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
