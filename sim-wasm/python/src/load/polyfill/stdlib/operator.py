# Operators as functions.
from functools import reduce

lt, le = lambda a, b: a < b, lambda a, b: a <= b
gt, ge = lambda a, b: a > b, lambda a, b: a >= b
eq = lambda a, b: a == b
ne = lambda a, b: a != b
add = lambda a, b: a + b
sub = lambda a, b: a - b
mul = lambda a, b: a * b
truediv = lambda a, b: a / b
floordiv = lambda a, b: a // b
mod = lambda a, b: a % b
neg = lambda a: -a
and_ = lambda a, b: a & b
or_ = lambda a, b: a | b
xor = lambda a, b: a ^ b
contains = lambda a, b: b in a
getitem = lambda a, b: a[b]


def _getter(get: Callable, key: object, keys: tuple) -> Callable:
    if keys:
        return lambda value: tuple([get(value, each) for each in (key, *keys)])
    return lambda value: get(value, key)


def itemgetter(key: object, *keys: object) -> Callable:
    return _getter(getitem, key, keys)


def attrgetter(name: str, *names: str) -> Callable:
    return _getter(lambda value, path: reduce(getattr, path.split("."), value), name, names)
