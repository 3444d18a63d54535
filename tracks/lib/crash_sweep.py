# The crash sweep: repeats some work, and crashes a node at each of its disk operations in turn.
from typing import Any

from lib.faults import crash
from sim import activity, disks, fault, now, sleep, trace

RESTART_MS = 10

# Reads are left out: a crash after one leaves the same files as a crash before it.
CRASH_POINTS = {
    "append": "after an append to", "write": "after a write to", "truncate": "after truncating",
    "rename": "after renaming", "delete": "after deleting", "sync": "during a sync of", "synced": "after a sync of",
}


async def crash_sweep(name: str, work: Any, verify: Any, prepare: Any = None, most: int = 100) -> bool:
    """Crashes a node at every disk operation of `work()`. Returns False as soon as `verify(context)` does.

    Each round starts the node on an empty disk, awaits `prepare()` and `work()`, restarts the node, and awaits
    `verify(context)`. The first round crashes after the work, and shows which operations there are.
    """
    await begin_round(name, prepare)
    first = len(trace.disk_ops(name))
    await work()
    ops = [op for op in trace.disk_ops(name)[first:] if op["op"] in CRASH_POINTS]
    if not await end_round(name, verify, f"{name} crashed at {now():,.0f} ms."):
        return False
    activity(len(ops) <= most, f"{name} made {len(ops)} disk operations, too many to crash at each (at most {most}).")
    counts = {}
    for op in ops[:most]:
        kind = op["op"]
        counts[kind] = counts.get(kind, 0) + 1
        await begin_round(name, prepare)
        earlier, first = len(trace.crashes(name)), len(trace.disk_ops(name))
        fault.crash(name, after=kind if kind == "synced" else f"disk.{kind}", nth=counts[kind])
        await work()
        crashes = trace.crashes(name)[earlier:]
        when = f"{crashes[0] if crashes else now():,.0f} ms"
        # This round can have other operations and file names than the first one.
        reached = [done for done in trace.disk_ops(name)[first:] if done["op"] == kind][counts[kind] - 1:]
        if crashes and reached:
            when += f", {CRASH_POINTS[kind]} the file {reached[0]['file']}"
        if not await end_round(name, verify, f"{name} crashed at {when}."):
            return False
    return True


async def begin_round(name: str, prepare: Any) -> None:
    if disks.files(name):
        fault.kill(name, disk="erase")
        fault.restart(name)
    await sleep(RESTART_MS)
    if prepare is not None:
        await prepare()


async def end_round(name: str, verify: Any, context: str) -> bool:
    fault.cancel(name)
    await crash(name, RESTART_MS)
    await sleep(RESTART_MS)
    return await verify(context) is not False
