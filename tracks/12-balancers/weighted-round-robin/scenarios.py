"""Balancers spread requests by weights, which an operator changes."""
from lib.balancers import chosen_servers, expect_all, request, run, start_balancers
from lib.evidence import happened
from lib.inputs import large, names
from lib.requests import open_loop
from sim import check, fault, figure, gather, heal, random, scenario, service, uniform

SERVERS = ["s1", "s2", "s3", "s4"]
FIRST_WEIGHTS = ["exact-shares", "smooth", "weight-zero", "responds"]


async def serve(node, weights, count, every_ms=8):
    """Gives a balancer new weights, and returns its next `count` requests and their servers."""
    await run["client"].call(node, {"type": "set_weights", "weights": weights}, timeout=10)
    ops = await open_loop(count, every_ms, lambda _: request(node))
    chosen = chosen_servers(ops)
    for op, server in zip(ops, chosen):
        reason = f"At {op.sent_at:,.0f} ms, {node} sent a request to {server}, although the weights were {weights}."
        check("weight-zero", server == "no server" or weights.get(server, 0) > 0, reason, op)
    if any(weights.values()):
        expect_all("responds", ops, lambda op: op.ok, f"It should succeed, because the weights were {weights}.")
    else:
        reason = f"The weights were {weights}, so it should get error 11 (temporarily unavailable)."
        expect_all("responds", ops, lambda op: op.code == 11, reason)
    return ops, chosen


def judge_distance(name, ops, chosen, weights, is_close, expected):
    """Compares each server's requests with its share, after every request."""
    total = sum(weights.values())
    for count in range(1, len(ops) + 1):
        for server, weight in weights.items():
            got, share = chosen[:count].count(server), count * weight / total
            if not is_close(abs(got - share)):
                until = max([op.done_at or op.sent_at for op in ops[:count]])
                reason = f"At {ops[0].sent_at:,.0f} ms, {ops[0].node} got the weights {weights}. It sent {got} of the "
                reason += f"next {count} requests (until {until:,.0f} ms) to {server}, whose share is {share:.1f} "
                reason += f"(expected: {expected})."
                return check(name, False, reason, ops[:count])
    return check(name, True)


async def serve_cycles(node, weights, cycles):
    total = sum(weights.values())
    ops, chosen = await serve(node, weights, cycles * total)
    for first in range(0, len(ops), total):
        got = {server: chosen[first : first + total].count(server) for server in weights}
        cycle = ops[first : first + total]
        until = max([op.done_at or op.sent_at for op in cycle])
        reason = f"In the cycle of {total} requests from {cycle[0].sent_at:,.0f} to {until:,.0f} ms, {node} sent its servers "
        check("exact-shares", got == weights, reason + f"{got} (expected: {weights}).", cycle)
    judge_distance("smooth", ops, chosen, weights, lambda gap: gap < 1, "a difference of less than 1")
    return ops


@scenario("s1 is five times as fast as s2 and s3", checks=FIRST_WEIGHTS, seeds=1)
async def unequal_servers():
    start_balancers(1, ["s1"], work_ms=10)
    for name in ["s2", "s3"]:
        service("queue-server", name=name, work_ms=50)
    ops = await serve_cycles("n1", {"s1": 5, "s2": 1, "s3": 1}, 3)
    if all(op.ok for op in ops):
        figure("slowest response", max(op.took() for op in ops), "ms", optimum=52)
    happened(operations=21)


@scenario("Two balancers have different weights, and one weight is 0", checks=FIRST_WEIGHTS)
async def other_weights():
    start_balancers(2, SERVERS, work_ms=5, latency=uniform(1, 3))
    first = dict(zip(SERVERS, random.sample([4, 4, 2, 0], 4)))
    second = dict(zip(SERVERS, random.sample([6, 3, 2, 1], 4)))
    await gather(serve_cycles("n1", first, 2), serve_cycles("n2", second, 1))
    happened(operations=32)


@scenario("The operator replaces a server", checks=["follows-changes", "weight-zero", "responds"], seeds=1)
async def replacement():
    start_balancers(1, SERVERS, work_ms=5)

    async def change_to(weights, count):
        ops, chosen = await serve("n1", weights, count)
        # A server can be up to one request ahead when the weights change, and up to one behind later.
        judge_distance("follows-changes", ops, chosen, weights, lambda gap: gap <= 2, "a difference of at most 2")

    _, chosen = await serve("n1", {"s1": 5, "s2": 1, "s3": 1}, 4)
    # The small server that hasn't had its turn yet has the largest current weight.
    leaving, staying = ("s3", "s2") if "s2" in chosen else ("s2", "s3")
    await change_to({"s1": 5, staying: 1, leaving: 0}, 6)
    fault.kill(leaving)
    await change_to({"s1": 1, staying: 2, "s4": 9}, 36)
    await serve("n1", {"s1": 0, staying: 0}, 1)
    await serve("n1", {}, 1)
    await heal(10)
    await change_to({"s1": 8, leaving: 4}, 12)
    await change_to({"s1": 2, leaving: 10}, 6)
    happened(operations=66, kills=1)


@scenario("The weights are large, or there are many servers", checks=FIRST_WEIGHTS, seeds=1)
async def large_weights():
    servers = names(18, "web")
    start_balancers(3, servers, work_ms=5)
    await serve_cycles("n1", dict(zip(servers, [random.randint(11, 20), large(110), 1])), 1)
    await serve_cycles("n2", {server: 1 for server in servers}, 1)
    # The operator sends the same weights again and again, which must not disturb the turns.
    weights, ops = dict(zip(servers, [large(5 * 2**32), large(2**32)])), []
    for _ in range(8):
        ops += (await serve("n3", weights, 2))[0]
    judge_distance("smooth", ops, chosen_servers(ops), weights, lambda gap: gap < 1, "a difference of less than 1")
    happened(operations=120)
