# A program's own classes. snippets.rs describes the format.

## own fields and methods may have the names of built-in methods
import hashlib
from collections import namedtuple
class Own:
    index = 4
    def __init__(self):
        self.items = [1]
    def union(self, *args, **kwargs):
        return args, list(kwargs)
    sort = union; to_bytes = union; wraps = union; randint = union; get = union
    def __delitem__(self, key):
        print("deleting", key)
own = functools = Own()
own.items += [2]
get = own.get
print(own.items, Own.index, own.union(1, 2), own.sort(key=attempt), own.to_bytes(), get(1), f"{Own.index=}")
print(functools.wraps(1), own.randint(2**70), namedtuple("Entry", "index count")(1, 2).count)
print(hashlib.sha256().update(*[b"a"]), {}.update(), {1: 2}.popitem())
del own[1:]
match 4:
    case Own.index:
        print("matched")
#> [1, 2] 4 ((1, 2), []) ((), ['key']) ((), []) ((1,), []) Own.index=4
#> ((1,), []) ((1180591620717411303424,), []) 2
#> None None (1, 2)
#> deleting slice(1, None, None)
#> matched

## __len__ and __bool__
class Queue:
    def __init__(self, *items):
        self.items = list(items)
    def __len__(self):
        return len(self.items)
    def __repr__(self):
        return f"Queue{self.items}"
class Never:
    def __bool__(self):
        return False
empty, full = Queue(), Queue(1, 2)
print("full" if empty else "empty", len(full), bool(Never()), not empty, not[], bool(Queue))
print(empty or 1, full or 1, empty and 1 / 0, full and empty and 1, (0 and 1) or (full and []) or None)
print([q for q in [empty, full] if q], any([empty]), all(q for q in [full, empty]), max([empty, full], key=len))
print(list(filter(None, [empty, full])), any(q or q.items for q in [empty] if not q), any(q for q in [empty, full]))
while full:
    full.items.pop()
if full and True:
    print("wrong")
elif last := full:
    print("wrong")
match 1:
    case 1 if last:
        print("wrong")
#> empty 2 False True True True
#> 1 Queue[1, 2] Queue[] Queue[] None
#> [Queue[1, 2]] False False Queue[1, 2]
#> [Queue[1, 2]] False True

## __lt__ orders objects, also inside tuples
import heapq
class Job:
    def __init__(self, at, name):
        self.at, self.name = at, name
    def __lt__(self, other):
        return self.at < other.at
    def __repr__(self):
        return self.name
a, b, c, d = jobs = [Job(2, "a"), Job(1, "b"), Job(2, "c"), Job(1, "d")]
print(a < b, (a) > (b), (1, b) < (1, a), attempt(lambda: a <= b), 1 < 2 < 3, attempt(lambda: 1 < "a"))
print(sorted(jobs), sorted(jobs, reverse=True), min(jobs), max(a, b, c), max([], default=0), sorted([2, 1]))
heap = []
for job in jobs:
    heapq.heappush(heap, (0, job))
jobs.sort(key=lambda job: (0, job))
print([heapq.heappop(heap)[1] for _ in jobs], jobs)
#> False True True TypeError True TypeError
#> [b, d, a, c] [a, c, b, d] b a 0 [1, 2]
#> [b, d, a, c] [b, d, a, c]

## total_ordering derives each comparison from any other
import functools, operator
for name, compare in [("__lt__", operator.lt), ("__le__", operator.le), ("__gt__", operator.gt), ("__ge__", operator.ge)]:
    class Ballot:
        def __init__(self, n):
            self.n = n
        def __eq__(self, other):
            return self.n == other.n
    setattr(Ballot, name, lambda a, b: compare(a.n, b.n))
    one = functools.total_ordering(Ballot)(1)
    print([int(x) for b in map(Ballot, [0, 1, 2]) for x in (one < b, one <= b, one > b, one >= b)])
#> [0, 0, 1, 1, 0, 1, 0, 1, 1, 1, 0, 0]
#> [0, 0, 1, 1, 0, 1, 0, 1, 1, 1, 0, 0]
#> [0, 0, 1, 1, 0, 1, 0, 1, 1, 1, 0, 0]
#> [0, 0, 1, 1, 0, 1, 0, 1, 1, 1, 0, 0]

## enums
import copy, enum
from enum import Enum, auto
class Role(Enum):
    """The roles of Raft."""
    FOLLOWER = auto()
    LEADER = auto()
    PRIMARY = 2
    def leads(self):
        return self is Role.LEADER
role: Role | None = Role.LEADER
print(role, role.name, role.value, role.leads(), list(Role), len(Role), role == 2, {role: 1}[Role.PRIMARY])
print(Role(1), Role["LEADER"], role in Role, attempt(lambda: Role(9)), copy.deepcopy([role])[0] is role)
print(isinstance(role, Role), isinstance(1, (Role, str)), isinstance(role, Enum))
match role:
    case Role.LEADER:
        class Vote(enum.Enum): YES = "yes"; NO = "no"
print([Vote("no")])
#> Role.LEADER LEADER 2 True [<Role.FOLLOWER: 1>, <Role.LEADER: 2>] 2 False 1
#> Role.FOLLOWER Role.LEADER True ValueError True
#> True False True
#> [<Vote.NO: 'no'>]

## dataclasses
import dataclasses as dc
from dataclasses import (
    asdict, dataclass as record,
    astuple,
); limit = 1
@record
class Entry:
    index: int
    values: list
entry = Entry(1, [Entry(2, [])])
print(asdict(entry), astuple(entry), dc.replace(entry, values=[]), entry.index)
#> {'index': 1, 'values': [{'index': 2, 'values': []}]} (1, [(2, [])]) Entry(index=1, values=[]) 1
