# Calls the special methods of containers from Python (see ../items.rs). No other code runs between an operator
# and the function that completes it.
_pending = []


class _Deferred:
    def __init__(self, container: object) -> None:
        self.container = container

    def __getitem__(self, key: object) -> None:
        _pending.append((self.container, key))

    def __setitem__(self, key: object, value: object) -> None:
        _pending.append((self.container, key, value))

    def __contains__(self, key: object) -> bool:
        _pending.append((self.container, key))
        return True


def defer(container: object, method: str) -> object:
    return _Deferred(container) if hasattr(type(container), method) else container


def get(value: object) -> object:
    if not _pending:
        return value
    container, key = _pending.pop()
    return container.__getitem__(key)


def store() -> None:
    if _pending:
        container, key, value = _pending.pop()
        container.__setitem__(key, value)


def contains(result: bool) -> bool:
    if not _pending:
        return result
    container, key = _pending.pop()
    # The result of `not in` is False here.
    return _sim_py_truth.bool_(container.__contains__(key)) == result


class _Indexes:
    def __init__(self, container: object) -> None:
        self.container = container
        self.index = -1

    def __iter__(self) -> "_Indexes":
        return self

    def __next__(self) -> object:
        self.index += 1
        try:
            return self.container.__getitem__(self.index)
        except IndexError:
            pass
        raise StopIteration


def by_index(container: object) -> _Indexes:
    return _Indexes(container)


def reversed_(items: object) -> Iterable:
    kind = type(items)
    if hasattr(kind, "__reversed__"):
        return items.__reversed__()
    if hasattr(kind, "__getitem__") and hasattr(kind, "__len__"):
        return [items.__getitem__(index) for index in reversed(range(items.__len__()))]
    return reversed(items)
