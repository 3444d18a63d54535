"""A failure detector for scenarios that play a coordination service. It also sees the crashes that a viewer causes in a live run."""
from typing import Callable

from sim import sleep, start, wait_for


async def report_crash(name: str, after_ms: float, report: Callable[[str], None]) -> None:
    """Waits for the first crash of a process, and reports it a while later."""
    await wait_for(crashed=name)
    await sleep(after_ms)
    report(name)


def detect_crashes(names: list[str], after_ms: float, report: Callable[[str], None]) -> None:
    """Calls `report` with the name of each process that crashes. It must ignore a crash that the scenario has reported itself."""
    for name in names:
        start(report_crash(name, after_ms, report))
