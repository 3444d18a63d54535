"""Runs a Python file with an event loop that jumps to its next timer, as the simulator does."""

import runpy
import sys
from pathlib import Path
from typing import Any


def use_virtual_time() -> None:
    import asyncio
    import itertools
    import selectors

    now, numbers = [0.0], itertools.count()

    # Timers with equal times fire in the order of their creation, as they do on a real clock.
    class Timer(asyncio.TimerHandle):
        def __init__(self, when: float, *arguments: Any) -> None:
            super().__init__(round(when, 6), *arguments)
            self.key = (self.when(), next(numbers))

        def __lt__(self, other: Any) -> bool:
            return self.key < other.key

    class Selector(selectors.SelectSelector):
        def select(self, timeout: float | None = None) -> list:
            if timeout is None:
                sys.exit("the program waits for ever")
            now[0] = round(now[0] + timeout, 6)
            return []

    class Loop(asyncio.SelectorEventLoop):
        def time(self) -> float:
            return now[0]

        # The simulator reports a forgotten exception beside the log.
        def call_exception_handler(self, context: dict) -> None:
            pass

    setattr(asyncio.events, "TimerHandle", Timer)
    setattr(asyncio.events, "new_event_loop", lambda: Loop(Selector()))


if "asyncio" in Path(sys.argv[1]).read_text(encoding="utf-8"):
    use_virtual_time()
sys.path[0] = "."
runpy.run_path(sys.argv[1], run_name="__main__")
