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

## dataclasses with options
import dataclasses
from dataclasses import KW_ONLY, InitVar, dataclass, field, fields
from typing import ClassVar
@dataclass(order=True, frozen=True, slots=True)
class Ballot:
    round: int
    node: str = "n1"
    note: list = field(default_factory=list, compare=False, repr=False)
@dataclass
class Entry:
    made: ClassVar[int] = 0
    scale: InitVar[int]
    ballot: Ballot = Ballot(0)
    size: int = field(init=False)
    _: KW_ONLY
    term: int
    def __post_init__(self, scale):
        self.size = scale * self.term
@dataclass(kw_only=True, unsafe_hash=True)
class Signed(Entry):
    key: str = "k"
ballots = [Ballot(2), Ballot(1, "n2", [1]), Ballot(1)]
def change():
    ballots[0].round = 3
print(sorted(ballots), max(ballots), len({Ballot(1), *ballots}), attempt(change), Ballot(1) <= Ballot(1, note=[2]))
entry = Signed(2, term=3)
print(entry, entry == Signed(2, term=3), entry == Entry(2, term=3), attempt(lambda: Entry(1, Ballot(1), 2)), attempt(lambda: {Entry(1, term=1)}))
print([f.name for f in fields(entry)], dataclasses.asdict(entry), dataclasses.replace(ballots[0], node="n9"), dataclasses.is_dataclass(entry))
#> [Ballot(round=1, node='n1'), Ballot(round=1, node='n2'), Ballot(round=2, node='n1')] Ballot(round=2, node='n1') 3 FrozenInstanceError True
#> Signed(ballot=Ballot(round=0, node='n1'), size=6, term=3, key='k') True False TypeError TypeError
#> ['ballot', 'size', 'term', 'key'] {'ballot': {'round': 0, 'node': 'n1', 'note': []}, 'size': 6, 'term': 3, 'key': 'k'} Ballot(round=2, node='n9') True

## enums of numbers, text and flags
import json
from enum import Enum, Flag, IntEnum, StrEnum, auto, unique
@unique
class Code(IntEnum):
    TIMEOUT, CRASH = 0, 13
    ABORT = auto()
    @property
    def is_definite(self):
        return self > Code.CRASH
    @classmethod
    def parse(cls, text):
        return cls[text.upper()]
class Role(StrEnum):
    LEADER = auto()
class Kind(str, Enum):
    READ = "read"
class Mode(Flag):
    R = auto()
    W = auto()
class Planet(Enum):
    EARTH = (1, 2)
    def __init__(self, mass, radius):
        self.density = mass / radius
print(Code(13), [Code.ABORT], Code.CRASH + 1, 13 == Code.CRASH, bool(Code.TIMEOUT), Code.parse("abort").is_definite, {13: "x"}[Code.CRASH])
print(Role.LEADER, Kind.READ, Kind.READ == "read", "a" + Role.LEADER, Role.LEADER.upper(), json.dumps({Kind.READ: [Code.CRASH]}))
print(Mode.R | Mode.W, [Mode.R & Mode.W], Mode.R in Mode.R | Mode.W, ~Mode.R, list(Mode), Planet.EARTH.density, sorted(Code, reverse=True))
print(isinstance(Code.CRASH, int), type(Kind.READ) is Kind, list(Enum("Colour", "RED GREEN")), issubclass(Code, Enum), f"{Code.CRASH:03d}")
#> 13 [<Code.ABORT: 14>] 14 True False True x
#> leader Kind.READ True aleader LEADER {"read": [13]}
#> Mode.R|W [<Mode: 0>] True Mode.W [<Mode.R: 1>, <Mode.W: 2>] 0.5 [<Code.ABORT: 14>, <Code.CRASH: 13>, <Code.TIMEOUT: 0>]
#> True True [<Colour.RED: 1>, <Colour.GREEN: 2>] True 013

## NamedTuple and TypedDict
from collections import namedtuple
from typing import NamedTuple, TypedDict
class Stamp(NamedTuple):
    time: int
    node: str = "n1"
class Dot(NamedTuple):
    node: str
    count: int = 0
    def next(self):
        return self._replace(count=self.count + 1)
    @property
    def label(self):
        return f"{self.node}:{self.count}"
class Span(namedtuple("Span", "low high")):
    def width(self):
        return self.high - self.low
class Body(TypedDict, total=False):
    type: str
class Echo(Body):
    echo: int
node, count = dot = Dot("a").next()
print(max(Stamp(1), Stamp(1, "n2")), dot, dot.label, dot == ("a", 1), count, dot[0], sorted([dot, Dot("a")]), {dot: 1}[("a", 1)])
print(Span(1, high=4).width(), Span(1, 2), Echo(type="echo", echo=1), NamedTuple("P", [("x", int)])(1), isinstance(dot, tuple))
#> Stamp(time=1, node='n2') Dot(node='a', count=1) a:1 True 1 a [Dot(node='a', count=0), Dot(node='a', count=1)] 1
#> 3 Span(low=1, high=2) {'type': 'echo', 'echo': 1} P(x=1) True

