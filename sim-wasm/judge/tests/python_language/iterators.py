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

## reversed sees what changes under it
from array import array
from collections import OrderedDict, UserList, deque
from collections.abc import Sequence
class Log(list):
    pass
def visit(items, order):
    seen = []
    for item in order(items):
        seen.append(item)
        items[0] = 9
        items[2] = 7
    return seen
for items in [[1, 2, 3], Log([1, 2, 3]), UserList([1, 2, 3]), deque([1, 2, 3]), bytearray([1, 2, 3]), array("i", [1, 2, 3])]:
    print(visit(items, reversed))
class View(Sequence):
    def __init__(self):
        self.items = [1, 2, 3]
    def __len__(self):
        return len(self.items)
    def __getitem__(self, index):
        return self.items[index]
    def __setitem__(self, index, value):
        self.items[index] = value
print(visit(View(), reversed), visit(View(), iter), visit(bytearray([1, 2, 3]), iter))
def shrink(items):
    seen = []
    for item in reversed(items):
        seen.append(item)
        del items[0]
    return seen
def forget(table):
    for key in reversed(table):
        del table[key]
print(shrink([1, 2, 3]), attempt(lambda: shrink(deque([1, 2, 3]))))
print(attempt(lambda: forget({1: 2, 3: 4})), attempt(lambda: forget(OrderedDict({1: 2, 3: 4}))))
numbers = array("i", [1])
forwards = iter(numbers)
numbers += array("i", [2])
print(list(forwards))
#> [3, 2, 9]
#> [3, 2, 9]
#> [3, 2, 9]
#> [3, 2, 9]
#> [3, 2, 9]
#> [3, 2, 9]
#> [3, 2, 9] [1, 2, 7] [1, 2, 7]
#> [3, 3, 3] RuntimeError
#> RuntimeError RuntimeError
#> [1, 2]

## yield from passes send, throw and close on to a class, and gets its result
class Plain:
    def __iter__(self):
        return self
    def __next__(self):
        return "next"
class Full(Plain):
    def send(self, value):
        if value == "stop":
            raise StopIteration("result")
        return "sent " + value
    def throw(self, error):
        return "caught " + error.args[0]
    def close(self):
        print("closed")
def relay(items):
    result = yield from items
    yield result
def started(items):
    generator = relay(items)
    next(generator)
    return generator
full = started(Full())
print(full.send("a"), next(full), full.throw(KeyError("b")), full.send("stop"))
full = started(Full())
full.close()
print(attempt(lambda: started(Plain()).send("a")), attempt(lambda: started(Plain()).throw(KeyError("b"))), list(relay([1])))
def nested():
    yield from (yield)
waiting = nested()
print(next(waiting), waiting.send([5]))
#> sent a next caught b result
#> closed
#> AttributeError KeyError [1, None]
#> None 5

## the iterator of a function or of an indexed instance shows its special methods
class Letters:
    def __len__(self):
        return 2
    def __getitem__(self, index):
        return "ab"[index]
for items in [iter([1, 0].pop, 1), iter(Letters()), reversed(Letters()), reversed(bytearray(b"ab"))]:
    print(hasattr(items, "__iter__"), hasattr(items, "__next__"), list(items))
#> True True [0]
#> True True ['a', 'b']
#> True True ['b', 'a']
#> True True [98, 97]
