# Calls `__lt__`, `__le__`, `__gt__` and `__ge__`, which the interpreter ignores.
def _operator(method: str, reflected: str, builtin: Callable) -> Callable:
    def compare(a: object, b: object) -> bool:
        try:
            return builtin(a, b)
        except TypeError:
            pass
        for left, name, right in ((a, method, b), (b, reflected, a)):
            result = getattr(left, name)(right) if hasattr(left, name) else NotImplemented
            if result is not NotImplemented:
                return result
        for kind in (tuple, list):
            if isinstance(a, kind) and isinstance(b, kind):
                for left, right in zip(a, b):
                    if left is not right and left != right:
                        return compare(left, right)
                return builtin(len(a), len(b))
        return builtin(a, b)

    return compare


lt = _operator("__lt__", "__gt__", lambda a, b: a < b)
le = _operator("__le__", "__ge__", lambda a, b: a <= b)
gt = _operator("__gt__", "__lt__", lambda a, b: a > b)
ge = _operator("__ge__", "__le__", lambda a, b: a >= b)
