# A list of numbers that must fit a type of `struct`.
import struct


class array:
    def __init__(self, typecode: str, initializer: Iterable = ()) -> None:
        if typecode not in list("bBhHiIlLqQfd"):
            raise ValueError("bad typecode (must be b, B, h, H, i, I, l, L, q, Q, f or d)")
        self.typecode, self.itemsize, self._items = typecode, struct.calcsize(typecode), []
        self._low = -(256**self.itemsize // 2) if typecode.islower() else 0
        data = _sim_py_buffers.plain(initializer)
        if isinstance(data, bytes):
            self.frombytes(data)
        else:
            self.extend(data)

    def _checked(self, item: Any) -> Any:
        if not isinstance(item, (int, float) if self.typecode in "fd" else int):
            raise TypeError(f"an array of '{self.typecode}' can't hold '{type(item).__name__}'")
        if self.typecode in "fd":
            return float(item) if self.typecode == "d" else struct.unpack("f", struct.pack("f", item))[0]
        if not 0 <= item - self._low < 256**self.itemsize:
            raise OverflowError(f"an array of '{self.typecode}' can't hold {item}")
        return int(item)

    def _with(self, items: list) -> "array":
        result = array(self.typecode)
        result._items = items
        return result

    def __repr__(self) -> str:
        return f"array('{self.typecode}', {self._items})" if self._items else f"array('{self.typecode}')"

    def __len__(self) -> int:
        return len(self._items)

    def __iter__(self) -> Iterator:
        return iter(self._items)

    def __eq__(self, other: object) -> bool:
        return isinstance(other, array) and self._items == other._items

    def __getitem__(self, index: Any) -> Any:
        return self._with(self._items[index]) if isinstance(index, slice) else self._items[index]

    def __setitem__(self, index: Any, value: Any) -> None:
        self._items[index] = value._items if isinstance(index, slice) else self._checked(value)

    def __mul__(self, count: int) -> "array":
        return self._with(self._items * count)

    __rmul__ = __mul__

    def __imul__(self, count: int) -> "array":
        self._items *= count
        return self

    def __add__(self, other: object) -> Any:
        return self._with(self._items + other._items) if isinstance(other, array) else NotImplemented

    def __radd__(self, other: object) -> Any:
        return other + self.tobytes() if isinstance(other, bytes) else NotImplemented

    def __iadd__(self, other: "array") -> "array":
        self._items[:] = (self + other)._items
        return self

    def __lt__(self, other: object) -> bool:
        return self._items < other._items if isinstance(other, array) else NotImplemented

    def __le__(self, other: object) -> bool:
        return self._items <= other._items if isinstance(other, array) else NotImplemented

    def append(self, item: float) -> None:
        self._items.append(self._checked(item))

    def extend(self, items: Iterable) -> None:
        self._items.extend([self._checked(item) for item in items])

    def pop(self, index: int = -1) -> float:
        return self._items.pop(index)

    def count(self, item: float) -> int:
        return self._items.count(item)

    def tolist(self) -> list:
        return self._items[:]

    def tobytes(self) -> bytes:
        return b"".join([struct.pack(self.typecode, item) for item in self._items])

    __bytes__ = tobytes

    def frombytes(self, data: bytes) -> None:
        self._items.extend(struct.unpack(f"@{len(data) // self.itemsize}{self.typecode}", data))
