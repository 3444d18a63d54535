# The interpreter's own versions call `__len__` and `__bool__` in a nested loop, where these can't call the host.
def bool_(value: object = False) -> bool:
    return not not value


def any_(items: Iterable) -> bool:
    for item in items:
        if item:
            return True
    return False


def all_(items: Iterable) -> bool:
    for item in items:
        if not item:
            return False
    return True


def filter_(function: Callable | None, items: Iterable) -> list:
    return [item for item in items if (item if function is None else function(item))]
