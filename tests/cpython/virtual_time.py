"""Runs a Python file with an event loop that jumps to its next timer, as the simulator does."""

import runpy
import sys
from pathlib import Path


def use_virtual_time() -> None:
    import asyncio
    import selectors

    now = [0.0]

    class Selector(selectors.SelectSelector):
        def select(self, timeout: float | None = None) -> list:
            if timeout is None:
                sys.exit("the program waits for ever")
            now[0] = round(now[0] + timeout, 6)
            return []

    class Loop(asyncio.SelectorEventLoop):
        def time(self) -> float:
            return now[0]

    setattr(asyncio.events, "new_event_loop", lambda: Loop(Selector()))


if "asyncio" in Path(sys.argv[1]).read_text(encoding="utf-8"):
    use_virtual_time()
sys.path[0] = "."
runpy.run_path(sys.argv[1], run_name="__main__")
