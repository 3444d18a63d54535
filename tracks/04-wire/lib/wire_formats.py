# Reference implementations of varints and of the fields of Protocol Buffers.
from typing import Any

from sim import crypto

VARINT, I64, LEN, I32 = 0, 1, 2, 5


def spaced(data: bytes) -> str:
    """Bytes for a failure message: "ac 02"."""
    shown = " ".join([crypto.hex(bytes([byte])) for byte in data[:40]])
    return (shown or "no bytes") + (" ..." if len(data) > 40 else "")


def varint(number: int) -> bytes:
    return bytes([number]) if number < 128 else bytes([128 + number % 128]) + varint(number // 128)


def read_varint(data: bytes, at: int) -> tuple[int, int]:
    """Returns a number and the position after it. Raises IndexError if the varint is cut off."""
    number, factor = 0, 1
    while data[at] >= 128:
        number, factor, at = number + (data[at] - 128) * factor, factor * 128, at + 1
    return number + data[at] * factor, at + 1


def field(number: int, value: int | str | bytes, wire_type: int = LEN) -> bytes:
    """One field with its tag. A whole number becomes a varint."""
    if isinstance(value, int):
        return varint(number * 8 + VARINT) + varint(value)
    data = value.encode() if isinstance(value, str) else value
    return varint(number * 8 + wire_type) + (varint(len(data)) if wire_type == LEN else b"") + data


def split_fields(data: bytes) -> list[tuple[int, bytes]] | None:
    """The number and all bytes of each field, or None if the data is malformed."""
    fields: list[Any] = []
    at = 0
    try:
        while at < len(data):
            tag, end = read_varint(data, at)
            if tag % 8 in (VARINT, LEN):
                number, end = read_varint(data, end)
                end += number if tag % 8 == LEN else 0
            else:
                end += {I64: 8, I32: 4}[tag % 8]
            fields.append((tag // 8, data[at:end]))
            at = end
    except LookupError:
        return None
    return fields if at == len(data) else None
