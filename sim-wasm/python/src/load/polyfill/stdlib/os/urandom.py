# Random bytes that the same run repeats.
def urandom(size: int, /) -> bytes:
    if size < 0:
        raise ValueError("negative argument not allowed")
    return _sim_py_entropy.source().randbytes(size)
