"""Balancers choose servers by a table of loads, which a monitor sends them."""
from lib.balancers import chosen_servers, configure, expect_all, request, run, start_balancers
from lib.evidence import happened
from lib.inputs import large, names
from lib.requests import open_loop, text
from sim import check, client, figure, random, scenario, sleep, start, trace, uniform

SERVERS = [f"s{number}" for number in range(1, 9)]
PICKS = 1200
DRY_RUN_CHECKS = ["spares-busiest", "right-shares", "only-reads", "responds"]


def unfinished(server):
    arrived = [message for message in trace.messages(dest=server) if message["delivered"]]
    return len(arrived) - len(trace.messages(src=server))


def publish(monitor, nodes, loads):
    for node in nodes:
        monitor.send(node, {"type": "loads", "loads": loads})


@scenario("Four balancers get the same table every 100 ms", checks=["no-herd", "responds"])
async def stale_table():
    nodes, monitor, periods = start_balancers(4, SERVERS, latency=uniform(1, 2)), client("monitor"), []
    await configure(nodes, SERVERS, "two-choices")
    for _ in range(3):
        publish(monitor, nodes, {server: unfinished(server) for server in SERVERS})
        await sleep(1)
        periods.append(start(open_loop(25, 4, lambda i: request(nodes[i % 4]))))
        await sleep(99)
    ops, most = [], 0
    for period in periods:
        batch = await period
        chosen = chosen_servers(batch)
        for server in SERVERS:
            herd = [op for op, choice in zip(batch, chosen) if choice == server]
            most = max(most, len(herd))
            # A server is drawn for a request with probability 1/4. So 19 of 25 happen in one of 9 million periods.
            reason = f"In the 100 ms from {batch[0].sent_at:,.0f} ms on, the balancers sent {len(herd)} requests "
            check("no-herd", len(herd) <= 18, reason + f"to {server} (expected: at most 18).", herd)
        ops += batch
    expect_all("responds", ops, lambda op: op.body is not None, "`pick` should return a server of the list.")
    if all(op.body is not None for op in ops):
        figure("most requests to one server in 100 ms", most, at_most=18, optimum=4)
        figure("mean response time", sum(op.took() for op in ops) / len(ops), "ms", optimum=22)
    happened(operations=75)


def share_of(server, loads):
    """The share of all pairs that the server wins. A tie counts half."""
    others = [load for name, load in loads.items() if name != server]
    wins = sum(1 if loads[server] < load else 0.5 if loads[server] == load else 0 for load in others)
    return wins / (len(loads) * len(others) / 2) if others else 1


async def dry_run(node, loads, count=PICKS):
    await configure([node], list(loads), "two-choices")
    op = await run["client"].call(node, {"type": "dry_run", "count": count}, timeout=10)
    picks = op.body.get("picks") if op.ok else None
    context = f"At {op.sent_at:,.0f} ms, the servers in {node}'s list had the loads {loads}. "
    valid = isinstance(picks, dict) and all(server in loads for server in picks)
    reason = f"The dry run got {text(op.body)} (expected: only servers of that list)."
    if not check("responds", valid, context + reason, op):
        return
    reason = "After the dry run, the list or the table was different (expected: `pick` only reads them)."
    check("only-reads", not op.body.get("changed"), context + reason, op)
    for server in sorted(loads, key=lambda name: loads[name]):
        got, share = picks.get(server, 0), share_of(server, loads)
        margin = 6 * (count * share * (1 - share)) ** 0.5  # six standard deviations
        reason = f"In {count:,} calls, `pick` returned {server} {got:,} times "
        if share == 0:
            reason += "(expected: never, because it loses against every other server)."
            check("spares-busiest", got == 0, context + reason, op)
        else:
            reason += f"(expected: {count * share:,.0f} ± {margin:.0f}). "
            reason += "Every pair must be equally likely, and either server must be able to win a tie."
            check("right-shares", abs(got - count * share) <= margin, context + reason, op)


@scenario("Dry runs with different lists and tables", checks=DRY_RUN_CHECKS, seeds=1)
async def dry_runs():
    nodes, monitor = start_balancers(2, SERVERS), client("monitor")
    # The last table has no entry for one server, which therefore has load 0.
    cases = [("n1", [0, 2, 3, 9]), ("n1", [4, 4, 4]), ("n2", [5]), ("n2", [7, 6]), ("n2", [1, 1, 2, 8, None])]
    for node, values in cases:
        listed = dict(zip(random.sample(SERVERS, len(values)), random.sample(values, len(values))))
        table = {server: listed.get(server, 0) for server in SERVERS if listed.get(server, 0) is not None}
        publish(monitor, nodes, table)
        await sleep(10)
        await dry_run(node, {server: load or 0 for server, load in listed.items()})
    happened(operations=10)


@scenario("Dry runs with high loads, a replaced server and a new table", checks=DRY_RUN_CHECKS, seeds=1)
async def high_loads():
    nodes, monitor, base = start_balancers(1, []), client("monitor"), large(70_000)
    loads = {server: base + (index < 7) for index, server in enumerate(names(13, "web"))}
    publish(monitor, nodes, loads)
    await sleep(10)
    await dry_run("n1", loads)
    # A method that prefers neighbours in the list is only slightly unfair, so it takes many calls to show.
    cases = [("abcd", [10, 0, 256, 9], 6000), ("abce", [3, 2, 1, 0], 200), ("abce", [0, 1, 2, 3], 200)]
    for listed, values, count in cases:
        loads = {f"web-{letter}": value for letter, value in zip(listed, values)}
        publish(monitor, nodes, loads)
        await sleep(10)
        await dry_run("n1", loads, count)
    happened(operations=2)
