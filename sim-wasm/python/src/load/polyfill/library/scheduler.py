# The event loop behind stdlib/asyncio: one queue of callbacks, and timers on simulated time. As in CPython, the top level
# of the program runs the loop. Each task is a coroutine of the interpreter that waits for a host call. A callback
# resumes it by resolving that call (see run/node/host/event_loop.rs).
import bisect

# Tasks and callbacks are numbered from here, so that their numbers differ from those of handler calls.
FIRST_NUMBER = 1_000_000_000_000

DELAY_SECONDS_MAX = 1e9


class State:
    def __init__(self) -> None:
        self.ready: list[Handle] = []
        # The entries are (microseconds, number, handle), sorted.
        self.timers: list[tuple] = []
        # These functions run once, when no callback is ready.
        self.when_idle: list[Callable] = []
        self.task: Any = None
        self.number = FIRST_NUMBER
        self.is_running = False
        self.is_stopping = False
        self.is_idle = False
        # This function returns the coroutine that runs the node's handlers. It is None once they run.
        self.serve: Callable | None = None
        self.fatal: Awaitable | None = None


state = State()


class Handle:
    def __init__(self, callback: Callable, arguments: tuple, microseconds: int | None = None) -> None:
        self._callback = callback
        self._arguments = arguments
        self._microseconds = microseconds
        self._number = next_number()
        self._is_cancelled = False
        self._is_from_handler = is_in_handler()

    def cancel(self) -> None:
        self._is_cancelled = True
        if self._microseconds is not None:
            index = bisect.bisect_left(state.timers, (self._microseconds, self._number))
            if index < len(state.timers) and state.timers[index][2] is self:
                state.timers.pop(index)

    def cancelled(self) -> bool:
        return self._is_cancelled

    def when(self) -> float:
        return (self._microseconds or 0) / 1e6


def next_number() -> int:
    state.number += 1
    return state.number


def is_in_handler() -> bool:
    return state.task is not None and state.task._is_from_handler


def wake() -> None:
    if state.is_idle:
        _sim_wake_loop()
        state.is_idle = False


def call_soon(callback: Callable, *arguments: object) -> Handle:
    wake()
    handle = Handle(callback, arguments)
    state.ready.append(handle)
    return handle


def call_later(seconds: float, callback: Callable, *arguments: object) -> Handle:
    delay = round(max(-DELAY_SECONDS_MAX, min(seconds, DELAY_SECONDS_MAX)) * 1e6)
    wake()
    handle = Handle(callback, arguments, _sim_microseconds() + (max(delay, 1) if seconds > 0 else delay))
    bisect.insort(state.timers, (handle._microseconds, handle._number, handle))
    return handle


# The interpreter has one type for coroutines and pending host calls. Only the repr tells them apart.
def host_call_number(awaitable: Awaitable) -> int | None:
    text = repr(awaitable)
    return int(text[27:-2]) if text.startswith("<coroutine external_future(") else None


# The interpreter's `asyncio.run` is an `await` that also works in a plain function.
block_on = _sim_asyncio.run


def resume(call_number: int | None) -> None:
    """Runs the task that waits for this host call, until it waits again."""
    block_on(_sim_switch(call_number))


async def fail() -> None:
    raise StopIteration


def detach(coroutine: Awaitable) -> None:
    """Runs a coroutine until it waits. The other coroutines of a failed `gather` go on by themselves."""
    try:
        block_on(_sim_asyncio.gather(coroutine, fail()))
    except StopIteration:
        pass


async def leave_uncaught(awaitable: Awaitable) -> None:
    """Passes an exception to the top level."""
    gathered = _sim_asyncio.gather(awaitable)
    try:
        await gathered
    except BaseException:
        state.fatal = gathered
        _sim_end_loop()
    await _sim_park()


def call_or_report(label: str, function: Callable, *arguments: object) -> None:
    try:
        function(*arguments)
    except BaseException as error:
        _sim_report(error, label)


def run_callback(handle: Handle) -> None:
    state.task = None
    call_or_report("callback", handle._callback, *handle._arguments)


def wait_for_work() -> None:
    checks, state.when_idle = state.when_idle, []
    for check in checks:
        check()
    if state.ready:
        return
    if state.serve is not None:
        serve, state.serve = state.serve, None
        detach(leave_uncaught(serve()))
    _sim_starts(len(_sim_node._starts))
    state.is_idle = True
    block_on(_sim_idle(state.timers[0][0] if state.timers else None))
    state.is_idle = False


def doze(seconds: float) -> float:
    """Lets the top level wait without the loop, until that has work. Returns the seconds that are left."""
    has_work = state.ready or state.timers or state.when_idle or state.serve or state.fatal or state.is_stopping
    if has_work or state.is_running or not 1e-6 <= seconds <= 1:
        return seconds
    state.is_running = state.is_idle = True
    end = _sim_doze(len(_sim_node._starts)) + round(seconds * 1e6)
    block_on(_sim_idle(end))
    state.is_running = state.is_idle = False
    return max(end - _sim_end_doze(), 0) / 1e6


def run_once() -> None:
    if not state.ready and not state.is_stopping:
        wait_for_work()
    if state.timers:
        due = bisect.bisect_left(state.timers, (_sim_microseconds() + 1,))
        state.ready.extend([state.timers.pop(0)[2] for _ in range(due)])
    batch, state.ready = state.ready, []
    for handle in batch:
        if not handle._is_cancelled and state.fatal is None:
            run_callback(handle)
    state.task = None


def run_until_stopped() -> None:
    state.is_running = True
    _sim_set_running(True)
    while state.fatal is None:
        run_once()
        if state.is_stopping:
            break
    state.is_running = state.is_stopping = False
    _sim_set_running(False)
    if state.fatal is not None:
        block_on(state.fatal)


def run_forever() -> None:
    """Keeps the node running after the last statement of its program."""
    while True:
        run_until_stopped()
