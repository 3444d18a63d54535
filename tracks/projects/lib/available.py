# For systems in which every node must respond, whatever the network does: the faults, and the checks of responses.
from typing import Any

from lib.contracts import Contract
from lib.evidence import limited
from lib.outside import calls, outcome, well_formed
from sim import check, net, random, sleep, trace

RESPONSE_MS = 1000
RECOVERY_MS = 10_000
LONG_PARTITION_MS = 20_000
STORM_MESSAGES = 5000

PARTITIONS = Contract(outages=["partition", "isolation", "link", "scatter"], victims=2, recovery_ms=500)
UNRELIABLE = PARTITIONS.but(
    outages=["partition", "isolation", "link", "one-way", "scatter", "type"], outage_ms=LONG_PARTITION_MS,
    loss=(1, 4), duplicates=(1, 5), delays=(1, 3), late_ms=300, long_streams=0.1,
)


async def without_storm(work: Any) -> bool:
    """Does some work, and returns whether it ended without a storm of messages. A storm fails the check `traffic`."""
    return await limited("traffic", work, most=STORM_MESSAGES) and check("traffic", True)


def unreliable_network() -> None:
    """Loses, duplicates and delays messages between nodes until `heal`."""
    net.loss(1, 4)
    net.duplicate(1, 5)
    net.reorder(1, 3, 300)


async def changing_partitions(ms: int) -> None:
    """Splits the network in another way every 300 to 900 ms, with short gaps. The last partition stays until `heal`."""
    while True:
        cut, length = net.partition(random.choice(["one", "halves", "bridge", "one-way"])), random.randint(300, 900)
        await sleep(min(length, ms))
        gap = random.randint(100, 500)
        ms -= length + gap
        if ms <= 0:
            return
        net.heal(cut)
        await sleep(gap)


async def run_load(load: Any) -> list:
    """Runs a workload, and returns its operations."""
    await load.run()
    return calls(load)


def crashed_during(op: Any) -> bool:
    """Whether the node of a request was down when the client sent it, or crashed while the client waited."""
    crashes, starts = trace.crashes(op.node), trace.starts(op.node)
    return any(
        at < op.done_at and (number + 1 >= len(starts) or starts[number + 1] > op.sent_at)
        for number, at in enumerate(crashes)
    )


def responses(ops: Any, fields: dict | None = None) -> list:
    """Checks `answered`: every running node responded in the right form. Returns the operations that are safe to use.

    Scenarios without `require_forms` can give its `forms` as `fields`.
    """
    usable, silent = [], []
    for op in calls(ops):
        if op.body is None:
            if not silent and not crashed_during(op):
                silent.append(op)
                check("answered", False, f"{outcome(op)}. Every request must get the response that the brief shows.", op)
        elif well_formed("answered", op, (fields or {}).get(op.request["type"]), errors=[]):
            usable.append(op)
    return usable
