# Tests the patch `compensated-sum`. CPython 3.12 passes these assertions too.
assert sum([0.1] * 10) == 1.0 and sum([1e100, 1, -1e100]) == 1.0 and sum([1, 2]) == 3
