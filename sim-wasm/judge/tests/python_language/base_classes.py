# The classes of dataclasses, enum, typing and collections. snippets.rs describes the format.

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

## the assertions of unittest
import unittest
seen = []
class Cases(unittest.TestCase):
    def test_b(self):
        self.assertIn(1, [2])
        seen.append("wrong")
    def test_a(self):
        with self.assertRaises(LookupError) as caught:
            [][0]
        seen.append(type(caught.exception).__name__)
case = Cases()
print(attempt(case.test_a), attempt(case.test_b), attempt(lambda: case.assertRaises(KeyError, len, "")), seen)
print(attempt(lambda: case.assertAlmostEqual(1, 1.1, delta=0.2)), attempt(lambda: case.assertLess(2, 1, "why")))
#> None AssertionError AssertionError ['IndexError']
#> None AssertionError
