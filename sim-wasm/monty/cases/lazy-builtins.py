# Tests the patch `lazy-builtins`. CPython 3.12 passes these assertions too.
from itertools import count


class Squares:
    def __getitem__(self, index):
        return [0, 1, 4][index]

    def __len__(self):
        return 3


class OnlySized:
    def __len__(self):
        return 0


def raised(function, *args):
    try:
        function(*args)
    except BaseException as error:
        return error
    raise AssertionError("nothing was raised")


assert next(filter(None, map(lambda a, b: a * b, count(), count(5)))) == 6
assert next(zip(count(), enumerate(count(7), 2))) == (0, (2, 7))
pairs = zip("ab", [1, 2, 3])
assert list(pairs) == [("a", 1), ("b", 2)] and list(pairs) == [] and list(zip()) == []
assert str(raised(list, zip("a", "a", "ab", strict=True))) == "zip() argument 3 is longer than arguments 1-2"
assert str(raised(list, zip("a", "", strict=True))) == "zip() argument 2 is shorter than argument 1"
assert next(reversed([1, 2])) == 2
assert list(Squares()) == [0, 1, 4] and list(reversed(Squares())) == [4, 1, 0] and 4 in Squares()
assert type(raised(reversed, OnlySized())) is TypeError
seen = []
seen.extend(letter for letter in "aba" if letter not in seen)
assert seen == ["a", "b"]
