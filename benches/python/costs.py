"""Each scenario repeats one thing COUNT times. The benchmark appends its own COUNT."""
from sim import activity, check, cluster, constant, fault, scenario, sleep, trace, workload

COUNT = 0


@scenario("A node starts again and again", checks=[])
async def starts() -> None:
    cluster(nodes=2, workers=512)
    for _ in range(COUNT):
        fault.kill("n1")
        fault.restart("n1")
        await sleep(0.1)
    activity(True, "")


@scenario("A leader sends heartbeats to four followers", checks=[])
async def idle() -> None:
    cluster(nodes=5, workers=512)
    await sleep(2000)
    activity(len(trace.messages()) > 100, "The nodes have no leader.")
    # A heartbeat every 100 ms makes eight messages.
    await sleep(COUNT * 100 / 8)


@scenario("A client sends requests", checks=["echo"])
async def requests() -> None:
    cluster(nodes=1)
    load = workload.echo(clients=1, think=constant(1), ops_max=COUNT, until=600_000)
    await load.run()
    check.echo("echo", load)
    activity(True, "")


@scenario("Two nodes get no message for ten seconds", checks=[])
async def silence() -> None:
    cluster(nodes=2)
    await sleep(COUNT * 10_000)
    activity(True, "")
