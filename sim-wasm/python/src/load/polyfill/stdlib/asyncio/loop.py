# The event loop as a program sees it, and `run`. A node has one loop, which goes on after the program's last statement.
#
# Pyright knows only CPython's classes, which have other private members.
# pyright: reportAttributeAccessIssue=false
from asyncio import Future, Task, all_tasks, ensure_future, iscoroutine, wait

_scheduler = _sim_py_scheduler
_state = _scheduler.state


async def _await(awaitable: Awaitable) -> object:
    return await awaitable


def _result_at_top_level(future: Future) -> object:
    if not future.done():
        raise RuntimeError("Event loop stopped before Future completed.")
    # If the exception ends the program, its report has the line in the task.
    future._needs_report = future._origin is not None
    future._report("top level")
    return future.result()


class AbstractEventLoop:
    def time(self) -> float:
        return _sim_microseconds() / 1e6

    def create_task(self, coro: Any, *, name: str | None = None, context: object = None) -> Task:
        return Task(coro, name=name)

    def create_future(self) -> Future:
        return Future()

    def call_soon(self, callback: Callable, *args: object, context: object = None) -> Any:
        return _scheduler.call_soon(callback, *args)

    def call_soon_threadsafe(self, callback: Callable, *args: object, context: object = None) -> Any:
        return _scheduler.call_soon(callback, *args)

    def call_later(self, delay: float, callback: Callable, *args: object, context: object = None) -> Any:
        return _scheduler.call_later(delay, callback, *args)

    def call_at(self, when: float, callback: Callable, *args: object, context: object = None) -> Any:
        return _scheduler.call_later(round(when - self.time(), 6), callback, *args)

    def run_in_executor(self, executor: object, func: Callable, *args: object) -> Future:
        return Task(to_thread(func, *args), name="executor")

    def run_until_complete(self, future: Awaitable) -> object:
        self._check_not_running()
        return _result_at_top_level(self._complete(ensure_future(future)))

    def run_forever(self) -> None:
        self._check_not_running()
        _scheduler.run_until_stopped()

    def stop(self) -> None:
        _scheduler.wake()
        _state.is_stopping = True

    def is_running(self) -> bool:
        return _state.is_running

    def is_closed(self) -> bool:
        return False

    def close(self) -> None:
        if _state.is_running:
            raise RuntimeError("Cannot close a running event loop")
        _state.timers = [timer for timer in _state.timers if timer[2]._is_from_handler]

    def _complete(self, future: Future) -> Future:
        def stop(future: Future) -> None:
            future._needs_report = False
            self.stop()

        future.add_done_callback(stop)
        _scheduler.run_until_stopped()
        future.remove_done_callback(stop)
        return future

    def _check_not_running(self) -> None:
        if _state.is_running:
            raise RuntimeError("This event loop is already running")


_loop = AbstractEventLoop()


def get_event_loop() -> AbstractEventLoop:
    return _loop


def new_event_loop() -> AbstractEventLoop:
    return _loop


def set_event_loop(loop: AbstractEventLoop | None) -> None:
    pass


def get_running_loop() -> AbstractEventLoop:
    if not _state.is_running:
        raise RuntimeError("no running event loop")
    return _loop


async def to_thread(func: Callable, /, *args: object, **kwargs: object) -> object:
    return func(*args, **kwargs)


def run(main: Awaitable, *, debug: bool | None = None) -> object:
    # Older programs call `run` in a plain handler, where it waits like `await`.
    if _scheduler.is_in_handler():
        return _scheduler.block_on(_await(main))
    if _state.is_running:
        raise RuntimeError("asyncio.run() cannot be called from a running event loop")
    if not iscoroutine(main):
        raise ValueError(f"a coroutine was expected, got {main!r}")
    task = _loop._complete(Task(main))
    # Tasks that handlers have started aren't part of `main`, so they go on.
    remaining = [other for other in all_tasks() if not other._is_from_handler]
    for other in remaining:
        other.cancel()
    if remaining:
        _loop.run_until_complete(wait(remaining))
    _loop.close()
    return _result_at_top_level(task)
