# Iterators that compute an item only when it is needed (see ../lazy.rs).
from itertools import compress, count, zip_longest

_END = ["end"]
_CONTAINERS = (list, tuple, str, bytes, range, dict, set, frozenset, type({}.keys()), type({}.values()), type({}.items()))

iter_ = iter


class _Lazy:
    # `produce` returns the items for the next item of the source, or raises StopIteration.
    def __init__(self, produce: Callable) -> None:
        self.produce = produce
        self.ready = []

    def __iter__(self) -> "_Lazy":
        return self

    def __next__(self) -> object:
        while not self.ready:
            self.ready = self.produce()[::-1]
        return self.ready.pop()


def next_(items: Iterator, *default: object) -> object:
    if type(items) is not _Lazy:
        return next(items, *default)
    try:
        return items.__next__()
    except StopIteration:
        if not default:
            raise
    return default[0]


def _find(items: Iterable, wanted: bool) -> bool:
    items = iter(items)
    while (item := next_(items, _END)) is not _END:
        if _sim_py_truth.bool_(item) == wanted:
            return True
    return False


def any_(items: Iterable) -> bool:
    return _find(items, True)


def all_(items: Iterable) -> bool:
    return not _find(items, False)


class _Source:
    def __init__(self) -> None:
        self.items = None

    def take(self, evaluate: Callable) -> list:
        if self.items is not None:
            return [next_(self.items)]
        self.items = iter(evaluate())
        return []


def generate(comprehension: Callable) -> _Lazy:
    source = _Source()
    # As in CPython, the source is evaluated at once.
    comprehension(source)
    return _Lazy(lambda: comprehension(source))


# Ends the rows with the shortest container. The interpreter's own `itertools` are lazy, and much faster than `_Lazy`.
def _cut(rows: Iterator, containers: Iterable) -> Iterator:
    for items in containers:
        rows = compress(rows, zip_longest(items))
    return rows


def zip_(*iterables: Iterable, strict: bool = False) -> Iterator:
    if strict or not iterables:
        return iter(zip(*iterables, strict=strict))
    if all([type(items) in _CONTAINERS for items in iterables]):
        return _cut(zip_longest(*iterables), iterables)
    sources = [iter(items) for items in iterables]
    return _Lazy(lambda: [tuple([next_(source) for source in sources])])


def map_(function: Callable, *iterables: Iterable, strict: bool = False) -> _Lazy:
    rows = zip_(*iterables, strict=strict)
    return _Lazy(lambda: [function(*next_(rows))])


def filter_(function: Callable | None, iterable: Iterable) -> _Lazy:
    items = iter(iterable)
    return _Lazy(lambda: _sim_py_truth.filter_(function, [next_(items)]))


def enumerate_(iterable: Iterable, start: int = 0) -> Iterator:
    if type(iterable) in _CONTAINERS:
        return _cut(zip_longest(count(start), iterable), [iterable])
    return map_(lambda item, index: (index, item), iterable, count(start))
