# Sorts objects that define their own order.
def sorted_(items: Iterable, /, *, key: Callable | None = None, reverse: bool = False) -> list:
    items = list(items)
    keys = items if key is None else [key(item) for item in items]
    order = None
    try:
        if key is None:
            return sorted(items, reverse=reverse)
        order = sorted(range(len(keys)), key=lambda index: keys[index], reverse=reverse)
    except TypeError:
        pass
    if order is None:
        order = _binary_insertion_sort(keys, _sim_py_comparisons.gt if reverse else _sim_py_comparisons.lt)
    return [items[index] for index in order]


def _binary_insertion_sort(keys: list, precedes: Callable) -> list[int]:
    order = []
    for index, key in enumerate(keys):
        low, high = 0, index
        while low < high:
            middle = (low + high) // 2
            if precedes(key, keys[order[middle]]):
                high = middle
            else:
                low = middle + 1
        order.insert(low, index)
    return order


def _extreme(builtin: Callable, beats: Callable) -> Callable:
    def choose(*args: object, key: Callable | None = None, **options: object) -> object:
        items = list(args[0] if len(args) == 1 else args)
        keys = items if key is None else [key(item) for item in items]
        best = 0
        for index in range(1, len(keys)):
            if beats(keys[index], keys[best]):
                best = index
        return builtin(items[best : best + 1], **options)

    return choose


min_ = _extreme(min, _sim_py_comparisons.lt)
max_ = _extreme(max, _sim_py_comparisons.gt)


def min_of_two(a: Any, b: Any) -> object:
    return b if b < a else a


def max_of_two(a: Any, b: Any) -> object:
    return b if b > a else a


class _List:
    def __init__(self, items: list) -> None:
        self.items = items

    def sort(self, **options: object) -> None:
        self.items[:] = sorted_(self.items, **options)


def extend(value: object) -> object:
    return _List(value) if isinstance(value, list) else value
