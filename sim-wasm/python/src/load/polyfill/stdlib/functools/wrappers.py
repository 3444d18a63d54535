# Additions to `functools`.
def wraps(wrapped: Callable) -> Callable:
    def update(wrapper: Any) -> Callable:
        wrapper.__wrapped__ = wrapped
        if hasattr(wrapped, "__name__"):
            wrapper.__name__ = wrapper.__qualname__ = wrapped.__name__
        return wrapper

    return update


def cmp_to_key(compare: Callable) -> type:
    class Key:
        def __init__(self, obj: object) -> None:
            self.obj = obj

        def __lt__(self, other: "Key") -> bool:
            return compare(self.obj, other.obj) < 0

        def __eq__(self, other: "Key") -> bool:
            return compare(self.obj, other.obj) == 0

    return Key


def total_ordering(cls: type) -> type:
    names = ["__lt__", "__le__", "__gt__", "__ge__"]
    defined = [name for name in names if hasattr(cls, name)]
    if not defined:
        raise ValueError("must define at least one ordering operation: < > <= >=")
    for name in names:
        if name not in defined:
            setattr(cls, name, _derive(name, defined[0]))
    return cls


def _derive(name: str, known: str) -> Callable:
    def compare(self: object, other: object) -> bool:
        result = getattr(self, known)(other)
        if result is NotImplemented:
            return result
        if ("e" in name) == ("e" in known) or name[2] == known[2]:
            # `<` and `<=` differ only for equal objects.
            result = result and self != other if "e" in known else result or self == other
        return result if name[2] == known[2] else not result

    return compare
