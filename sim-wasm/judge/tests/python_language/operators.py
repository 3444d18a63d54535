# Operators and special methods that the interpreter treats differently. snippets.rs describes the format.

## in-place operators change the set that other names share
def merge(a, b):
    a |= b
    a -= frozenset([1])
    a ^= {3, 9}
    a &= b | {2, 9}
shared = {1, 2, 3}
merge(shared, {3, 4})
class Replica:
    def __init__(self):
        self.seen = {"a": set()}
def key():
    print("once")
    return "a"
replica = Replica()
alias = replica.seen["a"]
replica.seen[key()] |= {5}
print(sorted(shared), alias)
frozen = before = frozenset([1])
frozen |= {2}
keys = {1: 0, 2: 0}.keys()
keys -= {1}
print(before, len(frozen), keys, attempt(lambda: merge({1}, [2])), attempt(lambda: merge(1, {2})))
few, many = {1: 0}, {1: 0, 2: 0}
print(few.keys() <= many.keys(), many.keys() <= few.keys(), many.keys() > few.keys(), few.items() < many.items(), attempt(lambda: few.keys() < [1]))
def mask(a, b):
    a |= b
    a -= b
    return a
same = {1}
same -= same
def shadowed(a, type):
    a |= type
    return a
same |= (
    {7}  # a comment
)
print(mask(5, 3), shadowed(same, {8}) is same, sorted(same))
#> once
#> [2, 4, 9] {5}
#> frozenset({1}) 2 {2} TypeError TypeError
#> True False True True TypeError
#> 4 True [7, 8]

## a list grows in place from any iterable
items = alias = [1]
items += 2, 3
items += {4: 5}.values()
items += {6}
items += "a"
items *= 2
print(alias)
def grow(row, first, second):
    row[first] = []
    row[first] += "ab"
    row[second] += "c"
    return row
print(grow(["", ""], 0, 1), attempt(lambda: grow([0, 0], 0, 1)))
#> [1, 2, 3, 5, 6, 'a', 1, 2, 3, 5, 6, 'a']
#> [['a', 'b'], 'c'] TypeError

## a class defines in-place operators
from collections import Counter
class Total:
    def __init__(self):
        self.value = 0
    def __add__(self, other):
        return "added"
    def __iadd__(self, other):
        if other is None:
            return NotImplemented
        self.value += other
        return self
    def __ior__(self, other):
        return "or", other
    def __isub__(self, other):
        return "subtracted"
    def __rshift__(self, other):
        return "shifted"
def update(a, b):
    a += b
    return a
def combine(a, b):
    (a) |= b
    return a
total, items, counts, table = Total(), [1], Counter("a"), {1: 2}
print(update(total, 2) is total, total.value, update(total, None), combine(total, 1))
print(update(1, 2), update("a", "b"), update((1,), (2,)), attempt(lambda: update(1, "a")))
update(items, (2,)), update(counts, Counter("a")), combine(table, {3: 4})
totals = [total]
totals[0] -= 1
print(items, counts, table, totals)
#> True 2 added ('or', 1)
#> 3 ab (1, 2) TypeError
#> [1, 2] Counter({'a': 2}) {1: 2, 3: 4} ['subtracted']

## a class defines only the plain operator for a set
class Tags:
    def __or__(self, other):
        return sorted(other)
tags = Tags()
tags |= {2, 1}
print(tags)
#> [1, 2]

## __ne__ is called from either side
class Never:
    def __ne__(self, other):
        return "asked"
class Same:
    def __eq__(self, other):
        return isinstance(other, Same) or NotImplemented
same = Same()
print(Never() != 1, 1 != Never(), same != Same(), same != 1, same != Never(), 1 != 2, 1 != 1 != Never())
print(same == Same(), same == [], [same] == [Same()], Never() == same)
#> asked asked False True asked True False
#> True False True False

## chains of comparisons and bisect use the order of a class
import bisect
from bisect import insort
class Version:
    def __init__(self, number):
        self.number = number
    def __lt__(self, other):
        return 0 < self.number < other.number
def made(number):
    print("made", number)
    return Version(number)
print(made(1) < (made(2)) < made(3), made(2) < made(1) < made(9), 1 < 2 == 2 <= 3 in [3])
versions = []
for number in [3, 1, 2, 2]:
    insort(versions, Version(number))
