# Locks, events, conditions and semaphores. Waiting tasks get their turns in the order of arrival.
#
# Pyright knows only CPython's classes, which have other private members.
# pyright: reportAttributeAccessIssue=false
from asyncio import CancelledError, Future


async def _wait_in(line: list[Future], turn: Future) -> None:
    line.append(turn)
    try:
        await turn
    finally:
        line.remove(turn)


def _release_first(line: list[Future], count: int) -> int:
    """Wakes up to `count` tasks that still wait, and returns their number."""
    woken = 0
    for turn in line:
        if woken >= count:
            break
        if not turn.done():
            turn.set_result(None)
            woken += 1
    return woken


def _is_empty(line: list[Future]) -> bool:
    return all(turn.cancelled() for turn in line)


class _Acquirable:
    async def __aenter__(self) -> None:
        await self.acquire()

    async def __aexit__(self, kind: type | None, error: BaseException | None, traceback: object) -> None:
        self.release()


class Lock(_Acquirable):
    def __init__(self) -> None:
        self._is_locked = False
        self._line: list[Future] = []

    def locked(self) -> bool:
        return self._is_locked

    async def acquire(self) -> bool:
        if self._is_locked or (self._line and not _is_empty(self._line)):
            try:
                await _wait_in(self._line, Future())
            except CancelledError:
                self._offer()
                raise
        self._is_locked = True
        return True

    def release(self) -> None:
        if not self._is_locked:
            raise RuntimeError("Lock is not acquired.")
        self._is_locked = False
        self._offer()

    def _offer(self) -> None:
        if self._line and not self._is_locked:
            self._line[0]._release()


class Event:
    def __init__(self) -> None:
        self._is_set = False
        self._line: list[Future] = []

    def is_set(self) -> bool:
        return self._is_set

    def set(self) -> None:
        self._is_set = True
        _release_first(self._line, len(self._line))

    def clear(self) -> None:
        self._is_set = False

    async def wait(self) -> bool:
        if not self._is_set:
            await _wait_in(self._line, Future())
        return True


class Condition(_Acquirable):
    def __init__(self, lock: Lock | None = None) -> None:
        lock = Lock() if lock is None else lock
        self.locked, self.acquire, self.release = lock.locked, lock.acquire, lock.release
        self._line: list[Future] = []

    async def wait(self) -> bool:
        if not self.locked():
            raise RuntimeError("cannot wait on un-acquired lock")
        self.release()
        cancellation = None
        try:
            await _wait_in(self._line, Future())
        except CancelledError as error:
            cancellation = error
        while True:
            try:
                await self.acquire()
                break
            except CancelledError as error:
                cancellation = error
        if cancellation is not None:
            # This task may have used up a notification, so another one gets it.
            self.notify()
            raise cancellation
        return True

    async def wait_for(self, predicate: Callable) -> object:
        while not (result := predicate()):
            await self.wait()
        return result

    def notify(self, n: int = 1) -> None:
        if not self.locked():
            raise RuntimeError("cannot notify on un-acquired lock")
        _release_first(self._line, n)

    def notify_all(self) -> None:
        self.notify(len(self._line))


class Semaphore(_Acquirable):
    def __init__(self, value: int = 1) -> None:
        if value < 0:
            raise ValueError("Semaphore initial value must be >= 0")
        self._value = self._initial_value = value
        self._line: list[Future] = []

    def locked(self) -> bool:
        return self._value == 0 or not _is_empty(self._line)

    async def acquire(self) -> bool:
        if not self.locked():
            self._value -= 1
            return True
        turn = Future()
        try:
            await _wait_in(self._line, turn)
        except CancelledError:
            self._value += not turn.cancelled()
            raise
        finally:
            self._value -= _release_first(self._line, self._value)
        return True

    def release(self) -> None:
        self._value += 1 - _release_first(self._line, 1)


class BoundedSemaphore(Semaphore):
    def release(self) -> None:
        if self._value >= self._initial_value:
            raise ValueError("BoundedSemaphore released too many times")
        Semaphore.release(self)
