# Calls `__lt__`, `__le__`, `__gt__` and `__ge__`. The interpreter runs the hook for values that it can't order.
_ORDERS = {
    "<": ("__lt__", "__gt__", lambda a, b: a < b),
    "<=": ("__le__", "__ge__", lambda a, b: a <= b),
    ">": ("__gt__", "__lt__", lambda a, b: a > b),
    ">=": ("__ge__", "__le__", lambda a, b: a >= b),
}
lt, le, gt, ge = [compare for _, _, compare in _ORDERS.values()]

global __order_hook__


def __order_hook__(operator: str, a: object, b: object, message: str) -> bool:
    method, reflected, compare = _ORDERS[operator]
    for left, name, right in ((a, method, b), (b, reflected, a)):
        result = getattr(left, name)(right) if hasattr(left, name) else NotImplemented
        if result is not NotImplemented:
            return result
    for kind in (tuple, list):
        if isinstance(a, kind) and isinstance(b, kind):
            for left, right in zip(a, b):
                if left is not right and left != right:
                    return compare(left, right)
            return compare(len(a), len(b))
    raise TypeError(message)


def _ask(a: object, b: object, method: str) -> object:
    if hasattr(type(a), method):
        return getattr(a, method)(b)
    if method == "__eq__" or not hasattr(type(a), "__eq__"):
        return NotImplemented
    result = a.__eq__(b)
    return result if result is NotImplemented else not result


def eq(a: object, b: object) -> bool:
    # The interpreter calls `__eq__` too, but only 12 deep and without the host.
    if not hasattr(type(a), "__eq__"):
        return a == b
    result = a.__eq__(b)
    if result is NotImplemented:
        result = _ask(b, a, "__eq__")
    return a is b if result is NotImplemented else result


def ne(a: object, b: object) -> bool:
    result = _ask(a, b, "__ne__")
    if result is NotImplemented:
        result = _ask(b, a, "__ne__")
    if result is NotImplemented:
        return a is not b if hasattr(type(a), "__eq__") or hasattr(type(b), "__eq__") else a != b
    return result


# `a == b < c` runs as `link(eq, a, b) and lt(middle(), c)`. No other code can run in between.
_middles = []


def link(compare: Callable, a: object, b: object) -> bool:
    result = compare(a, b)
    if result:
        _middles.append(b)
    return result


def middle() -> object:
    return _middles.pop()
