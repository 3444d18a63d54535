"""The handlers of this process, with its timers, its mailboxes and its log."""
import asyncio
import inspect
import os
import sys
import time
import traceback
from typing import Any, Callable, NoReturn

from .aliases import Pending, Result
from .arguments import lenient
from .event_loop import is_in_handler, loop

DAY_MS = 86_400_000

started_at = loop.time()
# The loop itself keeps only weak references to its tasks.
handler_calls: set[asyncio.Task[None]] = set()


class Refusal(Exception):
    """A problem that the user can mend. The command prints its text without a traceback."""


def spawn(handler: Callable[..., Any], *arguments: Any) -> None:
    """Calls a handler in a task of its own. If it raises, the node goes on."""
    async def call() -> None:
        is_in_handler.set(True)
        try:
            result = handler(*arguments)
            if inspect.iscoroutine(result):
                await result
        except Exception as error:
            print_error(error)

    task = loop.create_task(call())
    handler_calls.add(task)
    task.add_done_callback(handler_calls.discard)


def program_frames(stack: traceback.StackSummary) -> list[traceback.FrameSummary]:
    """Leaves out the lines of this package."""
    return [frame for frame in stack if os.path.dirname(frame.filename) != os.path.dirname(__file__)]


def print_error(error: BaseException) -> None:
    report = traceback.TracebackException.from_exception(error)
    report.stack[:] = program_frames(report.stack)
    log("".join(report.format()).rstrip())


def end(code: int) -> NoReturn:
    """Ends the process as a crash does: no `finally` block of the program runs."""
    os._exit(code)


async def result_of(future: asyncio.Future[Result]) -> Result:
    return await future


def seconds(ms: float, lowest: int = 0) -> float:
    if not isinstance(ms, (int, float)) or not lowest <= ms <= DAY_MS:
        raise ValueError(f"expected a number of milliseconds, from {lowest} to a day, but got {ms!r}")
    return ms / 1000


def expect_function(handler: object) -> None:
    if not callable(handler):
        raise TypeError(f"expected a function, by its name without brackets, but got {handler!r}")


def sleep(ms: float) -> Pending[None]:
    """Waits, while other handlers run."""
    future = loop.create_future()
    loop.call_later(seconds(ms), lambda: future.done() or future.set_result(None))
    return result_of(future)


def work(ms: float) -> Pending[None]:
    """Stands for a computation. Outside the simulator, it only waits."""
    return sleep(ms)


@lenient
def after(ms: float, handler: Callable[[], object]) -> None:
    """Calls a function once, after `ms` milliseconds."""
    expect_function(handler)
    loop.call_later(seconds(ms), spawn, handler)


@lenient
def every(ms: float, handler: Callable[[], object]) -> None:
    """Calls a function every `ms` milliseconds, for the first time after `ms`."""
    def tick() -> None:
        every(ms, handler)
        spawn(handler)

    expect_function(handler)
    loop.call_later(seconds(ms, lowest=1), tick)


def now() -> int:
    """Returns the milliseconds since this process started. They never go back."""
    return int((loop.time() - started_at) * 1000)


def clock() -> int:
    """Returns the wall clock in milliseconds since 1970. It can jump."""
    return time.time_ns() // 1_000_000


def log(*values: object, **options: object) -> None:
    """Prints a line to the node's log. It ignores the options of `print`."""
    print(*values, file=sys.stderr, flush=True)


def metric(name: str, value: float) -> None:
    """Prints a number with its name to the node's log."""
    log(name, "=", value)


class Mailbox:
    def __init__(self) -> None:
        self._values: asyncio.Queue[Any] = asyncio.Queue()

    def put(self, value: object) -> None:
        """Adds a value at the end, and never waits."""
        loop.call_in_own_thread(self._values.put_nowait, value)

    async def take(self, timeout: float | None = None) -> Any:
        """Waits for the oldest value. Raises `TimeoutError` if none arrives within `timeout` ms."""
        async with asyncio.timeout(None if timeout is None else timeout / 1000):
            return await self._values.get()


def mailbox() -> Mailbox:
    """Creates a queue with which one handler can wait for another."""
    return Mailbox()
