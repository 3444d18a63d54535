# Tests the patch `set-display`. CPython 3.12 passes these assertions too.
assert str({3, 1, 2}) == "{1, 2, 3}" and f"{[frozenset([7, 0])]}" == "[frozenset({0, 7})]"
