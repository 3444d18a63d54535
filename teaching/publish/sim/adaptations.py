"""Lets `asyncio` and `time.sleep` work at the top level of a program, where CPython has no running event loop."""
import asyncio
import time
from typing import Any

from . import messages
from .event_loop import loop
from .process import handler_calls

# If the top level sleeps for longer after it has registered a handler, it is taken for the program's main loop.
SETUP_SECONDS_MAX = 1
RUN_IN_HANDLER = "On CPython, asyncio.run can't wait inside a handler. Make the handler an `async def`, and use `await`."

plain_run, plain_new_event_loop, plain_sleep = asyncio.run, asyncio.new_event_loop, time.sleep
plain_all_tasks, plain_current_task = asyncio.all_tasks, asyncio.current_task
setup_seconds_left: float = SETUP_SECONDS_MAX


def install() -> None:
    asyncio.set_event_loop(loop)
    asyncio.run, asyncio.get_event_loop, asyncio.new_event_loop = run, current_loop, new_event_loop
    asyncio.create_task, asyncio.current_task, asyncio.all_tasks = create_task, current_task, all_tasks
    time.sleep = sleep


def current_loop() -> asyncio.AbstractEventLoop:
    try:
        return asyncio.get_running_loop()
    except RuntimeError:
        return loop


def new_event_loop() -> asyncio.AbstractEventLoop:
    """A second loop in the same thread would stop the node's messages and timers."""
    return loop if loop.is_own_thread() else plain_new_event_loop()


def create_task(coro: Any, **options: Any) -> asyncio.Task[Any]:
    return current_loop().create_task(coro, **options)


def current_task(chosen: asyncio.AbstractEventLoop | None = None) -> asyncio.Task[Any] | None:
    return plain_current_task(chosen or current_loop())


def all_tasks(chosen: asyncio.AbstractEventLoop | None = None) -> set[asyncio.Task[Any]]:
    return plain_all_tasks(chosen or current_loop()) - loop.hidden_tasks


def run(main: Any, **options: Any) -> Any:
    """When `main` ends, its tasks are cancelled. The handlers and their tasks go on."""
    if not loop.is_own_thread():
        return plain_run(main, **options)
    if loop.is_running():
        raise RuntimeError(RUN_IN_HANDLER)
    task = asyncio.ensure_future(main, loop=loop)
    loop.run_until_complete(asyncio.wait([task]))
    remaining = all_tasks().difference(handler_calls, loop.tasks_of_handlers)
    for other in remaining:
        other.cancel()
    if remaining:
        loop.run_until_complete(asyncio.wait(remaining))
    return task.result()


def sleep(seconds: float, /) -> None:
    global setup_seconds_left
    if loop.is_running() or not loop.is_own_thread() or not messages.has_handler.is_set():
        return plain_sleep(seconds)
    blocked = min(seconds, setup_seconds_left)
    plain_sleep(blocked)
    setup_seconds_left -= blocked
    if blocked < seconds:
        loop.run_until_complete(asyncio.sleep(seconds - blocked))