## subclasses of containers
import copy, json
from collections import ChainMap, Counter, OrderedDict, UserDict, defaultdict, deque
from collections.abc import Iterable, Mapping, MutableMapping, MutableSet, Sequence
class Clock(dict):
    def __missing__(self, node):
        return 0
    def merge(self, other):
        for node in other:
            self[node] = max(self[node], other[node])
        return self
class Cache(OrderedDict):
    def __init__(self, size):
        super().__init__()
        self.size = size
    def __setitem__(self, key, value):
        super().__setitem__(key, value)
        self.move_to_end(key)
        if len(self) > self.size:
            self.popitem(last=False)
class Log(list):
    def last(self):
        return self[-1] if self else None
class Lower(UserDict):
    def __setitem__(self, key, value):
        super().__setitem__(key.lower(), value)
class Seen(set): pass
class Window(deque): pass
clock, cache, log = Clock(ab=1).merge({"cd": 2}), Cache(2), Log([3, 1])
for key in "abac":
    cache[key] = 1
log.sort()
twin = copy.copy(clock)
del twin["ab"]
print(clock, clock["x"], dict(clock), {**twin}, clock == {"ab": 1, "cd": 2}, json.dumps([clock, log]), cache, log.last(), Log().last())
print(Lower(A=1), dict(Lower({"Bc": 2})), ChainMap({1: 1}, {1: 2, 3: 4})[3], Seen([1]), Seen([1]) | {2}, Window([1, 2], 1), log + [0])
print([isinstance(value, kind) for value in (clock, {}, [], "a", 1) for kind in (dict, Mapping, Sequence, Iterable)])
print(OrderedDict(a=1, b=2) == OrderedDict(b=2, a=1), OrderedDict(a=1, b=2) == {"b": 2, "a": 1}, OrderedDict())
#> {'ab': 1, 'cd': 2} 0 {'ab': 1, 'cd': 2} {'cd': 2} True [{"ab": 1, "cd": 2}, [1, 3]] Cache({'a': 1, 'c': 1}) 3 None
#> {'a': 1} {'bc': 2} 4 Seen({1}) {1, 2} Window([2], maxlen=1) [1, 3, 0]
#> [True, True, False, True, True, True, False, True, False, False, True, True, False, False, True, True, False, False, False, False]
#> False True OrderedDict()

## enums with methods of their own
from dataclasses import dataclass, field
from enum import Enum
class S(Enum):
    A = "a"
    B = "b"
    def __str__(self): return self.value
    def __lt__(self, o): return self.value < o.value
print(sorted([S.B, S.A]), f"{S.A}", S("a").name, list(reversed(S)), {s: 1 for s in S}, S.__members__.keys(), "a" in [s.value for s in S])
#> [<S.A: 'a'>, <S.B: 'b'>] a A [<S.B: 'b'>, <S.A: 'a'>] {<S.A: 'a'>: 1, <S.B: 'b'>: 1} dict_keys(['A', 'B']) True

## a linked dataclass with properties
from dataclasses import dataclass, field
from typing import Optional, Dict, List
import typing as t
@dataclass
class N:
    key: int
    next: Optional["N"] = None
    tags: List[str] = field(default_factory=lambda: ["a"])
    @property
    def last(self): return self.next.last if self.next else self
    @staticmethod
    def of(n): return N(n, N.of(n-1)) if n else None
print(N.of(40).last, N.of(3) == N.of(3), N.of(3), t.cast(t.Dict[str, int], 1), t.List[int] is None)
#> N(key=1, next=None, tags=['a']) True N(key=3, next=N(key=2, next=N(key=1, next=None, tags=['a']), tags=['a']), tags=['a']) 1 False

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

## a generic cache that shows its OrderedDict
from collections import defaultdict, OrderedDict
from typing import Generic, TypeVar, Iterator
K = TypeVar("K"); V = TypeVar("V")
class C(Generic[K, V]):
    count = 0
    def __init__(self): self.d: OrderedDict[K, V] = OrderedDict(); C.count += 1
    def __getitem__(self, k): return self.d[k]
    def __setitem__(self, k, v): self.d[k] = v; self.d.move_to_end(k)
    def __contains__(self, k): return k in self.d
    def __iter__(self) -> Iterator[K]: return iter(self.d)
    def __repr__(self): return f"C({self.d})"
d = defaultdict(C)
d[1]["a"] = 2
d[1]["b"] = 2
d[1]["a"] += 1
print(d[1], C.count, next(iter(d[1].d)), list(d[1].d.items()), dict(d[1].d), list(reversed(d[1].d)), max(d[1].d, key=d[1].d.get), d[1].d.pop("z", None))
#> C(OrderedDict({'b': 2, 'a': 3})) 1 b [('b', 2), ('a', 3)] {'b': 2, 'a': 3} ['a', 'b'] a None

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
