# Base classes, decorated methods and attributes that run code. snippets.rs describes the format.

## super() follows the order of a diamond
class Root(object):
    count = 0
    def __init__(self, name):
        self.name = name
        Root.count += 1
    def hello(self):
        return ["root"]
class Left(Root):
    def hello(self):
        return ["left"] + super().hello()
class Right(Root):
    def __init__(self, name, extra=1):
        Root.__init__(self, name)
        self.extra = extra
    def hello(self):
        return ["right"] + super(Right, self).hello()
class Both(
    Left,  # first
    Right,
): pass
both = Both("b", extra=2)
print(both.hello(), both.extra, Both.count, [cls.__name__ for cls in Both.__mro__], Root.__subclasses__()[1].__name__)
print(isinstance(both, Right), isinstance(Left("l"), Right | int), issubclass(Both, Root), issubclass(bool, int), both.count)
print(attempt(lambda: Root()), isinstance(Both, type), type(both) is Both, isinstance(both, object))
def impossible():
    class Wrong(Root, Left): pass
print(attempt(impossible))
#> ['left', 'right', 'root'] 2 1 ['Both', 'Left', 'Right', 'Root', 'object'] Right
#> True False True True 2
#> TypeError True True True
#> TypeError

## properties, static methods and class methods
class Tally:
    made = 0
    def __init__(self, counts):
        self.counts, self.limit = counts, 5
        type(self).made += 1
    @property
    def total(self):
        return sum(self.counts.values())
    @property
    def limit(self):
        return self._limit
    @limit.setter
    def limit(self, value):
        self._limit = min(value, 9)
    @limit.deleter
    def limit(self):
        self._limit = 0
    @staticmethod
    def larger(a, b): return max(a, b)  # one line
    @classmethod
    def empty(cls):
        return cls({})
    items = property(lambda self: list(self.counts))
class Double(Tally):
    @property
    def total(self):
        return 2 * super().total
    @classmethod
    def empty(cls):
        return super().empty(), cls.__name__
tally = Double({"n1": 2})
tally.limit += 20
print(tally.total, tally.limit, tally.larger(1, 3), Tally.larger(4, 3), Tally.empty().total, Double.empty()[1], tally.items)
def assign():
    tally.total = 1
del tally.limit
print(attempt(assign), tally.limit, getattr(tally, "total"), hasattr(tally, "totals"), Tally.made, Double.made, f"{tally.total:>3}")
#> 4 9 3 4 0 Double ['n1']
#> AttributeError 0 4 False 1 2   4

## other decorators, inner classes and other statements in a class
import functools
def twice(method):
    @functools.wraps(method)
    def wrapper(self, *args):
        return [method(self, *args)] * 2
    return wrapper
class Ring:
    LOW, HIGH = 1, 2
    A = B = HIGH * 2
    class Slot:
        size = 3
    class Wide(Slot):
        def area(self):
            return self.size * Ring.B
    @twice
    @twice
    def name(self, suffix):
        return "ring" + suffix
    @functools.lru_cache(maxsize=None)
    def fib(self, n):
        return n if n < 2 else self.fib(n - 1) + self.fib(n - 2)
    @functools.cached_property
    def once(self):
        print("computing")
        return 7
ring = Ring()
print(ring.name("!"), Ring.Wide().area(), ring.LOW, ring.fib(30), ring.once, ring.once)
del ring.once
print(ring.once)
#> computing
#> [['ring!', 'ring!'], ['ring!', 'ring!']] 12 1 832040 7 7
#> computing
#> 7

## private names belong to their class
class Base:
    __kind = "base"
    def __init__(self):
        self.__count = 1
    def __step(self):
        return self.__count, self.__kind
    def show(self):
        return self.__step()
class Heir(Base):
    def __init__(self):
        super().__init__()
        self.__count = 2
    def __step(self):
        return self.__count
print(Heir().show(), Heir()._Heir__step(), attempt(lambda: Heir().__count))
#> (1, 'base') 2 AttributeError

## abstract classes, protocols and generics
from abc import ABC, ABCMeta, abstractmethod
from typing import Callable, Dict, Generic, List, Optional, Protocol, TypeVar, cast, runtime_checkable
T = TypeVar("T", bound=int)
Handler = Callable[[Dict[str, T]], Optional[List[int]]]
type Pair[K] = tuple[K, Later]
class Store(ABC, Generic[T]):
    def __init__(self):
        self.items = []
    @abstractmethod
    def put(self, item: T) -> None:
        self.items.append(item)
    @property
    @abstractmethod
    def size(self): ...
