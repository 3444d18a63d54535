# Modules of the standard library. snippets.rs describes the format.

## heapq
import json, heapq as hq, random
from heapq import heappop, merge
heap = random.Random(1).sample(range(100), 12)
hq.heapify(heap)
hq.heappush(heap, 9)
print(hq.heappushpop(heap, 50), hq.heapreplace(heap, 0), json.dumps(heap))
print(hq.nlargest(2, heap), hq.nsmallest(2, heap, key=lambda x: x % 10), [heappop(heap) for _ in range(13)])
print(list(merge([1, 4], [2, 3])), next(merge([4, 1], [5], reverse=True)), attempt(lambda: heappop([])))
#> 8 9 [0, 17, 15, 57, 32, 26, 63, 72, 60, 83, 48, 97, 50]
#> [97, 83] [0, 60] [0, 15, 17, 26, 32, 48, 50, 57, 60, 63, 72, 83, 97]
#> [1, 2, 3, 4] 5 IndexError

## OrderedDict as a cache
import collections
from collections import OrderedDict, deque
cache: OrderedDict[str, int] = OrderedDict(a=1, b=2, c=3, d=4)
cache.move_to_end("a")
cache.move_to_end("d", last=False)
print(cache.popitem(last=False), cache.popitem(), list(cache), attempt(lambda: cache.move_to_end("x")))
print(attempt(lambda: collections.OrderedDict().popitem(False)))
#> ('d', 4) ('a', 1) ['b', 'c'] KeyError
#> KeyError

## functools and operator
import functools, operator
from operator import attrgetter, itemgetter
from collections.abc import Callable, Iterable, Mapping, Sequence
class Log:
    span = slice(4)
def twice(function: Callable):
    @functools.wraps(function)
    def wrapper(x):
        return function(function(x))
    return wrapper
print(twice(operator.neg)(1), functools.reduce(operator.xor, [1, 3]), attrgetter("span.stop")(Log))
print(sorted([(1, "b"), (2, "a")], key=itemgetter(1, 0)), sorted([1, 3, 2], key=functools.cmp_to_key(lambda a, b: b - a)))
#> 1 2 4
#> [(2, 'a'), (1, 'b')] [3, 2, 1]

## struct
import struct
for layout, values in [
    (">BhIq", (255, -2, 3, -2**63)),
    ("<2H x 3s c ? Q", (1, 2, b"ab", b"c", True, 2**64 - 1)),
    ("bilh", (1, 2, 3, 4)),
    ("!3d", (0.1, -0.0, 5e-324)),
    ("<4f", (0.1, 1e-40, float("-inf"), 1.99999999)),
]:
    data = struct.pack(layout, *values)
    print(struct.calcsize(layout), data.hex(), struct.unpack(layout, data))
print(struct.Struct(">H").unpack_from(b"abcd", 1))
for call in [lambda: struct.pack(">B", 256), lambda: struct.unpack(">I", b"a"), lambda: struct.pack("z")]:
    try:
        call()
    except struct.error as problem:
        print(problem)
#> 15 fffffe000000038000000000000000 (255, -2, 3, -9223372036854775808)
#> 18 01000200006162006301ffffffffffffffff (1, 2, b'ab\x00', b'c', True, 18446744073709551615)
#> 18 010000000200000003000000000000000400 (1, 2, 3, 4)
#> 24 3fb999999999999a80000000000000000000000000000001 (0.1, -0.0, 5e-324)
#> 16 cdcccc3dc2160100000080ff00000040 (0.10000000149011612, 9.99994610111476e-41, -inf, 2.0)
#> (25187,)
#> 'B' format requires 0 <= number <= 255
#> unpack requires a buffer of 4 bytes
#> bad char in struct format

## statistics
import statistics as s
data = [2, 4, 4, 4, 5, 5, 7, 9]
print(s.mean(data), s.fmean(data), s.mean([0.5, 2]), s.median(data), s.median([3, 1, 2]), s.mode(data))
print(s.pvariance(data), s.pstdev(data), s.variance(data), round(s.stdev(data), 9))
print(s.quantiles(data, n=10), s.quantiles(data, method="inclusive"))
print(s.pstdev(data, 5.0), s.pvariance(data, mu=4), s.variance(data, xbar=5))
#> 5 5.0 1.25 4.5 2 4
#> 4 2.0 4.571428571428571 2.138089935
#> [1.8, 3.6, 4.0, 4.0, 4.5, 5.0, 5.6, 7.4, 9.2] [4.0, 4.5, 5.5]
#> 2.0 5 4.571428571428571

## string and uuid
import string, uuid
print(string.printable[:94], list(map(ord, string.whitespace)))
first = uuid.uuid4()
print(len(first.hex), str(first)[14], str(first)[19] in "89ab", len({first, uuid.UUID(str(first)), uuid.uuid4()}))
print([uuid.UUID("0123456789abcdef" * 2)])
#> 0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ!"#$%&'()*+,-./:;<=>?@[\]^_`{|}~ [32, 9, 10, 13, 11, 12]
#> 32 4 True 2
#> [UUID('01234567-89ab-cdef-0123-456789abcdef')]

## random integers of any size
import random
from random import randrange
random.seed(1)
print(random.randint(0, 2**70), random.randrange(2**64), randrange(1 << 65, 0, -3), random.randint(1, 6))
print(random.Random(2).randint(-2**63, 2**63 - 1), randrange(9), attempt(lambda: random.randint(2**70, 0)))
#> 161663107527885274672 2175216119781798972 12018548386942988852 4
#> -8180183305176764472 6 ValueError

## ast.literal_eval reads literals and nothing else
import ast
print(ast.literal_eval(" {'a': [1, -2.5e-3, (None, True)], \"b(\": {0xF}, 'c' 'd': b'1+1'} "))
print([attempt(lambda: ast.literal_eval(text)) for text in ["1+2", "len([])", "[1][0]", "x", "'a'.upper()", "f'{1}'"]])
#> {'a': [1, -0.0025, (None, True)], 'b(': {15}, 'cd': b'1+1'}
#> ['ValueError', 'ValueError', 'ValueError', 'ValueError', 'ValueError', 'ValueError']
