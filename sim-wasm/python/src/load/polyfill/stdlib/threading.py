# Locks and their relatives. Each wait goes through ../library/blocking.py, which refuses one that can't end.
_wait = _sim_py_blocking.wait


def get_ident() -> int:
    threads = _sim_py_blocking.threads
    return threads[-1].ident if threads else 1


def _enter(self: Any) -> bool:
    return self.acquire()


def _exit(self: Any, *exception: object) -> None:
    self.release()


class Lock:
    __enter__ = _enter
    __exit__ = _exit

    def __init__(self) -> None:
        self._count = 0

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        limit = 0 if not blocking else None if timeout < 0 else timeout
        if self._count and not _wait(lambda: not self._count, limit, "Lock.acquire"):
            return False
        self._count = 1
        return True

    def release(self) -> None:
        if not self._count:
            raise RuntimeError("release unlocked lock")
        self._count = 0

    def locked(self) -> bool:
        return self._count > 0

    _is_owned = locked


class RLock:
    __enter__ = _enter
    __exit__ = _exit

    def __init__(self) -> None:
        self._count, self._owner = 0, (0, 0)

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        # All handlers share one thread. After an `await`, the caller may be another handler.
        caller = (get_ident(), _sim_resumption())
        limit = 0 if not blocking else None if timeout < 0 else timeout
        if self._count and caller != self._owner and not _wait(lambda: not self._count, limit, "RLock.acquire"):
            return False
        self._count, self._owner = self._count + 1, caller
        return True

    def _is_owned(self) -> bool:
        return self._count > 0 and self._owner[0] == get_ident()

    def release(self) -> None:
        if not self._is_owned():
            raise RuntimeError("cannot release un-acquired lock")
        self._count -= 1


class Semaphore:
    __enter__ = _enter
    __exit__ = _exit

    def __init__(self, value: int = 1) -> None:
        if value < 0:
            raise ValueError("semaphore initial value must be >= 0")
        self._value = self._initial_value = value

    def acquire(self, blocking: bool = True, timeout: float | None = None) -> bool:
        is_free = _wait(lambda: self._value > 0, timeout if blocking else 0, "Semaphore.acquire")
        self._value -= is_free
        return is_free

    def release(self, n: int = 1) -> None:
        self._value += n


class Event:
    def __init__(self) -> None:
        self._is_set = False

    def is_set(self) -> bool:
        return self._is_set

    def set(self) -> None:
        self._is_set = True

    def clear(self) -> None:
        self._is_set = False

    def wait(self, timeout: float | None = None) -> bool:
        return _wait(self.is_set, timeout, "Event.wait")


class Condition:
    __enter__ = _enter
    __exit__ = _exit

    def __init__(self, lock: Any = None) -> None:
        self._lock = RLock() if lock is None else lock
        self.acquire, self.release, self._is_notified = self._lock.acquire, self._lock.release, False

    def wait(self, timeout: float | None = None) -> bool:
        lock, count = self._lock, self._lock._count
        if not lock._is_owned():
            raise RuntimeError("cannot wait on un-acquired lock")
        lock._count, self._is_notified = 0, False
        try:
            return _wait(lambda: self._is_notified, timeout, "Condition.wait")
        finally:
            lock.acquire()
            lock._count = count

    def wait_for(self, predicate: Callable, timeout: float | None = None) -> object:
        deadline = _sim_py_blocking.deadline
        end = None if timeout is None else deadline(timeout)
        while not (result := predicate()) and (end is None or deadline(0) < end):
            self.wait(None if end is None else (end - deadline(0)) / 1e6)
        return result

    def notify(self, n: int = 1) -> None:
        if not self._lock._is_owned():
            raise RuntimeError("cannot notify on un-acquired lock")
        self._is_notified = self._is_notified or n > 0

    def notify_all(self) -> None:
        self.notify()
