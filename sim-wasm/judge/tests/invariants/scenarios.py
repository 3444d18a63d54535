# Requests to two nodes, and a restart of the first.
from sim import activity, check, client, cluster, fault, hunt, invariants, scenario, sleep


async def play(count: int) -> None:
    nodes, caller = cluster(nodes=2), client()
    for number in range(count):
        op = await caller.call(nodes[number % 2], {"type": "add"})
        check("responds", op.ok, "A node didn't respond.")
    fault.kill("n1")
    await sleep(5)
    await caller.call("n2", {"type": "add"})
    fault.restart("n1")
    await sleep(10)
    activity(True)


@scenario("A few requests, and a restart", checks=["responds"])
async def few() -> None:
    await play(4)


@scenario("Many requests", checks=["responds"])
async def many() -> None:
    await play(600)


@scenario("The scenario brings an invariant", checks=["responds"])
async def given() -> None:
    invariants("lib/rules.py", ["below_three"])
    await play(4)


hunt("hunt_few", "A few requests", ["responds"], play, 4)
