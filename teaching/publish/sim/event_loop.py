"""The one event loop of this process. As in the simulator, a thread or a `threading.Timer` may use it too."""
import asyncio
import threading
from contextvars import Context, ContextVar
from typing import Any, Callable
from weakref import WeakSet

from .aliases import Pending

# A task inherits this value from the code that has started it.
is_in_handler = ContextVar("is_in_handler", default=False)


class NodeLoop(asyncio.SelectorEventLoop):
    def __init__(self) -> None:
        super().__init__()
        self.thread = threading.get_ident()
        # The tasks of this package are hidden from the program, which could otherwise cancel them.
        self.hidden_tasks: set[asyncio.Task[Any]] = set()
        self.tasks_of_handlers: WeakSet[asyncio.Task[Any]] = WeakSet()

    def is_own_thread(self) -> bool:
        return threading.get_ident() == self.thread

    def call_in_own_thread(self, callback: Callable[..., Any], *arguments: Any) -> None:
        """Calls the function at once if that is possible."""
        if self.is_own_thread():
            callback(*arguments)
        else:
            self.call_soon_threadsafe(callback, *arguments)

    def call_soon(self, callback: Callable[..., Any], *args: Any, context: Context | None = None) -> asyncio.Handle:
        if self.is_own_thread():
            return super().call_soon(callback, *args, context=context)
        return self.call_soon_threadsafe(callback, *args, context=context)

    def call_at(self, when: float, callback: Callable[..., Any], *args: Any, context: Context | None = None) -> asyncio.TimerHandle:
        if self.is_own_thread():
            return super().call_at(when, callback, *args, context=context)
        timer = asyncio.TimerHandle(when, callback, args, self, context)
        self.call_soon_threadsafe(self.call_at, when, lambda: timer.cancelled() or callback(*args), context=context)
        return timer

    def create_task(self, coro: Any, **options: Any) -> asyncio.Task[Any]:
        task = super().create_task(coro, **options)
        if is_in_handler.get():
            self.tasks_of_handlers.add(task)
        return task

    def create_hidden_task(self, work: Pending[None]) -> asyncio.Task[None]:
        task = super().create_task(work)
        self.hidden_tasks.add(task)
        task.add_done_callback(self.hidden_tasks.discard)
        return task

    def close(self) -> None:
        """Does nothing, because the node goes on after the last statement of its program."""


# The top level of a program starts timers before the loop runs.
loop = NodeLoop()
