# Reads the clocks even where the interpreter can't call the host, such as in `__contains__`. It can always
# print, and ../../print_buffer.rs answers one special text with an exception that holds the readings.
import time


def _readings() -> list[int]:
    try:
        print("\0_sim_readings", end="")
    except LookupError as answer:
        return [int(number) for number in f"{answer}".split()]
    return []


def _microseconds(clock: Callable, index: int) -> int:
    # The host comes first, because it counts its calls. That stops a loop which waits for the time to pass.
    try:
        return round(clock() * 1e6)
    except NotImplementedError:
        return _readings()[index]


def wall_microseconds() -> int:
    return _microseconds(time.time, 0)


def monotonic_microseconds() -> int:
    return _microseconds(time.monotonic, 1)


def resumption() -> int:
    # The number changes whenever a handler starts, or continues after an `await`.
    return _readings()[2]
