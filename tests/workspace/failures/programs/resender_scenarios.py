"""Scenarios for resender.py."""
from sim import check, client, cluster, net, scenario, sleep


@scenario("A partition blocks the first value", checks=["once", "answered", "unexplained"])
async def blocked():
    nodes, caller = cluster(nodes=3), client()
    cut = net.cut("n1", "n2")
    first = await caller.call("n1", {"type": "broadcast", "message": 97})
    await sleep(50)
    net.heal(cut)
    await caller.call("n1", {"type": "broadcast", "message": 98})
    await sleep(1000)
    read = await caller.call(nodes[1], {"type": "read"})
    check("answered", read.ok, "The read failed.", read)
    if first.ok and read.ok:
        count = read.body["messages"].count(97)
        check("once", count == 1, f"n2 has 97 {count} times.", [first, read])
    check("unexplained", False, "Nothing says why.")
