# The interpreter can't call the host from inside a built-in function. So these versions of the built-ins
# call the program's function from Python.
from functools import partial


def _precompute(key: Callable | None, items: list) -> Callable | None:
    # A built-in asks for each key once and in order. The item becomes the unused default of `next`.
    return None if key is None else partial(next, iter([key(item) for item in items]))


def sorted_(items: Iterable, /, *, key: Callable | None = None, **options: object) -> list:
    items = list(items)
    return sorted(items, key=_precompute(key, items), **options)


def _extreme(choose: Callable, args: tuple, key: Callable | None, options: dict) -> object:
    items = list(args[0] if len(args) == 1 else args)
    return choose(items, key=_precompute(key, items), **options)


def min_(*args: object, key: Callable | None = None, **options: object) -> object:
    return _extreme(min, args, key, options)


def max_(*args: object, key: Callable | None = None, **options: object) -> object:
    return _extreme(max, args, key, options)


def map_(function: Callable, first: Iterable, *others: Iterable, **options: bool) -> list:
    return [function(*args) for args in zip(first, *others, **options)]


def filter_(function: Callable | None, items: Iterable) -> list:
    return [item for item in items if (item if function is None else function(item))]


class _List:
    def __init__(self, items: list) -> None:
        self.items = items

    def sort(self, **options: object) -> None:
        self.items[:] = sorted_(self.items, **options)


def extend(value: object) -> object:
    return _List(value) if isinstance(value, list) else value
