# Statements, built-in functions and methods. snippets.rs describes the format.

## next, any and all stop at the deciding item
import itertools
print(next((x for x in [1, 2, 3] if x > 1), None), next((x for x in []), "none"))
print(attempt(lambda: next(x for x in [])), next(x for x in itertools.count() if x * x > 50))
print(any(1 / x for x in [1, 0]), all(1 / x > 5 for x in [1, 0]), any(x for x in []), all(x for x in []))
print(next((k, 1 / y) for k, ys in {"a": [], "b": [2, 0], "c": None}.items() for y in ys if 1 / y))
print(any(all(1 / y > 0 for y in x) for x in [[-1, 0], [1], [0]]))
rest = iter([1, 2, 3, 4])
print(any(x == 2 for x in rest), list(rest))
print(next(reversed({1: 2, 3: 4})), next(filter(None, [0, 5])), next(enumerate("a")))
#> 2 none
#> StopIteration 8
#> True False False True
#> ('b', 0.5)
#> True
#> True [3, 4]
#> 3 5 (0, 'a')

## generator expressions keep their scope, in any layout
def find(x, limit):
    return any((found := v) > limit for v in x) and found, next(x for x in x)
print(find([1, 5, 9], 2))
print(any((x)for(x)in([0, 1])), all((x if x else 0 for[x]in[[1]]if(x))), f"{any(c == 'é' for c in 'aé')}")
print(next(
    a + b  # a comment )
    for (a, b) in (
        [(1, 2), (3, 4)]  # if
    )
    if a > 1
))
class Limits:
    sizes = [0, 1]
    has_size = any(size for size in sizes)
print(Limits.has_size)
#> (5, 1)
#> True True True
#> 7
#> True

## a rebound built-in keeps its meaning
def local(next, callable=7):
    any = list
    return next(x for x in [1, 2]), any(x for x in [3, 4]), callable
def round(a, b):
    return "mine"
class Cursor:
    def next(self):
        return next(x for x in [5])
print(local(sum), round(1.5, 2), Cursor().next(), [all(x for x in [0, 1]) for all in [list]])
print((lambda bytes: bytes([1]))(len))
#> (3, [3, 4], 7) mine 5 [[0, 1]]
#> 1

## a loop variable at the top level may have the name of a built-in
print({id: 0 for id in "ab"}, [f"{type}" for type in "ab" if type > "a"], [range for range in range(2)])
print(next(id.upper() for id in "ab"))
#> {'a': 0, 'b': 0} ['b'] [0, 1]
#> A

## rebound built-ins don't disturb the library
import heapq, struct
len = list = type = range = max = int = isinstance = getattr = hasattr = zip = iter = tuple = None
heap = [3, 1, 2]
heapq.heapify(heap)
del heap[2]
print(heap, struct.unpack(">H", struct.pack(">H", 7)), any(x for x in heap), min([1, 3], key=heap.index))
#> [1, 3] (7,) True 1

## del and slice assignment
from collections import Counter, defaultdict, deque
entries, table, queue, counts = list(range(10)), {"a": {(1, 2): 3}, "b": 2}, deque("abcd"), Counter("a")
del entries[8:]; del entries[0], entries[-1], table["a"][1, 2]
if table: del(table["b"])
del entries[::-3], queue[-2], counts["x"]
entries[1:2] = [7, 7]
print(entries, table, queue)
def delete(items, key):
    del items[key]
print([attempt(lambda: delete(*args)) for args in [({}, 1), (defaultdict(int), 1), ([], 0), ([1], "a"), ((1,), 0)]])
#> [1, 7, 7, 4, 5] {'a': {}} deque(['a', 'b', 'd'])
#> ['KeyError', 'KeyError', 'IndexError', 'TypeError', 'TypeError']

## rewritten code evaluates each part once and in order
order = []
def step(number, value):
    order.append(number)
    return value
del step(1, [0])[step(2, 0)], step(3, [0])[step(4, 0):]
step(5, set()).union(step(6, []), step(7, []))
sorted(step(8, [11, 12]), key=step(9, lambda x: step(x, x)), reverse=step(10, True))
get = step(13, {}).get
print(get(1), get(2), order)
#> None None [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13]

## methods as values
counts, items = {"a": 1, "b": 3}, []
add = (items  # a comment.
       ) . append
add(1)
print(max(counts, key=counts.get), items, sorted(["b", "C", "a"], key=str.lower), str.upper("a"))
print(set.intersection(*[{1, 2}, {2, 3}, {2}]), list(map("{}!".format, [1])), list(map(bytes.fromhex, ["61"])))
print(list(map(int.bit_length, [4])), dict.fromkeys("a"), attempt(lambda: counts.append))
#> b [1] ['a', 'b', 'C'] A
#> {2} ['1!'] [b'a']
#> [3] {'a': None} AttributeError

## keys keep ties in order
def size(word):
    return len(word)
words = ["bb", "a", "cc", "d"]
print(sorted(words, key=size, reverse=True), max(words, key=size), min("x", "y", key=size))
print(min([], key=size, default=0), attempt(lambda: max([], key=size)), words.sort(key=size), words)
#> ['bb', 'cc', 'a', 'd'] bb x
#> 0 ValueError None ['a', 'd', 'bb', 'cc']

## methods of sets
a = alias = {1, 2, 3, 4, 5}
print(a.intersection([1, 2], {2}), set().union(*[[1], [2]]), a.difference([1], [2]), frozenset([1]).union())
a.difference_update([1], [2])
a.intersection_update([3, 4, 9])
a.symmetric_difference_update([4, 6])
a.update([7], [8])
print(sorted(alias), a.difference_update(a), a)
#> {2} {1, 2} {3, 4, 5} frozenset({1})
#> [3, 6, 7, 8] None set()

## numbers, bytes and text
print(bytes([1, 2]), bytes(x ^ 1 for x in b"ab"), bytes(1 + 1), bytes([True]), attempt(lambda: bytes([256])))
print((1000).bit_length(), (0).bit_length(), (-7).bit_count(), (2**70).bit_length(), 2.0.is_integer())
print((5).to_bytes(4, "big"), (-2).to_bytes(2, byteorder="little", signed=True), (0).to_bytes(0))
print(attempt(lambda: (256).to_bytes()), attempt(lambda: (128).to_bytes(signed=True)))
print(int.from_bytes(b"\xff" * 9, "big"), int.from_bytes([0, 128], "little", signed=True), int.from_bytes(b""))
print(round(2.675, 2), round(-0.004, 2), round(15, -1), round(2.5, None), round(1e300, ndigits=2))
print("abc".translate(str.maketrans("a", "x", "b")), "ab".translate(str.maketrans({"a": "yy"})))
print([callable(x) for x in [len, int, attempt, {}.get, 1, None]], object() == object())
#> b'\x01\x02' b'`c' b'\x00\x00' b'\x01' ValueError
#> 10 0 3 71 True
#> b'\x00\x00\x00\x05' b'\xfe\xff' b''
#> OverflowError OverflowError
#> 4722366482869645213695 -32768 0
#> 2.67 -0.0 20 2 1e+300
#> xc yyb
#> [True, True, True, True, False, False] False
