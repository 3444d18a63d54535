"""Nodes with different loads record latencies, restart, and miss collections."""
from lib.evidence import happened
from lib.faults import crash
from lib.requests import describe, text
from lib.staged import check_stage
from sim import client, cluster, heal, net, random, scenario, uniform

BOUNDS = [0, 5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000, 10000]


def start_nodes(count):
    cluster(nodes=count, latency=uniform(5, 20))
    return client()


def estimate(q, latencies):
    """Works from the single latencies, so it shares no code with a solution."""
    if not latencies:
        return None
    rank = q * len(latencies)
    for lower, upper in zip(BOUNDS, BOUNDS[1:]):
        below, inside = len([ms for ms in latencies if ms <= lower]), len([ms for ms in latencies if lower < ms <= upper])
        if below + inside >= rank:
            return lower + (upper - lower) * (rank - below) / inside
    return BOUNDS[-1]


async def observe(caller, **loads):
    """Gives each named node its latencies, and returns all of them."""
    for node, latencies in loads.items():
        await caller.call(node, {"type": "observe", "latencies": latencies})
    return [ms for latencies in loads.values() for ms in latencies]


async def expect(name, caller, context, latencies, quantiles):
    for q in quantiles:
        op, expected = await caller.call("n1", {"type": "quantile", "q": q}), estimate(q, latencies)
        value = op.body.get("value") if op.ok else "no value"
        ok = value is None if expected is None else isinstance(value, (int, float)) and abs(value - expected) < 0.01
        shown = "None" if expected is None else f"{expected:,.2f} ms"
        check_stage(name, ok, f"{context} {describe(op)} got {text(op.body)}. Expected: {shown}.", op)


async def collect(name, caller, context, latencies, quantiles=(0.5, 0.9, 0.99)):
    op = await caller.call("n1", {"type": "collect"})
    check_stage(name, op.ok, f"{context} {describe(op)} got {text(op.body)}. Expected: collect_ok.", op)
    await expect(name, caller, context, latencies, quantiles)


@scenario("One of three nodes is slow", checks=["merged"])
async def one_slow_node():
    caller = start_nodes(3)
    latencies = await observe(caller, n1=[8] * 45, n2=[9] * 45, n3=[7] * 7 + [1800, 2000, 2200])
    context = "n1 and n2 served 45 requests each, and n3 served 10. Three of n3's took about 2 s, and all others 7 to 9 ms."
    await collect("merged", caller, context, latencies, [0.99, 0.5, 0.98])
    happened(operations=7)


@scenario("Quantiles inside a bucket and on its edge", checks=["interpolated"])
async def interpolation():
    caller = start_nodes(1)
    latencies = await observe(caller, n1=[3] * 4 + [10] * 4 + [70] * 7 + [400])
    context = "Of 16 requests, 4 took 3 ms, 4 took 10 ms, 7 took 70 ms, and one took 400 ms."
    await collect("interpolated", caller, context, latencies, [0.75, 0.125, 0.9, 0.5, 0.99, 1])
    happened(operations=8)


@scenario("No requests, and very slow requests", checks=["edge-cases"])
async def edges():
    caller = start_nodes(2)
    await expect("edge-cases", caller, "Nothing had been collected, so the list of histograms was empty.", [], [0.5])
    await collect("edge-cases", caller, "No node had served a request.", [], [0.5])
    latencies = await observe(caller, n2=[30_000])
    await collect("edge-cases", caller, "The only request took 30 s.", latencies, [0.5])
    happened(operations=6)


@scenario("The cluster slows down, and a node restarts", checks=["recent-only"])
async def slowdown():
    caller = start_nodes(2)
    latencies = await observe(caller, n1=[4] * 40, n2=[4] * 5)
    await collect("recent-only", caller, "All 45 requests took 4 ms.", latencies, [0.5])
    latencies = await observe(caller, n1=[300] * 4, n2=[700])
    await collect("recent-only", caller, "Since the previous collection, 4 requests took 300 ms and one 700 ms.", latencies)
    await crash("n2", 50)
    latencies = await observe(caller, n1=[20] * 3, n2=[4] * 4 + [7000] * 9)
    context = "Since the previous collection, n1 served 3 requests of 20 ms. n2 restarted, and served 4 of 4 ms and 9 of 7 s."
    await collect("recent-only", caller, context, latencies)
    await collect("recent-only", caller, "No request came since the previous collection.", [], [0.5])
    happened(kills=1, operations=12)


def random_load():
    typical = random.choice([4, 30, 200, 1500])
    return [random.randint(1, typical * random.choice([1, 1, 2, 10])) for _ in range(random.randint(3, 25))]


@scenario("Random loads, and a node that misses a collection", checks=["merged", "recent-only"])
async def random_loads():
    caller = start_nodes(4)
    latencies = await observe(caller, n1=random_load(), n2=random_load(), n3=random_load(), n4=random_load())
    await collect("merged", caller, "Four nodes served random loads.", latencies)
    net.cut("n1", "n4")
    missed = await observe(caller, n4=random_load())
    latencies = await observe(caller, n2=random_load(), n3=random_load())
    await collect("recent-only", caller, "n4 missed the second collection.", latencies)
    await heal(0)
    latencies = await observe(caller, n1=random_load())
    await collect("recent-only", caller, "n4 was back for the third collection.", missed + latencies)
    happened(cuts=1, operations=20)


@scenario("Many nodes have equal loads, and restarts show in only one bucket", checks=["merged", "recent-only"], seeds=1)
async def equal_loads():
    caller = start_nodes(12)
    for ms in [70, 70, 700]:
        latencies = await observe(caller, n12=[ms], **{f"n{number}": [4, 200] for number in range(3, 12)})
        await collect("merged", caller, f"Nine nodes each served requests of 4 and 200 ms, and n12 one of {ms} ms.", latencies, [0.0001, 0.5, 0.9999])
    for load in [[4, 30, 30_000], [4, 70, 30_000], [4, 70], [8, 70]]:
        await crash("n2", 50)
        await collect("recent-only", caller, f"n2 restarted, and served requests of {load} ms.", await observe(caller, n2=load), [0.5])
    latencies = await observe(caller, n1=[4] * 1100, n2=[300, 30_000])
    await collect("merged", caller, "n1 served 1,100 requests of 4 ms, and n2 one of 300 ms and one of 30 s.", latencies, [0.999, 1])
    happened(kills=4)


@scenario("A node restarts, and none of its counts falls", checks=["recent-only"], seeds=1)
async def hidden_restart():
    caller = start_nodes(2)
    old = [4] * 2 + [8] * 2 + [70] * 2 + [30_000] * 2
    await collect("recent-only", caller, f"n2 served requests of {old} ms.", await observe(caller, n2=old), [0.5])
    # Each time, one slow request gives way to two fast ones, so only the slow bucket's own count falls.
    for slow_ms in [8, 70, 30_000]:
        new = [4, 4] + old
        new.remove(slow_ms)
        await crash("n2", 50)
        context = f"Before the previous collection, n2 had served requests of {old} ms. It restarted, and served requests of {new} ms."
        await collect("recent-only", caller, context, await observe(caller, n2=new), [0.9])
        old = new
    happened(kills=3)
