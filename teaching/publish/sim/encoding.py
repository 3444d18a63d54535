"""Turns messages into lines of JSON and back, and numbers into bytes."""
import json
import zlib
from collections import UserList, deque
from enum import IntEnum

from .aliases import Data, Message
from .arguments import lenient

LINE_BYTES_MAX = 16_000_000


class ErrorCode(IntEnum):
    """The codes of Maelstrom's protocol."""

    TIMEOUT, NODE_NOT_FOUND = 0, 1
    NOT_SUPPORTED, TEMPORARILY_UNAVAILABLE, MALFORMED_REQUEST, CRASH, ABORT = range(10, 15)
    KEY_DOES_NOT_EXIST, KEY_ALREADY_EXISTS, PRECONDITION_FAILED = range(20, 23)
    TXN_CONFLICT = 30

    def is_definite(self) -> bool:
        """Returns whether the request has surely had no effect."""
        return self not in (ErrorCode.TIMEOUT, ErrorCode.CRASH)


def check_value(value: object) -> None:
    """Refuses what the simulator refuses. `json` alone would turn the key 1 into "1"."""
    if isinstance(value, dict):
        for key, item in value.items():
            if not isinstance(key, str):
                raise TypeError(f"the keys in a message must be text, but one is {key!r}")
            check_value(item)
    elif isinstance(value, (list, tuple, deque, UserList)):
        for item in value:
            check_value(item)
    elif isinstance(value, int) and not -2**63 <= value < 2**63:
        raise TypeError(f"an integer in a message must fit into 64 bits with a sign, but one is {value}")


def as_list(value: object) -> list[object]:
    if not isinstance(value, (deque, UserList)):
        raise TypeError(f"a message can't hold a value of the type {type(value).__name__}")
    return list(value)


def encode_line(message: Message) -> bytes:
    check_value(message)
    line = json.dumps(message, allow_nan=False, separators=(",", ":"), default=as_list).encode() + b"\n"
    if len(line) > LINE_BYTES_MAX:
        raise ValueError(f"a message may have {LINE_BYTES_MAX:,} bytes, but this one has {len(line):,}")
    return line


def decode_line(line: bytes) -> Message:
    """Raises `ValueError` unless the line is a message."""
    expected = f"expected a line of JSON with src, dest and body, but got {line[:60]!r}"
    try:
        message = json.loads(line)
    except (ValueError, RecursionError):
        raise ValueError(expected) from None
    match message:
        case {"src": str(), "dest": str(), "body": dict()}:
            return message
    raise ValueError(expected)


def as_bytes(data: Data) -> bytes:
    if not isinstance(data, (str, bytes, bytearray)):
        raise TypeError(f"expected text or bytes, but got {type(data).__name__}")
    return data.encode() if isinstance(data, str) else bytes(data)


def pack(number: int, width: int) -> bytes:
    """Returns a whole number as 1 to 8 bytes, the most significant one first."""
    if not (1 <= width <= 8 and 0 <= number < 256**width):
        raise ValueError(f"expected a number from 0 on that fits into a width of 1 to 8, but got {number} and {width}")
    return number.to_bytes(width)


def unpack(data: Data) -> int:
    """Returns the number that `pack` stored in these bytes."""
    if not 1 <= len(as_bytes(data)) <= 8:
        raise ValueError("expected 1 to 8 bytes")
    return int.from_bytes(as_bytes(data))


async def compress(data: Data) -> bytes:
    """Compresses data, and adds a checksum."""
    return zlib.compress(as_bytes(data))


@lenient
async def decompress(data: Data, limit: int = 16777216) -> bytes:
    """Raises `ValueError` if the data is damaged, or if the output has more than `limit` bytes."""
    stream = zlib.decompressobj()
    try:
        output = stream.decompress(as_bytes(data), limit + 1)
    except zlib.error as error:
        raise ValueError(f"the data is damaged: {error}") from None
    if len(output) > limit or not stream.eof:
        raise ValueError(f"the data is incomplete, or its output has more than {limit} bytes")
    return output
