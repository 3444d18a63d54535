# Methods of `int` and `float`, and `pack` and `unpack` for scenarios.
def _reorder(data: bytes, byteorder: str) -> bytes:
    if byteorder not in ("big", "little"):
        raise ValueError("byteorder must be either 'little' or 'big'")
    return data if byteorder == "big" else data[::-1]


class _Number:
    def __init__(self, value: Any) -> None:
        self.value = value

    def is_integer(self) -> bool:
        return self.value % 1 == 0

    def bit_length(self) -> int:
        return len(bin(self.value).lstrip("-0b"))

    def bit_count(self) -> int:
        return bin(self.value).count("1")

    def to_bytes(self, length: int = 1, byteorder: str = "big", *, signed: bool = False) -> bytes:
        if self.value < 0 and not signed:
            raise OverflowError("can't convert negative int to unsigned")
        size = 1 << 8 * length
        if not 0 <= self.value + (size // 2 if signed else 0) < size:
            raise OverflowError("int too big to convert")
        # Adding `size` keeps the leading zeros.
        return _reorder(bytes.fromhex(hex(self.value % size + size)[3:]), byteorder)

    def from_bytes(self, bytes: Iterable, byteorder: str = "big", *, signed: bool = False) -> int:
        if isinstance(bytes, (int, str)):
            raise TypeError(f"cannot convert '{type(bytes).__name__}' object to bytes")
        data = _reorder(_sim_py_builtins.bytes_(bytes), byteorder)
        number = int("0" + data.hex(), 16)
        return number - (1 << 8 * len(data)) if signed and data and data[0] > 127 else number


def extend(value: object) -> object:
    return _Number(value) if value is int or isinstance(value, (int, float)) else value


def pack(number: int, width: int) -> bytes:
    if type(number) is not int or type(width) is not int:
        raise TypeError("pack: number and width are whole numbers")
    if not 1 <= width <= 8:
        raise ValueError(f"pack: width is 1 to 8 bytes, not {width}")
    if not 0 <= number < 1 << 8 * width:
        raise ValueError(f"pack: {number} does not fit into {width} bytes")
    return _Number(number).to_bytes(width)


def unpack(data: bytes) -> int:
    if not isinstance(data, bytes):
        raise TypeError(f"unpack takes bytes, not {type(data).__name__}")
    if not 1 <= len(data) <= 8:
        raise ValueError(f"unpack: a packed number has 1 to 8 bytes, not {len(data)}")
    return int(data.hex(), 16)
