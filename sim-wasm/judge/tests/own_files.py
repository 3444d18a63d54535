# Programs for own_files.rs.

## A module runs once, at its first import
print("main")
def late():
    import b
import a, a as again
print(a is again, a.__name__, __name__)
late()
late()
# file: a.py
print("a")
if __name__ == "__main__":
    print("a as main")
# file: b.py
import a
print("b")
#> main
#> a
#> True a __main__
#> b

## Importers and the module's own functions use the same variable
import a
from a import count as copy, bump
count = 100
a.count += 1
bump()
def reset(module):
    setattr(module, "count", module.count * 10)
reset(a)
a.step = lambda: 5
print(count, copy, bump(), a.created)
# file: a.py
count = 0
def bump():
    global count, created
    count += step()
    created = True
    return count
def step():
    return 1
#> 100 0 25 True

## The names of the main file hide nothing in a module
sum = len = secret = 0
class Item:
    pass
import a
print(a.total, a.size, a.leak, type(a.Item()).__name__, a.Item is Item, a.sorted([2, 1]))
# file: a.py
total = sum([1, 2])
size = len("ab")
len = None
class Item:
    pass
def sorted(items):
    return "own"
try:
    leak = secret
except NameError:
    leak = None
#> 3 2 None Item False own

## Every kind of statement binds a top-level name
import a
print(a.i, a.rest, a.last, a.first, a.text, a.path.sep, a.os.sep, a.Box.size, a.Box.doubled, a.shown, a.lines)
# file: a.py
import os.path; from os import path
for i in range(3): pass
_, *rest = 1, 2, 3
[last := number for number in rest]
match rest:
	case [first, _] if first > 1: pass
try:
    int("x")
except ValueError as error:
    text = (lambda: type(error).__name__)()
size = 4
class Box:
    size = size + 1
    doubled = [size * 2 for _ in range(size)]
shown = f"{size=} {text = } {size=:03}"
lines = """a
  b""".split("\n")
#> 2 [2, 3] 3 2 ValueError / / 5 [8, 8, 8, 8, 8] size=4 text = 'ValueError' size=004 ['a', '  b']

## Wildcards follow __all__, and pass names on
from a import *
from b import *
from p import *
print(x, _listed, z, floor(2.5), pow(2, 2), leaf.__name__)
for read in [lambda: y, lambda: _private, lambda: never, lambda: other]:
    try:
        print(read())
    except NameError:
        print("missing")
# file: a.py
__all__ = ["x"]
__all__ += ["_listed"]
x, y, _listed = 1, 2, 3
# file: b.py
from math import *
z = _private = ceil(3.5)
if not z:
    never = 1
# file: p/__init__.py
__all__ = ["leaf"]
# file: p/leaf.py
# file: p/other.py
#> 1 3 4 2 4.0 p.leaf
#> missing
#> missing
#> missing
#> missing

## Packages and relative imports
import store.disk.page
from store import log, Log
import util.text as text
print(store.disk.page.SIZE, log.Log is Log, text.__package__, store.__package__)
# file: store/__init__.py
print("store")
from .log import Log
# file: store/log.py
from . import limits
class Log:
    pass
# file: store/limits.py
PAGE = 4096
# file: store/disk/page.py
from ..limits import (
    PAGE as SIZE,
)
# file: util/text.py
#> store
#> 4096 True util store

## Files import each other
import a
print(a.even(10), a.even(7))
# file: a.py
import b
def even(n):
    return n == 0 or b.odd(n - 1)
# file: b.py
import a
print(hasattr(a, "even"))
def odd(n):
    return n != 0 and a.even(n - 1)
#> False
#> True False

## A module that fails runs again, with new names
for _ in range(2):
    try:
        import fast
    except ImportError:
        print("failed")
# file: fast.py
try:
    print(tried)
except NameError:
    tried = True
import no_such_package
#> failed
#> failed

## A file hides a standard module, but a plain folder doesn't
import heapq, json, node
from random import randint
print(heapq.heappush(), randint(2**70, 2**71), json.dumps(1), node.id)
# file: heapq.py
def heappush():
    return "own"
# file: random.py
def randint(low, high):
    return 4
# file: json/extra.py
# file: node.py
id = "own"
#> own 4 1 own

## Special methods work across files
from a import Bag
import b
print(bool(Bag(0)), b.check(Bag(0)), b.smallest([Bag(2), Bag(1)]))
# file: a.py
class Bag:
    def __init__(self, size):
        self.size = size
    def __len__(self):
        return self.size
    def __lt__(self, other):
        return self.size < other.size
# file: b.py
def check(bag):
    return "full" if bag else "empty"
def smallest(bags):
    return sorted(bags)[0].size
#> False empty 1

## An importer adds names to a module
import os, sys
sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
import a
def configure(module):
    module.size = 2
configure(a)
a.abs = lambda number: "own"
from a import *
print(a.f(), abs(1), a.__doc__)
# file: a.py
"""About a."""
def f():
    return size, abs(-1)
#> (2, 'own') own About a.

## A package's name hides its module of the same name
import p.ring as ring
print(ring())
# file: p/__init__.py
from .ring import ring
# file: p/ring.py
def ring():
    return 1
#> 1

## Classes and exceptions are inherited across files
from errors import Refused
import shapes
class Square(shapes.Shape):
    def area(self):
        return super().area() + 4
try:
    shapes.check(Square())
except Refused as error:
    print(type(error).__name__, error.code, Square().name, hasattr(shapes, "temporary"))
# file: errors.py
class Refused(Exception):
    def __init__(self, code):
        super().__init__("refused")
        self.code = code
# file: shapes.py
import errors
temporary = 1
del temporary
class Shape:
    @property
    def name(self):
        return type(self).__name__
    def area(self):
        return 1
def check(shape):
    raise errors.Refused(shape.area())
#> Refused 5 Square False

## Tasks run functions of other files
import asyncio, worker
async def main():
    await asyncio.gather(asyncio.create_task(worker.add(1)), worker.add(2))
    print(worker.total, worker.add.__name__)
asyncio.run(main())
# file: worker.py
from asyncio import *
total, lock = 0, Lock()
async def add(step):
    global total
    async with lock:
        await sleep(0)
        total += step
#> 3 add
