# A semaphore that notices a release too many.
from threading import Semaphore


class BoundedSemaphore(Semaphore):
    _initial_value: int

    def release(self, n: int = 1) -> None:
        if self._value + n > self._initial_value:
            raise ValueError("Semaphore released too many times")
        self._value += n
