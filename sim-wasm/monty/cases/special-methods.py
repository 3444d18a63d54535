# Tests the patch `special-methods`. CPython 3.12 passes these assertions too.
import bisect
import random


class Rank:
    def __init__(self, value):
        self.value = value

    def __lt__(self, other):
        return self.value < other.value

    def __ne__(self, other):
        return False

    def __len__(self):
        return self.value

    def __format__(self, spec):
        return f"rank {spec}"


class Table:
    def keys(self):
        return ["a"]

    def __getitem__(self, key):
        return key * 2


class Coin:
    def __lt__(self, other):
        return random.random() < 0.5


ranks = [Rank(value) for value in (2, 0, 1)]
assert [rank.value for rank in sorted(ranks)] == [0, 1, 2] and max(ranks).value == 2
assert (1, ranks[1]) < (1, ranks[0]) and ranks[0] > ranks[1] and bisect.bisect(sorted(ranks), Rank(1)) == 2
assert not (ranks[0] != ranks[1])
assert len(ranks[0]) == 2 and ranks[0] and not ranks[1]
assert f"{ranks[0]:>4}" == "rank >4" and "{:x}".format(ranks[0]) == "rank x"
assert {**Table()} == dict(Table()) == dict(**Table()) == {"a": "aa"}
assert len(sorted([Coin() for _ in range(500)])) == 500
assert sorted([(1, "b"), (0, "c"), (1, "a")], key=lambda pair: pair[0], reverse=True) == [(1, "b"), (1, "a"), (0, "c")]
