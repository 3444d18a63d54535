# Lets `any`, `all` and `next` end a comprehension early (see ../generators.rs). A search is a list, and its
# loops run until the list is cleared. At the start it also holds the outermost loop.
from itertools import compress, repeat, takewhile

_CONTAINERS = {"list", "tuple", "range", "str", "set", "dict", "dict_keys", "dict_values", "dict_items"}


class _Loop:
    def __init__(self, search: list, items: Iterable) -> None:
        self.search = search
        self.items = iter(items)

    def __iter__(self) -> "_Loop":
        return self

    def __next__(self) -> object:
        if not self.search:
            raise StopIteration
        return next(self.items)


def loop(search: list, items: Iterable) -> Iterator:
    # `compress` is much faster, but it reads one item too many, which an iterator would lose.
    if type(items).__name__ in _CONTAINERS:
        return compress(items, takewhile(bool, repeat(search)))
    return _Loop(search, items)


def start(items: Iterable) -> list[list]:
    search: list = [None]
    search.append(loop(search, items))
    return [search]


def next_(items: Iterable, *default: object) -> object:
    return next(iter(items), *default)
