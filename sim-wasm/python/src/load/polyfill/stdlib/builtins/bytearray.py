# Mutable bytes. Each change copies the content, which is faster here than a list of numbers, and smaller.
_plain = _sim_py_buffers.plain


def _byte(number: int) -> bytes:
    if not isinstance(number, int):
        raise TypeError(f"'{type(number).__name__}' object cannot be interpreted as an integer")
    if not 0 <= number < 256:
        raise ValueError("byte must be in range(0, 256)")
    return bytes.fromhex(f"{number:02x}")


def _content(items: Any) -> bytes:
    if isinstance(items, (int, str)):
        raise TypeError(f"can't put {type(items).__name__} into a bytearray: pass bytes or a list of numbers")
    return bytes(items)


def _wrapped(result: Any) -> Any:
    if isinstance(result, (list, tuple)):
        return type(result)([_wrapped(part) for part in result])
    return bytearray(result) if isinstance(result, bytes) else result


def _reading(call: Callable) -> Callable:
    return lambda self, *args, **options: _wrapped(call(self.__value__, *args, **options))


class bytearray:
    __value__ = b""

    def __init__(self, source: Any = b"", encoding: str | None = None, errors: str = "strict") -> None:
        self.__value__ = bytes(source) if encoding is None else bytes(source, encoding, errors)

    def __bytes__(self) -> bytes:
        return self.__value__

    def __repr__(self) -> str:
        return f"bytearray({self.__value__!r})"

    def __len__(self) -> int:
        return len(self.__value__)

    def __iter__(self) -> Iterator[int]:
        # A loop may change the bytes, which replaces `__value__`.
        index = 0
        while index < len(self.__value__):
            yield self.__value__[index]
            index += 1

    def __contains__(self, part: Any) -> bool:
        return part in self.__value__

    def __getitem__(self, index: Any) -> Any:
        return (
            bytearray(self.__value__[index]) if isinstance(index, slice) else self.__value__[self._position(index)]
        )

    def _position(self, index: int) -> int:
        size = len(self.__value__)
        if not -size <= index < size:
            raise IndexError("bytearray index out of range")
        return index % size

    def __setitem__(self, index: Any, value: Any) -> None:
        data = self.__value__
        if not isinstance(index, slice):
            at = self._position(index)
            self.__value__ = data[:at] + _byte(value) + data[at + 1 :]
        elif index.step is None:
            head = data[: index.start or 0]
            self.__value__ = head + _content(value) + data[len(head) + len(data[index]) :]
        else:
            numbers, content = list(data), list(_content(value))
            if not content:
                return self.__delitem__(index)
            numbers[index] = content
            self.__value__ = bytes(numbers)

    def __delitem__(self, index: Any) -> None:
        if not isinstance(index, slice):
            self.pop(index)
        elif index.step is None:
            self[index] = b""
        else:
            numbers = list(self.__value__)
            del numbers[index]
            self.__value__ = bytes(numbers)

    def append(self, number: int) -> None:
        self.__value__ += _byte(number)

    def extend(self, items: Any) -> None:
        self.__value__ += _content(items)

    def insert(self, index: int, number: int) -> None:
        self[index:index] = _byte(number)

    def pop(self, index: int = -1) -> int:
        at = self._position(index)
        number = self.__value__[at]
        self[at : at + 1] = b""
        return number

    def remove(self, number: int) -> None:
        self.pop(self.__value__.index(number))

    def clear(self) -> None:
        self.__value__ = b""

    def reverse(self) -> None:
        self.__value__ = self.__value__[::-1]

    def __iadd__(self, other: Any) -> "bytearray":
        self.__value__ += _plain(other)
        return self

    def __imul__(self, count: int) -> "bytearray":
        self.__value__ *= count
        return self

    def __radd__(self, other: bytes) -> bytes:
        return other + self.__value__

    def __eq__(self, other: object) -> bool:
        return self.__value__ == _plain(other)

    fromhex = staticmethod(lambda text: bytearray(bytes.fromhex(text)))
    __lt__ = _reading(lambda data, other: data < _plain(other))
    __le__ = _reading(lambda data, other: data <= _plain(other))
    __gt__ = _reading(lambda data, other: data > _plain(other))
    __ge__ = _reading(lambda data, other: data >= _plain(other))
    __add__ = _reading(lambda data, other: data + _plain(other))
    __mod__ = _reading(lambda data, values: data % values)
    __mul__ = _reading(lambda data, count: data * count)
    __rmul__ = __mul__
    copy = _reading(lambda data: data)


for _method in getattr(bytes, "__methods__"):
    setattr(bytearray, _method.__name__, _reading(_method))
