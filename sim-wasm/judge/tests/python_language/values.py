# The values decide what an operator does, whatever the source says about them. snippets.rs describes the format.

## an in-place operator on a parameter changes the caller's container
from collections import deque
def add(target, more):
    target += more
def double(target):
    target *= 2
def combine(target, other):
    target |= other
    target -= {1}
    target ^= {2, 9}
    target &= frozenset(range(9))
entries, queue, names = [1], deque([1, 2], 3), {1, 2, 3}
for more in ({2}, (3,), range(2), "a", {"k": 1}, entries[:1]):
    add(entries, more)
print(entries, attempt(lambda: add(entries, 5)))
slots = [0]
double(slots), double(queue), combine(names, {4})
print(slots, list(queue), sorted(names))
names ^= names
print(len(names))
#> [1, 2, 3, 0, 1, 'a', 'k', 1] TypeError
#> [0, 0] [2, 1, 2] [3, 4]
#> 0

## an in-place method can decline, and then the plain one counts
class Grid:
    def __imatmul__(self, other):
        return NotImplemented if other else "in place"
    def __matmul__(self, other):
        return "plain"
first, second = Grid(), Grid()
first @= 0
second @= 1
print(first, second)
#> in place plain

## a caught assertion has only its message
def text(function):
    try:
        function()
    except (TypeError, BaseException) as caught:
        print(repr(caught), str(caught) + ".")
def with_message(term=1):
    assert term > 2, "stale term"
def bare(term=1):
    assert term > 2
text(with_message), text(bare), text(lambda: {}[7]), text(lambda: {}["7"]), text(lambda: {}[1, "a"])
#> AssertionError('stale term') stale term.
#> AssertionError() .
#> KeyError(7) 7.
#> KeyError('7') '7'.
#> KeyError((1, 'a')) (1, 'a').

## the results of __len__ and __bool__ are checked
class Sized:
    def __init__(self, size):
        self.size = size
    def __len__(self):
        return self.size
class Flag:
    def __init__(self, flag):
        self.flag = flag
    def __bool__(self):
        return self.flag
print([attempt(lambda: len(Sized(size))) for size in (-1, 2.5, None, True, 3)])
print([attempt(lambda: 1 if item else 0) for item in (Sized(None), Flag(2), Flag(None), Flag(False))])
print(attempt(lambda: list(map(len, [Sized(None)]))))
#> ['ValueError', 'TypeError', 'TypeError', 1, 3]
#> ['TypeError', 'TypeError', 'TypeError', 0]
#> TypeError

## every test of truth asks the object, and only once
from itertools import compress, filterfalse, takewhile
asked = []
class No:
    def __bool__(self):
        asked.append(1)
        return False
    def __lt__(self, other):
        return self
if No() and 1 or not (No() or 1):
    pass
print(len(asked), bool(No() < 1 < 2))
print(list(takewhile(lambda item: item, [1, No()])), list(compress("ab", [No(), 1])), len(list(filterfalse(None, [No()]))))
#> 2 False
#> [1] ['b'] 1

## in a learner's file, a comprehension reads each group before the next
from itertools import groupby
print([list(group) for index, (term, group) in enumerate(groupby([1, 1, 2]))])
print({name: len(list(group)) for name, (term, group) in zip("ab", groupby([1, 1, 2]))})
#> [[1, 1], [2]]
#> {'a': 2, 'b': 1}
