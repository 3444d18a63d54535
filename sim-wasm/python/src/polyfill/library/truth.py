# These built-ins ignore `__len__` and `__bool__`, which the interpreter calls only for conditions and `len`.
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
