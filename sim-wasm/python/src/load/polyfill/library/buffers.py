# Lets the interpreter's own functions take a `bytearray`, which keeps its content as `bytes` in `_sim_buffer`.
def plain(value: Any) -> Any:
    return value._sim_buffer if type(value).__name__ != "bytes" and hasattr(type(value), "_sim_buffer") else value


def accepting(function: Callable) -> Callable:
    if type(function).__name__ != "builtin_function_or_method":
        return function
    return lambda *args, **options: function(*map(plain, args), **options)


class _Receiver:
    def __init__(self, value: Any) -> None:
        self.value = value

    def update(self, data: object) -> None:
        self.value.update(plain(data))

    def join(self, parts: Iterable) -> bytes:
        return self.value.join(map(plain, parts))


def extend(value: object) -> object:
    return _Receiver(value) if type(value).__name__ in ("bytes", "HASH", "blake2b", "blake2s") else value


def are_equal(a: object, b: object) -> bool:
    if type(plain(a)) is not type(plain(b)) or not isinstance(plain(a), (str, bytes)):
        raise TypeError("compare_digest takes two strings, or two bytes-like objects")
    return plain(a) == plain(b)
