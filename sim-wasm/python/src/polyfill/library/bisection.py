# `bisect` for objects that define their own order.
import bisect


def _searcher(goes_before: Callable) -> Callable:
    def search(a: list, x: object, lo: int = 0, hi: int | None = None, *, key: Callable | None = None) -> int:
        if lo < 0:
            raise ValueError("lo must be non-negative")
        end: int = len(a) if hi is None else hi
        while lo < end:
            middle = (lo + end) // 2
            if goes_before(x, a[middle] if key is None else key(a[middle])):
                end = middle
            else:
                lo = middle + 1
        return lo

    return search


def _inserter(search: Callable) -> Callable:
    def insert(a: list, x: object, lo: int = 0, hi: int | None = None, *, key: Callable | None = None) -> None:
        a.insert(search(a, x if key is None else key(x), lo, hi, key=key), x)

    return insert


_left = _searcher(lambda x, item: not _sim_py_comparisons.lt(item, x))
_right = _searcher(_sim_py_comparisons.lt)
_VERSIONS = [
    (bisect.bisect_left, _left),
    (bisect.bisect_right, _right),
    (bisect.insort_left, _inserter(_left)),
    (bisect.insort_right, _inserter(_right)),
]


def version(function: Callable) -> Callable:
    for builtin, own in _VERSIONS:
        if function is builtin:
            return own
    return function
