# A hunt that checks the adversary instead of the program.
from lib.adversary import Adversary, Callers
from lib.contracts import Contract
from sim import check, cluster, hunt, sleep, trace

CONTRACT = Contract(
    groups=[["n2", "n3"]], entries=["n2", "n3"], outages=["partition", "pause", "down"], crashes=["one"],
    outage_ms=700, calm_ms=500, startup_ms=100, faults=3, waiting=5, crashes_in_handlers=True,
)


async def play():
    nodes, callers, ops = cluster(nodes=3), Callers(), []

    async def write(node):
        op = await callers.call(node, {"type": "relay", "to": "n1"})
        ops.append(op)
        return op.ok

    await Adversary(nodes, CONTRACT, write).run()
    episodes, end = 0, -500
    for fault in trace.faults():
        check("kinds", fault["kind"] == "cut" or (fault["kind"] in ("down", "pause") and "n1" not in fault["nodes"]))
        check("length", fault["ended_at"] - fault["at"] <= 700)
        check("calm", fault["at"] >= end + 500 or (fault["at"] == end and fault["kind"] == "down"))
        episodes, end = episodes + (fault["at"] > end), fault["ended_at"]
    check("calm", episodes <= 3)
    check("requests", len(callers.idle) <= 5)
    for op in ops:
        check("requests", op.node != "n1" and not any(at < op.sent_at < at + 99.9 for at in trace.starts(op.node)[1:]))


hunt("contract", "The adversary keeps its contract", ["kinds", "length", "calm", "requests"], play)

STORM = CONTRACT.but(outages=["scatter", "type", "link", "pause"], calm_ms=0, faults=8, loss=(1, 10), late_ms=300)


async def storm() -> None:
    nodes, callers = cluster(nodes=3), Callers()

    async def write(node: str) -> bool:
        return (await callers.call(node, {"type": "relay", "to": "n1"})).ok

    await Adversary(nodes, STORM, write).run()
    faults = trace.faults()
    check("ended", all(fault["ended_at"] is not None for fault in faults))
    check("length", all(fault["ended_at"] - fault["at"] <= 700 for fault in faults if fault["kind"] in ("cut", "pause")))
    # A planned crash that was left over would strike now.
    for node in ["n2", "n3"] * 3:
        check("ended", await write(node))
    await sleep(100)
    check("ended", len(trace.faults()) == len(faults))


hunt("storm", "No fault outlasts the adversary", ["ended", "length"], storm)
