# Methods of sets that the interpreter lacks, or has for one argument only.
class _Set:
    def __init__(self, items: Any) -> None:
        self.items = items

    def _fold(self, others: tuple, combine: Callable) -> set | frozenset:
        result = self.items.copy()
        for other in others:
            result = combine(result, other)
        return result

    def _assign(self, items: Iterable) -> None:
        self.items.clear()
        self.items.update(items)

    def union(self, *others: Iterable) -> set | frozenset:
        return self.items.union([item for other in others for item in other])

    def intersection(self, *others: Iterable) -> set | frozenset:
        return self._fold(others, lambda a, b: a.intersection(b))

    def difference(self, *others: Iterable) -> set | frozenset:
        return self._fold(others, lambda a, b: a.difference(b))

    def update(self, *others: Iterable) -> None:
        for other in others:
            self.items.update(other)

    def intersection_update(self, *others: Iterable) -> None:
        self._assign(self.intersection(*others))

    def difference_update(self, *others: Iterable) -> None:
        self._assign(self.difference(*others))

    def symmetric_difference_update(self, other: Iterable) -> None:
        self._assign(self.items.symmetric_difference(other))


def extend(value: object) -> object:
    return _Set(value) if isinstance(value, (set, frozenset)) else value
