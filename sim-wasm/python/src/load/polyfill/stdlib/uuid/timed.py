# UUIDs that hold the node's wall clock.
import time
from uuid import UUID

_random = _sim_py_entropy.source()

# A node has no network card. RFC 9562 then asks for a random address with the multicast bit.
_ADDRESS = _random.getrandbits(48) | 1 << 40

# Version 1 counts steps of 100 ns since 1582.
_STEPS_UNTIL_1970 = 122_192_928_000_000_000

_latest = {"steps": 0}


def getnode() -> int:
    return _ADDRESS


def uuid1(node: int | None = None, clock_seq: int | None = None) -> UUID:
    steps = _latest["steps"] = max(time.time_ns() // 100 + _STEPS_UNTIL_1970, _latest["steps"] + 1)
    sequence = _random.getrandbits(14) if clock_seq is None else clock_seq % 2**14
    text = f"{steps:016x}"
    return UUID(f"{text[8:]}{text[4:8]}{text[:4]}{sequence:04x}{_ADDRESS if node is None else node:012x}", version=1)
