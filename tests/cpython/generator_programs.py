"""Random pipelines of generators, with exceptions, context managers and a class that is one."""

import random

HEADER = """\
from contextlib import contextmanager
from itertools import count, islice

class Stopped(LookupError):
    def __init__(self, item, *rest):
        super().__init__(item, *rest)
        self.item = item

@contextmanager
def guard(label, kinds):
    print("enter", label)
    try:
        yield label
    except kinds as problem:
        print("swallowed", repr(problem), problem.__context__ is None)
    finally:
        print("leave", label)

class Tree:
    def __init__(self, depth):
        self.depth, self.below = depth, [Tree(depth - 1) for _ in range(2 * (depth > 0))]

    def __iter__(self):
        for child in self.below:
            yield from child
        yield self.depth

def attempt(label, function):
    try:
        print(label, function())
    except Exception as problem:
        print(label, type(problem).__name__, problem.args, type(problem) in (Stopped, KeyError))
"""

BODIES = [
    "for item in items:\n    yield item * {n}",
    "for item in items:\n    sent = yield item\n    if sent:\n        yield sent + {n}",
    "result = yield from items\nyield {n}\nreturn result, {n}",
    "yield from (item + {n} for item in items if item % 3)",
    "for item in items:\n    if item > {n}:\n        raise Stopped(item, 'too large')\n    yield item",
    "try:\n    yield from items\nexcept Stopped as problem:\n    yield problem.item\n    return 'caught'",
    "for item in items:\n    yield {{0: 5, 1: 6, 2: 7, 4: 8}}[item]",
    "for index, item in enumerate(items, {n}):\n    print('pulled', item)\n    yield index + item",
    "yield from map(max, zip(items, count({n})))",
    "with guard({n}, KeyError):\n    yield from items",
]

SOURCES = ["range({n})", "Tree(2)", "iter([4, 0, {n}])", "islice(count(), {n})", "reversed([1, 2, {n}])"]

# Each use ends or closes its generator, because only CPython closes one that is merely dropped.
USES = [
    "list(stream)",
    "sum(item for item in stream)",
    "[item for item in stream], list(stream)",
    "(next(stream), next(stream, 'end'), list(stream))",
    "(next(stream), stream.send({n}), list(stream))",
    "(next(stream), stream.throw(Stopped({n})), list(stream))",
    "(any((last := item) > {n} for item in stream), list(stream))",
    "sorted(stream, key=lambda item: -item)",
]


def program(rng: random.Random) -> str:
    def fill(text: str) -> str:
        return text.format(n=rng.randint(1, 6))

    lines = [HEADER]
    for index in range(4):
        body = fill(rng.choice(BODIES)).replace("\n", "\n    ")
        lines.append(f"def stage{index}(items):\n    {body}\n")
    for index in range(12):
        stream = fill(rng.choice(SOURCES))
        lines.append(f"def use{index}():\n    streams = [{stream}]")
        lines += [f"    streams.append(stage{rng.randrange(4)}(streams[-1]))" for _ in range(rng.randint(1, 3))]
        lines.append(f"    stream = streams[-1]\n    try:\n        return {fill(rng.choice(USES))}")
        lines.append("    finally:\n        for stream in reversed(streams[1:]):\n            stream.close()")
        lines.append(f"attempt({index}, use{index})\n")
    return "\n".join(lines)
