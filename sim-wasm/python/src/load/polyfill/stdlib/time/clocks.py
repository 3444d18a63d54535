# The interpreter computes nanoseconds from a float. These versions round them to the simulation's microseconds.
import time


def time_ns() -> int:
    return round(time.time() * 1e6) * 1000


def monotonic_ns() -> int:
    return round(time.monotonic() * 1e6) * 1000


perf_counter_ns = monotonic_ns
