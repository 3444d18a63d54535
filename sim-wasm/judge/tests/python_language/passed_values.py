# Iterators, methods and functions that pass through a program. snippets.rs describes the format.

## in a learner's file, an iterator sees the changes between its items
seen = set()
def unseen(values):
    return (v for v in values if v not in seen)
def is_new(value):
    return value not in seen
def drain(values):
    seen.clear()
    return [seen.add(v) or v for v in values]
fresh = filter(lambda v: v not in seen, [3, 3])
print(drain(unseen([1, 2, 1])), drain(fresh), drain(filter(is_new, [4, 4])), drain(v for v in [5, 5] if is_new(v)))
def grow(items):
    items.append(0)
totals = [1, 2, 3]
for index, total in enumerate(totals, 1):
    if index == 1:
        grow(totals)
    if index < len(totals):
        totals[index] += total
print(totals)
#> [1, 2] [3] [4] [5]
#> [1, 3, 6, 6]

## in a learner's file, an iterator has one pass and leaves the rest of its source
def twice(items):
    return list(items), list(items)
print(twice(x for x in "a"), twice(map(str, [1])), twice(zip("ab", {1: 2})), twice(reversed([1])), twice(items=enumerate("a")))
def skip(entries):
    for index, entry in enumerate(entries):
        if index == 1:
            break
    for index, entry in zip(range(5), entries):
        return list(entries)
print(skip(iter([1, 2, 3, 4])))
#> (['a'], []) (['1'], []) ([('a', 1)], []) ([1], []) ([(0, 'a')], [])
#> [4]

## in a learner's file, every built-in reads a lazy iterator
from collections import Counter, deque
def letters():
    return (letter for letter in "ba")
def pairs():
    return zip("ab", [1, 2])
first, second = letters()
items, names, table = [0], set(), {}
items += letters()
items[:1] = letters()
items.extend(letters())
names.update(letters())
table.update(pairs())
print("".join(letters()), sorted(letters()), min(letters()), "a" in letters(), *letters(), items, sorted(names), table)
print(dict(pairs()), dict.fromkeys(letters()), Counter(letters())["a"], len(deque(letters())), list(zip(*pairs())), next(letters()))
print(names.issuperset(letters()), any(letters()), tuple(letters()), len(frozenset(letters())), ("b", 2) in pairs())
#> ba ['a', 'b'] a True b a ['b', 'a', 'b', 'a', 'b', 'a'] ['a', 'b'] {'a': 1, 'b': 2}
#> {'a': 1, 'b': 2} {'b': None, 'a': None} 1 2 [('a', 'b'), (1, 2)] b
#> True True ('b', 'a') 2 True

## in a learner's file, in-place operators take an iterator that was passed on
def add(target, items):
    target += items
    return target
def merge(target, items):
    target |= items
    return target
print(add([0], (n for n in [1])), add([0], zip("a", [1])), add([0], reversed([1, 2])), add(1, 2), add("a", "b"))
print(merge({}, zip("a", [1])), merge({}, ((n, n) for n in [1])))
#> [0, 1] [0, ('a', 1)] [0, 2, 1] 3 ab
#> {'a': 1} {1: 1}

## in a learner's file, bound methods are equal if their object and function are the same
class Clock:
    def tick(self):
        return 1
    def stop(self):
        return 2
    def own(self):
        return self.tick
    def __eq__(self, other):
        return True
a, b, inbox = Clock(), Clock(), []
print(a.tick == a.own(), a.tick == b.tick, a.tick == a.stop, len({a.tick, a.tick, getattr(a, "tick")}))
print(inbox.append == inbox.append, inbox.append == [].append, inbox.append in {inbox.pop}, callable(inbox.pop))
b.tick = a.stop
print(b.tick == a.stop, [method() for method in [a.tick, b.tick]])
#> True False False 1
#> True False False True
#> True [1, 2]

## in a learner's file, so are inherited methods
class Base:
    def tick(self):
        pass
    @classmethod
    def create(cls):
        pass
class Child(Base):
    def __getattr__(self, name):
        raise AttributeError(name)
    def factory(self):
        def callback():
            return 1
        return callback
child = Child()
print(child.tick in [child.tick], child.tick == Child().tick, Child.create == child.create, child.factory() == child.factory())
#> True False True False

## in a learner's file, two functions from one line differ
def constant(value):
    def get(result=value):
        return result
    return get
looped = []
for number in range(2):
    def numbered(number=number):
        return number
    looped.append(numbered)
for callbacks in [[lambda n=n: n for n in range(2)], [constant(0), constant(1)], looped]:
    callbacks.remove(callbacks[1])
    print(callbacks[0](), callbacks[0].__name__, callbacks[0] == callbacks[0])
print(len({lambda: 1 for _ in range(3)}), (lambda: lambda: 1)()())
#> 0 <lambda> True
#> 0 get True
#> 0 numbered True
#> 3 1

## named tuples are lists in JSON, and records can be generic
import json
from collections import namedtuple
from typing import Generic, NamedTuple, TypedDict, TypeVar
T = TypeVar("T")
class Entry(NamedTuple, Generic[T]):
    op: T
class Message(TypedDict, Generic[T]):
    body: T
Point = namedtuple("Point", "x y")
print(json.dumps(Message[int](body=[Entry[int](Point(1, 2))])), attempt(lambda: json.dumps(Point({1}, 2))))
#> {"body": [[[1, 2]]]} TypeError
