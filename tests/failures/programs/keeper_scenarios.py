"""Scenarios for keeper.py."""
from sim import check, client, cluster, fault, scenario, sleep

CHECKS = ["kept", "answered", "counted", "quiet"]


async def add_and_read(reader, wait_ms, crashes=False):
    cluster(nodes=2)
    caller = client()
    first = await caller.call("n1", {"type": "add", "value": 97})
    await caller.call("n1", {"type": "add", "value": 98})
    if crashes:
        fault.kill("n1")
        fault.restart("n1")
    await sleep(wait_ms)
    read = await caller.call(reader, {"type": "read"})
    check("answered", read.ok, "The read failed.", read)
    if read.ok:
        check("kept", (97 in read.body["values"]) == first.ok, "The read is wrong about 97.", [first, read])
        check("counted", len(read.body["values"]) == 2, "The length is wrong.", read)
    check("quiet", False, "The nodes sent too many messages.")


@scenario("Another node is read later", checks=CHECKS)
async def later():
    await add_and_read("n2", 1000)


@scenario("Another node is read soon", checks=CHECKS)
async def soon():
    await add_and_read("n2", 50)


@scenario("The node restarts", checks=CHECKS)
async def restarted():
    await add_and_read("n1", 1000, crashes=True)
