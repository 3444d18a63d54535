# Iterators that can't be lists. snippets.rs describes the format.

## next works on a stored iterator, which runs one item at a time
def loud(value):
    print("computing", value)
    return value
items = [1, 2]
squares = (loud(x) * x for x in items if x != 2)
items.append(3)
print(next(squares))
print(list(squares), list(squares), next(squares, "end"), attempt(lambda: next(squares)))
def pairs():
    rows = zip("ab", map(loud, [1, 2, 3]))
    return next(rows), list(rows)
def backwards():
    return reversed([1, 2])
class Reader:
    def __init__(self):
        self.lines = enumerate(filter(None, ["", "a", "b"]), start=1)
    def read(self):
        return next(self.lines, None)
reader, rest = Reader(), backwards()
print(pairs(), reader.read(), reader.read(), reader.read(), next(rest), list(rest))
#> computing 1
#> 1
#> computing 3
#> [9] [] end StopIteration
#> computing 1
#> computing 2
#> (('a', 1), [('b', 2)]) (1, 'a') (2, 'b') None 2 [1]

## a source may be endless
import itertools
from itertools import count, cycle, islice
ids = (f"n{i}" for i in count(1) if i % 2)
print(next(ids), next(ids), list(islice(ids, 2)), list(zip(ids, "ab")))
for attempt_number, peer in enumerate(cycle("ab")):
    if attempt_number == 2:
        break
print(peer, next(filter(lambda n: n * n > 50, itertools.count())), list(islice(map(str, count()), 2)))
print(list(islice((x for n in count() for x in range(n)), 4)), any((last := n) > 2 for n in count()), last)
#> n1 n3 ['n5', 'n7'] [('n9', 'a'), ('n11', 'b')]
#> a 8 ['0', '1']
#> [0, 0, 1, 0] True 3

## any, all and next stop map and filter early
def check(value):
    print("checking", value)
    return value > 1
print(any(map(check, [1, 2, 3])), all(map(check, [1, 2])), next(filter(check, [2, 3])), any(filter(None, [0])))
#> checking 1
#> checking 2
#> checking 1
#> checking 2
#> True False 2 False

## __iter__ may return a generator expression
class Ring:
    def __iter__(self):
        return (name.upper() for name in "ab")
print(list(Ring()), "B" in Ring())
#> ['A', 'B'] True
