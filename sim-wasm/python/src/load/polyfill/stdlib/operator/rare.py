# The less common operators as functions.
def setitem(a: Any, b: object, c: object) -> None:
    a[b] = c


def delitem(a: Any, b: object) -> None:
    del a[b]


def methodcaller(name: str, /, *args: object, **options: object) -> Callable:
    return lambda value: getattr(value, name)(*args, **options)


pow = lambda a, b: a**b
concat = lambda a, b: a + b
lshift = lambda a, b: a << b
rshift = lambda a, b: a >> b
invert = lambda a: ~a
pos = lambda a: +a
not_ = lambda a: not a
truth = lambda a: bool(a)
is_ = lambda a, b: a is b
is_not = lambda a, b: a is not b
