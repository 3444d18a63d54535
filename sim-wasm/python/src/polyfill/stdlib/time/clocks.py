# These clocks also work inside the methods that the interpreter calls itself.
def time() -> float:
    return _sim_py_clocks.wall_microseconds() / 1e6


def time_ns() -> int:
    return _sim_py_clocks.wall_microseconds() * 1000


def monotonic() -> float:
    return _sim_py_clocks.monotonic_microseconds() / 1e6


def monotonic_ns() -> int:
    return _sim_py_clocks.monotonic_microseconds() * 1000


perf_counter = monotonic
perf_counter_ns = monotonic_ns
