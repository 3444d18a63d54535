# Crashes a node at each step of a protocol. Its disk stays as it is, because other nodes depend on its promises.
from typing import Any

from sim import fault, now, sleep, start, wait_for

STEPS = {"disk.append": "appending a record", "synced": "a sync", "send": "sending a message"}


async def crash_at_each_step(name: str, work: Any, verify: Any, work_ms: int) -> None:
    """Repeats `work()`, which takes up to `work_ms`, with one crash and restart each time.

    Then it awaits `verify(context)`, and stops if that returns False.
    """
    for step, words in STEPS.items():
        for nth in range(1, 13):
            fault.crash(name, after=step, nth=nth)
            running = start(work())
            crashed = await wait_for(crashed=name, timeout=work_ms)
            fault.cancel(name)
            context = f"{name} crashed at {now():,.0f} ms, after {words}." if crashed else ""
            if crashed:
                await sleep(50)
                fault.restart(name)
            await running
            if not await verify(context):
                return
            if not crashed:
                break
