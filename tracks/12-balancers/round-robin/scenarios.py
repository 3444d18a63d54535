"""Balancers spread requests over a list of servers that changes."""
from lib.balancers import chosen_servers, configure, expect_all, request, start_balancers
from lib.evidence import happened
from lib.inputs import large, names
from lib.requests import open_loop
from sim import check, fault, figure, gather, heal, random, scenario, uniform

SERVERS = ["s1", "s2", "s3", "s4"]


async def serve(node, servers, count):
    """Gives a balancer a new list, and judges its next `count` requests."""
    await configure([node], servers, "round-robin")
    ops = await open_loop(count, 10, lambda _: request(node))
    reason = f"It should succeed at a server of the current list: {', '.join(servers)}."
    expect_all("list-changes", ops, lambda op: op.ok and op.body.get("server") in servers, reason)
    chosen, size = chosen_servers(ops), len(servers)
    for first in range(0, count, size):
        turns = [server for server in chosen[first : first + size] if server != "no server"]
        reason = f"From {ops[first].sent_at:,.0f} ms on, {node} sent requests to {', '.join(turns)}. "
        reason += f"Each of its {size} servers should get one before any gets a second."
        check("even", len(set(turns)) == len(turns), reason, ops[first : first + size])
    return ops


@scenario("A client sends a request every 10 ms", checks=["even", "list-changes"], seeds=1)
async def steady_load():
    start_balancers(1, SERVERS)
    ops = await serve("n1", SERVERS, 16)
    if all(op.ok for op in ops):
        # A request that never waits takes 20 ms at the server and 1 ms each way.
        figure("mean response time", sum(op.took() for op in ops) / len(ops), "ms", optimum=22)
    happened(operations=16)


@scenario("Two servers are removed and shut down, and return later", checks=["even", "list-changes"])
async def upgrade():
    nodes = start_balancers(2, SERVERS, latency=uniform(1, 3))
    await gather(serve("n1", SERVERS, 7), serve("n2", SERVERS, 6))
    removed = random.sample(SERVERS, 2)
    for server in removed:
        fault.kill(server)
    await gather(*[serve(node, [name for name in SERVERS if name not in removed], 5) for node in nodes])
    await heal(10)
    await gather(*[serve(node, SERVERS, 8) for node in nodes])
    happened(operations=35, kills=2)


@scenario("The list is empty during maintenance", checks=["no-servers", "even", "list-changes"], seeds=1)
async def maintenance():
    nodes = start_balancers(1, SERVERS)
    await serve("n1", ["s1"], 2)
    await configure(nodes, [], "round-robin")
    reason = "The list was empty, so the client should get error 11 (temporarily unavailable) within 10 ms."
    expect_all("no-servers", [await request("n1", timeout=10)], lambda op: op.code == 11, reason)
    await serve("n1", SERVERS[1:], 6)
    await serve("n1", SERVERS[:3], 3)
    happened(operations=12)


@scenario("A longer list gets many requests", checks=["even", "list-changes"], seeds=1)
async def long_list():
    servers = names(random.choice([13, 17, 19]), "web")
    start_balancers(1, servers)
    await serve("n1", servers, large(280))
    happened(operations=280)
