# Random integers beyond 64 bits. The same seed gives the same numbers as in CPython.
import random


class _Random:
    def __init__(self, source: object) -> None:
        self.source = source

    def _choose(self, start: int, stop: int, step: int) -> int:
        count = -((start - stop) // step)
        if count <= 0:
            raise ValueError(f"empty range in randrange({start}, {stop})")
        index = count
        while index >= count:
            index = self.source.getrandbits(len(bin(count)) - 2)
        return start + step * index

    def randrange(self, start: int, stop: int | None = None, step: int = 1) -> int:
        try:
            return self.source.randrange(start, stop, step)
        except OverflowError:
            return self._choose(0, start, step) if stop is None else self._choose(start, stop, step)

    def randint(self, a: int, b: int) -> int:
        try:
            return self.source.randint(a, b)
        except OverflowError:
            return self._choose(a, b + 1, 1)


randrange = _Random(random).randrange
randint = _Random(random).randint


def extend(value: object) -> object:
    return _Random(value) if type(value) in (type(random), random.Random) else value