class Half(Store[T]):
    def put(self, item):
        super().put(item)
class Full(Half[int]):
    size = 1
class Meta(metaclass=ABCMeta):
    @abstractmethod
    def f(self): ...
class Box[V](Full): pass
@runtime_checkable
class Puts(Protocol):
    def put(self, item): ...
box = Box[str]()
box.put(cast(int, 4))
print(attempt(Store), attempt(Half), attempt(Meta), box.items, box.size, isinstance(box, Puts), isinstance(1, Puts), isinstance([], List))
#> TypeError TypeError TypeError [4] 1 True False True

## hooks of attributes and classes
class Positive:
    def __set_name__(self, owner, name):
        self.name = "_" + name
    def __get__(self, instance, owner):
        return getattr(instance, self.name, 0)
    def __set__(self, instance, value):
        setattr(instance, self.name, abs(value))
class Plugin:
    known = {}
    weight = Positive()
    def __init_subclass__(cls, key=None, **options):
        super().__init_subclass__(**options)
        Plugin.known[key] = cls
    def __getattr__(self, name):
        if name.startswith("_"):
            raise AttributeError(name)
        return name.upper()
    def __setattr__(self, name, value):
        print("set", name)
        super().__setattr__(name, value)
class First(Plugin, key=1):
    instance = None
    def __new__(cls, *args):
        cls.instance = cls.instance or super().__new__(cls)
        return cls.instance
first = First()
first.weight = -3
first.other, first.last = 1, 2
del first.other
first.__dict__.update(quiet=5)
print(first.weight, first.other, first.other.lower(), First(1) is first, list(Plugin.known), vars(first), first.__dict__)
#> set weight
#> set _weight
#> set other
#> set last
#> 3 OTHER other True [1] {'_weight': 3, 'last': 2, 'quiet': 5} {'_weight': 3, 'last': 2, 'quiet': 5}

## class patterns accept subclasses
from dataclasses import dataclass
@dataclass
class Event:
    at: int
@dataclass
class Crash(Event):
    node: str = "n1"
for event in [Crash(1), Event(2), Crash(3, "n3"), 4]:
    match event:
        case Crash(at, "n3"):
            print("third", at)
        case Event(at=at) | (int() as at):
            print("other", at)
#> other 1
#> other 2
#> third 3
#> other 4

## del of variables
a = b = [1]
def forget():
    global a
    c = 1
    del a, (c, b[0])
forget()
print(b)
#> []

## copies of objects with slots
import copy
class V:
    __slots__ = ("a", "b")
    def __init__(self, a): self.a = a; self.b = [a]
    def __eq__(self, o): return isinstance(o, self.__class__) and self.a == o.a
    def __hash__(self): return hash(self.a)
    def __repr__(self): return f"{self.__class__.__name__}({self.a!r})"
    @classmethod
    def make(cls, *a, **k): return cls(*a, **k)
    def clone(self):
        new = self.__class__.__new__(self.__class__)
        new.a = self.a
        return new
class W(V): pass
print(W.make(1), {W(1), V(1), W(1)}, copy.deepcopy(W(2)).b, list(map(W.make, [1])), sorted([W(2), W(1)], key=lambda v: v.a), W(3).clone())
#> W(1) {W(1), V(1)} [2] [W(1)] [W(1), W(2)] W(3)

## an object that lives in its __dict__
class P:
    def __init__(self, **kw): self.__dict__.update(kw)
    def __repr__(self): return "P(%s)" % ", ".join(f"{k}={v}" for k, v in self.__dict__.items())
    def __eq__(self, o): return self.__dict__ == o.__dict__
import json
print(P(a=1, b=2), P(a=1) == P(a=1), json.dumps(P(a=1).__dict__), {**vars(P(c=1))})
#> P(a=1, b=2) True {"a": 1} {'c': 1}

## dispatch by name, and labelled fields
class Base:
    registry = []
    def __init__(self): super().__init__()
    def handle(self, kind): return getattr(self, "on_" + kind, self.default)()
    def default(self): return "d"
class A(Base):
    def on_x(self): return "x"
    @property
    def p(self): return [1]
a = A()
a.p.append(2)
for a.q in [1, 2]: pass
print(a.handle("x"), a.handle("y"), a.q, f"{a.p=} { a.p[0] = :>3} {a.handle('x')=!s}", A.p.fget(a), callable(A.on_x), A.__name__, type(a).__mro__[1].__name__)
#> x d 2 a.p=[1]  a.p[0] =   1 a.handle('x')=x [1] True A Base
