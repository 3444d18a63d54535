# Nodes that lease two worker IDs from lin-kv, and faults that make them lose their leases.
from lib.faults import crash, cut_for, pause
from lib.identifiers import IdClient
from sim import check, cluster, constant, heal, join, net, now, random, service, sleep, start, trace, uniform

# A waiting node looks at the records every 500 ms, plus at most 100 ms for messages. It can need one look to see the
# last renewal, 3,000 ms for the lease, and one more look: 4,200 ms. The rest is to spare.
TAKEOVER_MS = 5000
REQUEST_EVERY_MS = 200


async def start_holders() -> IdClient:
    """n1 and n2 compete for the worker IDs and get one each. Then n3 joins and waits."""
    ids = IdClient()
    service("lin-kv")
    cluster(nodes=2, latency=constant(5))
    await sleep(100)
    join()
    return ids


async def expect_takeover(ids: IdClient, node: str, name: str, also_ask: list[str], note: str = "") -> None:
    """A holder has just stopped renewing, so `node` must issue IDs in time."""
    why = f"A holder stopped renewing at {now():,.0f} ms, so {node} should have taken over and be issuing IDs."
    await sleep(2000)
    await ids.repeat([*also_ask, node], TAKEOVER_MS - 2000, REQUEST_EVERY_MS)
    await ids.request(node, name, why=f"{why} {note}".strip())


async def random_outages(ids: IdClient, name: str) -> None:
    """Both holders fail for about as long as a lease. Afterwards, both worker IDs must be in use again."""
    nodes = ["n1", "n2", "n3"]
    net.latency(uniform(1, 15))
    load = start(ids.repeat(nodes, 5600, REQUEST_EVERY_MS))
    for node in ["n1", "n2"]:
        await sleep(random.randint(200, 600))
        outage = random.choice([crash, pause, lambda node, ms: cut_for(ms, net.isolate(node))])
        start(outage(node, random.randint(2500, 4200)))
    await load
    await heal(TAKEOVER_MS)
    serving = [node for node, got in zip(nodes, await ids.request_all(nodes)) if got]
    reason = f"At {now():,.0f} ms, 5 s after all faults, {len(serving)} of the nodes issued IDs (expected: 2)."
    check(name, len(serving) >= 2, reason)


def lease_writes() -> list[dict]:
    """The `cas` messages that lin-kv has accepted, in that order."""
    requests = {copy["event"]: message for message in trace.messages(type="cas") for copy in message["delivered"]}
    return [requests[response["cause"]] for response in trace.messages(src="lin-kv", type="cas_ok")]
