# A `threading.Timer` can expire while the top level sleeps.
def sleep(seconds: float, /) -> None:
    if seconds < 0:
        raise ValueError("sleep length must be non-negative")
    _sim_py_blocking.wait(lambda: False, seconds, "time.sleep")