print([v.number for v in versions], bisect.bisect_left(versions, Version(2)), bisect.bisect(versions, Version(2)))
print(bisect.bisect_right([1, 2, 3], 4, 1, key=lambda n: n * 2))
#> made 1
#> made 2
#> made 3
#> made 2
#> made 1
#> True False True
#> [1, 2, 2, 3] 1 3
#> 2

## __format__ gets its specification
class Money:
    def __format__(self, spec):
        return f"<{spec}>"
    def __repr__(self):
        return "Money"
money, width = Money(), 4
print(f"{money} {money:.2f} {(money):>{width}} {money!r:>6} {money:'^3} {money:} {1.5:{width}.2f}|{'a'}", format(money, "x"))
print("{} {:{}} {{{name!r}}} {row[0]:>3}".format(money, money, 7, name=money, row=[5]), attempt(lambda: "{".format()))
#> <> <.2f> <>4>  Money <'^3> <> 1.50|a <x>
#> <> <7> {Money}   5 ValueError

## __getitem__ alone makes an object iterable
class Squares:
    def __len__(self):
        return 3
    def __getitem__(self, index):
        return [0, 1, 4][index]
class Countdown:
    def __reversed__(self):
        return iter("ab")
print(list(Squares()), 4 in Squares(), 2 not in Squares(), list(reversed(Squares())), Squares()[1:])
print(list(reversed(Countdown())), list(reversed([1, 2])), next(reversed(Squares())))
#> [0, 1, 4] True True [4, 1, 0] [1, 4]
#> ['a', 'b'] [2, 1] 4

## methods of containers nest deeply
class Trie:
    def __init__(self):
        self.children = {}
    def __setitem__(self, word, value):
        if word:
            self.children.setdefault(word[0], Trie())[word[1:]] = value
        else:
            self.value = value
    def __getitem__(self, word):
        return self.children[word[0]][word[1:]] if word else self.value
    def __contains__(self, word):
        return not word or word[0] in self.children and word[1:] in self.children[word[0]]
trie, word = Trie(), "abc" * 10
trie[word] = 1; trie["x"] = 2
trie["x"] += 1
print(trie[word], trie["x"], word in trie, word not in trie, "b" not in trie, attempt(lambda: trie["q"]))
def note(value):
    print(value)
    return value
note({})[note("key")] = note("value")
#> 1 3 True False True KeyError
#> value
#> {}
#> key

## bool as a callback asks the object
class Queue:
    def __init__(self, size):
        self.size = size
    def __len__(self):
        return self.size
queues = [Queue(1), Queue(0)]
print(len(list(filter(bool, queues))), list(map(bool, queues)), min(queues, key=bool).size, isinstance(True, bool))
#> 1 [True, False] 0 True

## functions have a name and attributes
import functools
def counted(function):
    @functools.wraps(function)
    def wrapper(*args):
        wrapper.calls += 1
        return function.__name__, function(*args)
    wrapper.calls = 0
    return wrapper
@counted
def first():
    return 1
@counted
def second():
    return 2
@functools.cache
def cached():
    return 3
print(first(), first(), second(), first.calls, second.calls, first.__name__, first.__wrapped__(), cached.__name__)
print((lambda: 0).__name__, getattr(counted, "__name__", "?"), hasattr(counted, "calls"), int.__name__)
#> ('first', 1) ('first', 1) ('second', 2) 2 1 first 1 cached
#> <lambda> counted False int

## hasattr and getattr find the methods of built-in types
for value in [[], {1: 2}, "a", 5, len]:
    print(hasattr(value, "items"), hasattr(value, "__iter__"), hasattr(value, "__call__"), hasattr(value, "append"))
print(getattr({1: 2}, "get", None)(1), getattr([], "get", None))
#> False True False True
#> True True False False
#> False True False False
#> False False False False
#> False False True False
#> 2 None

## sum compensates for rounding
print(sum([0.1] * 10), sum(x for x in [1e100, 1.0, -1e100]), sum([1, 0.1, 0.2], 0.3), sum([1e308, 1e308]))
print(sum([[1]], []), sum({1: 2}.values(), start=1), sum([]), attempt(lambda: sum(["a"])))
#> 1.0 1.0 1.6 inf
#> [1] 3 0 TypeError

