# In-place operators for sets, lists and the program's own classes (see ../in_place.rs).
def _add(a: object, b: object) -> object:
    if type(a) is list:
        a.extend(list(b))
    else:
        a += b
    return a


def _multiply(a: object, b: object) -> object:
    if type(a).__name__ not in ("list", "deque"):
        return a * b
    product = a * b
    a.clear()
    a.extend(product)
    return a


def _are_sets(a: object, b: object) -> bool:
    return type(a) is set and isinstance(b, (set, frozenset))


def _refill(items: set, result: set) -> set:
    items.clear()
    items.update(result)
    return items


def _or(a: object, b: object) -> object:
    if _are_sets(a, b):
        a.update(b)
    else:
        a |= b
    return a


def _and(a: object, b: object) -> object:
    if _are_sets(a, b):
        return _refill(a, a & b)
    a &= b
    return a


def _subtract(a: object, b: object) -> object:
    if _are_sets(a, b):
        return _refill(a, a - b)
    a -= b
    return a


_BUILTIN = {
    "__iadd__": _add,
    "__imul__": _multiply,
    "__ior__": _or,
    "__iand__": _and,
    "__isub__": _subtract,
    "__ixor__": lambda a, b: _refill(a, a ^ b) if _are_sets(a, b) else a ^ b,
    "__itruediv__": lambda a, b: a / b,
    "__ifloordiv__": lambda a, b: a // b,
    "__imod__": lambda a, b: a % b,
    "__ipow__": lambda a, b: a**b,
    "__ilshift__": lambda a, b: a << b,
    "__irshift__": lambda a, b: a >> b,
    "__imatmul__": lambda a, b: a @ b,
}


class Operand:
    def __init__(self, method: str, value: object) -> None:
        self._sim_method = method
        self.value = value

    def __rrshift__(self, target: object) -> object:
        if hasattr(type(target), self._sim_method):
            result = getattr(target, self._sim_method)(self.value)
            if result is not NotImplemented:
                return result
        return _BUILTIN[self._sim_method](target, self.value)

    __rlshift__ = __rrshift__
    __rfloordiv__ = __rrshift__
    __rpow__ = __rrshift__


class _Items:
    def __init__(self, items: Iterable) -> None:
        self.items = items

    def __iter__(self) -> Iterator:
        # A deque and the keys of a dict take any iterable as their operand.
        return iter(self.items)

    def __radd__(self, target: object) -> object:
        return _add(target, self.items)

    def __ror__(self, target: object) -> object:
        return _or(target, self.items)

    def __rand__(self, target: object) -> object:
        return _and(target, self.items)

    def __rsub__(self, target: object) -> object:
        return _subtract(target, self.items)

    def __rxor__(self, target: object) -> object:
        return _BUILTIN["__ixor__"](target, self.items)


def set_operand(value: object) -> object:
    return _Items(value) if isinstance(value, (set, frozenset)) else value


def list_operand(value: object) -> object:
    return value if isinstance(value, (list, int, float)) else _Items(value)
