# Calls `__len__` and `__bool__`, which the interpreter ignores.
def len_(value: object) -> int:
    return value.__len__() if hasattr(type(value), "__len__") else len(value)


def bool_(value: object = False) -> bool:
    if hasattr(type(value), "__bool__"):
        return bool(value.__bool__())
    return bool(value.__len__() if hasattr(type(value), "__len__") else value)


def any_(items: Iterable) -> bool:
    for item in items:
        if bool_(item):
            return True
    return False


def all_(items: Iterable) -> bool:
    for item in items:
        if not bool_(item):
            return False
    return True


def filter_(function: Callable | None, items: Iterable) -> list:
    return [item for item in items if bool_(item if function is None else function(item))]


def or_operand(value: object) -> object:
    return bool_(value) and value


# `a and b` runs as `and_result(and_operand(a) and b)`. If `a` is false, the marker ends the `and`, and the
# result is `a` again. No other code can run in between.
_FALSE_MARKER = []
_false_operands = []


def and_operand(value: object) -> object:
    if bool_(value):
        return True
    _false_operands.append(value)
    return _FALSE_MARKER


def and_result(value: object) -> object:
    return _false_operands.pop() if value is _FALSE_MARKER else value