## anchors and replacements of regular expressions
import re
line = "ab\n"
pattern = r"[$\]]?\$?b$"
print(bool(re.search(pattern, line)), re.search(r"b\Z", line), re.findall(r"\w$", "a\nb\n", re.M), re.findall("a$", "a\n\n"))
print(repr(re.sub("(a)", r"\1x\n\\1", line)), re.compile("(b)$").sub(r"\1_", line).strip())
print(re.findall(r"\w+|[\d\s]", "é1a ٣", flags=re.ASCII), bool(re.fullmatch(r"\W", "é", re.A | re.I)))
#> True None ['a', 'b'] []
#> 'ax\n\\1b\n' ab_
#> ['1a', ' '] True

## a caught assertion has only its own message
def message(value):
    try:
        assert value == 1, "wrong"
        assert value is True
    except AssertionError as error:
        return error.args
print(message(2), message(1))
#> ('wrong',) ()

## a set of small integers prints in order
seen = {3, 1}
seen.add(2)
print(seen, f"{seen | {0}}", str(set(range(20, 14, -1))))
#> {1, 2, 3} {0, 1, 2, 3} {15, 16, 17, 18, 19, 20}

## special methods work with inheritance and properties
from enum import IntEnum
class Code(IntEnum):
    BUSY = 11
class Log(list):
    pass
class Names(set):
    pass
class Base:
    def __init__(self):
        self._seen = {1}
    @property
    def seen(self):
        return self._seen
    @seen.setter
    def seen(self, value):
        print("same set:", value is self._seen)
    def __getitem__(self, index):
        return "ab"[index]
    def __iadd__(self, other):
        return other
class Child(Base):
    def __iter__(self):
        return (letter for letter in "xy")
log, names, child, code = Log([1]), Names("a"), Child(), Code.BUSY
aliases = log, names
log += [2]
names |= {"b"}
child.seen |= {2}
code += 1
print(log is aliases[0], list(reversed(log)), sorted(aliases[1]), child.seen, list(child), list(Base()), code)
child += 5
print(child, f"{Code.BUSY:03d} {Code.BUSY}", "{:x}".format(Code.BUSY), format(Code.BUSY, ">4"))
#> same set: True
#> True [2, 1] ['a', 'b'] {1, 2} ['x', 'y'] ['a', 'b'] 12
#> 5 011 11 b   11

## a deque is multiplied in place
from collections import deque
queue = deque([1, 2], maxlen=3)
alias = queue
queue *= 2
text = "ab"
text *= 2
print(alias, text)
#> deque([2, 1, 2], maxlen=3) abab

## nothing is found after the end of a text
def search(text, part, *bounds):
    start, end = bounds
    return text.find(part, start), text.rfind(part, start, end), text.count(part, start, end), text.startswith(part, start, end)
print(search("abc", "", 5, None), search("abc", "", 3, 9), search("abc", "", 2, 1), search("abc", "", -9, -8))
print(search(b"abcb", b"b", -3, None), attempt(lambda: "abc".index("", 4)), [1, 2, 1].index(len("a"), 1))
#> (-1, -1, 0, False) (3, 3, 1, True) (2, -1, 0, False) (0, 0, 1, True)
#> (1, 3, 2, True) ValueError 2

## re.ASCII changes the boundaries of words
import re
print(re.findall(r"\b\w", "éa b", re.ASCII), re.findall(r"\B\w", "éab", re.A), re.findall(r"\b\w", "éa b"))
#> ['a', 'b'] ['b'] ['é', 'b']

## sum is the same for numbers of a similar size and of different sizes
print(sum([0.1] * 10), sum([0.1, 0, 3, 0.2, 0.7]), sum([1e15, 0.0625, 1e-20]), sum([0.3, -0.1, -0.2]), sum([0.1] * 3, 1))
#> 1.0 4.0 1000000000000000.0 -2.7755575615628914e-17 1.3

## truth and order work in every place, and their exceptions reach the right handler
class Bag:
    def __init__(self, size):
        self.size = size
    def __len__(self):
        return 6 // self.size - 1
    def __lt__(self, other):
        return self.size < other.size
empty, full, broken = Bag(6), Bag(2), Bag(0)
print((empty and 1) is empty, (full or 1) is full, not empty, [len(bag) for bag in (empty, full) if bag])
print(broken < full < empty, (1, empty) > (1, full), max(full, empty) is empty, min(full, Bag(2)) is full)
assert full < empty
try:
    assert empty
except AssertionError:
    print("empty")
try:
    while broken:
        pass
except ZeroDivisionError:
    print("raised")
try:
    full <= empty
except TypeError as error:
    print(error)
#> True True True [2]
#> True True True True
#> empty
#> raised
#> '<=' not supported between instances of 'Bag' and 'Bag'
