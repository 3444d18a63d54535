"""Random programs that mix in-place operators, lazy iterators, special methods, sums and regular expressions."""

import random
import sys

SPECIAL_METHODS = {
    "iadd": "def __iadd__(self, other):\n        self.items.append(other)\n        return self",
    "add": "def __add__(self, other):\n        return Box(self.items + [other, other])",
    "ior": "def __ior__(self, other):\n        self.items += sorted(other)\n        return self",
    "or": "def __or__(self, other):\n        return Box(sorted(other))",
    "eq": "def __eq__(self, other):\n        return isinstance(other, Box) and self.items[:1] == other.items[:1]",
    "ne": "def __ne__(self, other):\n        return len(self.items)",
    "lt": "def __lt__(self, other):\n        return self.items < other.items",
    "len": "def __len__(self):\n        return len(self.items)",
    "getitem": "def __getitem__(self, index):\n        return self.items[index]",
    "setitem": "def __setitem__(self, index, value):\n        self.items[index] = value",
    "contains": "def __contains__(self, value):\n        return self.items.count(value)",
    "reversed": "def __reversed__(self):\n        return iter(self.items[::-2])",
    "format": "def __format__(self, spec):\n        return f'{spec}:{sum(self.items):03}'",
}

START = """import bisect, itertools, re
def traced(value):
    print("traced", value)
    return value
class Box:
    def __init__(self, items):
        self.items = items
    def __repr__(self):
        return f"Box({self.items})"
"""


def numbers(rng: random.Random) -> list[int]:
    return [rng.randrange(6) for _ in range(rng.randrange(5))]


def in_place(rng: random.Random) -> list[str]:
    sets = [f"set({numbers(rng)})", f"set({numbers(rng)})", f"frozenset({numbers(rng)})"]
    operator, left, right = rng.choice(
        [
            (rng.choice("|&-^"), rng.choice(sets), rng.choice(sets)),
            (rng.choice("|&-^+*"), str(rng.randrange(9)), str(rng.randrange(9))),
            ("+", f"Box({numbers(rng)})", "7"),
            ("|", f"Box({numbers(rng)})", rng.choice(sets)),
            ("|", "{1: 2}", "{3: 4}"),
        ]
    )
    target = rng.choice(["value", "row[traced(0)]", "box.items"])
    shown = "sorted" if "set" in left else "repr"
    return [
        f"before = {left}",
        "value, row, box = before, [before], Box(before)",
        f"{target} {operator}= {rng.choice(['{}', 'list([{}])[0]']).format(right)}",
        f"print({shown}(before), {shown}({target}))",
    ]


def iterator(rng: random.Random) -> list[str]:
    is_endless = rng.random() < 0.4
    items = f"itertools.count({rng.randrange(3)})" if is_endless else str(numbers(rng))
    stages = [
        "(traced(x) + 1 for x in {})",
        "(x + y for x in {} for y in (0, 2) if y or x % 2)",
        "map(traced, {})",
        "filter(lambda x: traced(x) != 2, {})",
        "(i + x for i, x in enumerate({}, 1))",
        "map(sum, zip({}, itertools.cycle([1, 2])))",
    ]
    for _ in range(rng.randint(1, 3)):
        items = rng.choice(stages).format(items)
    uses = ["next(items, None)", "list(itertools.islice(items, 2))", "any(map(lambda x: x > 2, items))"]
    uses += [] if is_endless else ["list(items)"]
    return [f"items = {items}", "print(next(items, None))", *[f"print({use})" for use in rng.choices(uses, k=2)]]


def special_method(rng: random.Random) -> list[str]:
    uses = [
        "a == b, a != b, 1 != a",
        "a < b < Box([3]), a > b",
        "bisect.bisect(sorted([a, b]), Box([2]))",
        "a[0], a[1:]",
        "2 in a, 3 not in b",
        "list(a), [x for x in b]",
        "list(reversed(a))",
        "list(filter(bool, [a, b]))",
        "f'{a} {b!r:>20}', '{0} {0!r}'.format(a)",
        "hasattr(a.items, '__len__'), hasattr(a, '__len__'), traced.__name__",
    ]
    boxes = f"a, b = Box({numbers(rng)}), Box({numbers(rng)})"
    change = ["a[traced(0)] = traced(5)"] if rng.random() < 0.3 else []
    return [boxes, *change, f"print({rng.choice(uses)})"]


def float_sum(rng: random.Random) -> list[str]:
    values = [rng.choice([rng.random(), rng.uniform(-1e17, 1e17), 0.1]) for _ in range(rng.randrange(9))]
    sums = f"sum({values}), sum((x / 3 for x in {values}), {rng.randrange(3)})"
    # `repr` breaks a tie between two shortest forms differently.
    return [f"print('%.20e %.20e' % ({sums}))"]


def regular_expression(rng: random.Random) -> list[str]:
    pattern = rng.choice(["(a+)", r"(\w)", "([$b])", r"(\$)"]) + rng.choice(["", "$", r"\Z"])
    text = "".join(rng.choices("ab$\n", k=rng.randrange(6)))
    replacement = rng.choice([r"\1x", r"\n\1", r"\\1", "$1"])
    return [
        f"print(re.findall({pattern!r}, {text!r}, {rng.choice(['0', 're.M'])}))",
        f"print(repr(re.sub({pattern!r}, {replacement!r}, {text!r})))",
    ]


def program(rng: random.Random) -> str:
    methods = [text for text in SPECIAL_METHODS.values() if rng.random() < 0.5]
    source = START + "".join(f"    {method}\n" for method in methods)
    parts = [in_place, in_place, iterator, special_method, special_method, regular_expression]
    # Older versions of CPython add floats without compensation.
    parts += [float_sum] if sys.version_info >= (3, 12) else []
    for number in range(12):
        body = "".join(f"    {line}\n" for line in rng.choice(parts)(rng))
        source += f"def part{number}():\n{body}try:\n    part{number}()\n"
        source += "except TypeError:\n    print('wrong type')\nexcept IndexError:\n    print('no such index')\n"
    return source
