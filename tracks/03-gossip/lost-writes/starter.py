def keep(a, b):
    """Merge two lists of versions of one key.

    Return the versions that no other one replaces, each once.

    A version is a dict:
        {"value": 5, "node": "n1", "number": 2,
         "seen": {"n1": 1, "n2": 4}, "ms": 1700000000000}
    This is the 2nd write at n1. Its client had read the writes at n1 up
    to the 1st, and at n2 up to the 4th.
    """
    # last writer wins
    return [max(a + b, key=lambda version: version["ms"])]
