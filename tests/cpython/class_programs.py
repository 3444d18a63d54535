"""Random class hierarchies with properties, exceptions, dataclasses, enums and containers."""

import random

HEADER = """\
import copy, json
from abc import ABC, abstractmethod
from dataclasses import asdict, dataclass, field, replace
from enum import Enum, IntEnum, auto

def show(label, function):
    try:
        print(label, function())
    except (AttributeError, TypeError) as error:
        print(label, type(error).__name__)
    except Exception as error:
        print(label, repr(error), type(error.__cause__).__name__)
"""

MEMBERS = [
    "level = {n}",
    "def __init__(self, *args):\n    super().__init__()\n    self.value = {n} + len(args)\n    self.__own = '{name}'",
    "def __init__(self, *args):\n    self.value = {n}\n    type(self).level += 1",
    "def path(self):\n    return ['{name}']",
    "def path(self):\n    return ['{name}', self.level] + super().path()",
    "def own(self):\n    return self.__own",
    "@property\ndef size(self):\n    return self.value * {n}",
    "@property\ndef size(self):\n    return super().size + {n}",
    "@property\ndef size(self):\n    return self.value\n@size.setter\ndef size(self, size):\n    self.value = size % {n}",
    "size = {n}",
    "@classmethod\ndef kind(cls):\n    return cls.__name__, cls.level, '{name}'",
    "@classmethod\ndef kind(cls):\n    return super().kind(), {n}",
    "@staticmethod\ndef kind():\n    return {n}",
    "@abstractmethod\ndef path(self):\n    return ['abstract']",
    "def __len__(self):\n    return {n} % 2",
    "def __eq__(self, other):\n    return self.level == other.level",
    "def __lt__(self, other):\n    return self.value < other.value",
    "def __getattr__(self, name):\n    if name == 'missing':\n        return {n}\n    raise AttributeError(name)",
    "def fail(self):\n    raise {error}",
    "def fail(self):\n    try:\n        return super().fail()\n    except {caught} as error:\n        raise {error} from error",
    "def fail(self):\n    try:\n        return {{}}[{n}]\n    except {caught} as error:\n        return error.args",
]

USES = [
    "{x}.path()", "{x}.own()", "{x}.size", "{x}.kind()", "{C}.kind()", "({x}.level, {C}.level)", "{x}.fail()", "{x}.missing",
    "(isinstance({x}, {C}), issubclass(type({x}), ({C}, int)))", "bool({x})", "{x} == {y}", "{x} < {y}", "len({{{x}}})",
    "hasattr({x}, 'size')", "copy.copy({x}).value", "[cls.__name__ for cls in type({x}).__mro__]",
]  # fmt: skip

CHANGES = ["{x}.size = {n}", "{x}.size += {n}", "{C}.level = {n}", "{x}.level -= {n}", "del {x}.value", "{x}.value, {y}.size = {n}, 4"]


def indented(text: str) -> str:
    return "".join(f"    {line}\n" for line in text.splitlines())


def bases_of(rng: random.Random, classes: dict[str, type], roots: dict[str, type], name: str) -> str:
    known = classes | roots
    while True:
        names = rng.sample(sorted(known), min(len(known), rng.choice([1, 1, 2])))
        try:
            classes[name] = type(name, tuple(known[base] for base in names), {})
            return ", ".join(names)
        except TypeError:
            continue


def exceptions(rng: random.Random) -> tuple[str, list[str]]:
    classes, text = {}, ""
    bodies = ["pass", "def __init__(self, *args):\n    super().__init__('own', *args)", "def __str__(self):\n    return 'text'"]
    for name in ["Refused", "Stale", "Lost"]:
        bases = bases_of(rng, classes, {"Exception": Exception, "KeyError": KeyError, "ValueError": ValueError}, name)
        text += f"class {name}({bases}):\n{indented(rng.choice(bodies))}"
    return text, [*classes, "KeyError", "LookupError", "ValueError", "RuntimeError"]


def hierarchy(rng: random.Random) -> str:
    text, errors = exceptions(rng)
    classes = {}
    text += f"class Root({rng.choice(['', 'object', 'ABC'])}):\n    level = value = 0\n"
    root = type("Root", (), {})
    for name in ["Node", "Leader", "Peer", "Voter"]:
        text += f"class {name}({bases_of(rng, classes, {'Root': root}, name)}):\n"
        for member in rng.sample(MEMBERS, rng.randint(2, 7)):
            error = rng.choice(errors) + rng.choice(["", "()", "(7)", "('a')", "(22, 'stale')"])
            text += indented(member.format(name=name, n=rng.randint(2, 9), error=error, caught=rng.choice(errors)))
    text += "objects = []\n" + "".join(f"show('new', lambda: objects.append({name}(1)))\n" for name in classes) + "objects.append(Root())\n"
    for step in range(25):
        x, y = (f"objects[{rng.randrange(9)} % len(objects)]" for _ in "xy")
        names = {"x": x, "y": y, "C": rng.choice([*classes, "Root"]), "n": rng.randint(2, 30)}
        if rng.random() < 0.3:
            text += f"def change():\n    {rng.choice(CHANGES).format(**names)}\nshow({step}, change)\n"
        else:
            text += f"show({step}, lambda: {rng.choice(USES).format(**names)})\n"
    return text


def records(rng: random.Random) -> str:
    options = ", ".join(rng.sample(["order=True", "frozen=True", "unsafe_hash=True", "kw_only=True"], rng.randint(0, 3)))
    defaults = ["2", "field(default=3, compare=False)", "field(default=4, repr=False)", "field(default_factory=lambda: 5)"]
    text = f"@dataclass({options})\nclass Stamp:\n    time: int\n    step: int = {rng.choice(defaults)}\n"
    text += f"@dataclass({options})\nclass Event(Stamp):\n    {rng.choice(['step', 'node'])}: int = {rng.choice(defaults)}\n"
    text += f"class Code({rng.choice(['Enum', 'IntEnum', 'int, Enum'])}):\n    A = {rng.randint(0, 3)}\n    B = auto()\n    C = 2\n"
    text += f"class Bag({rng.choice(['dict', 'list'])}):\n    def twice(self):\n        return [*self, *self]\n"
    uses = ["{x}", "{x} == {y}", "{x} < {y}", "len({{{x}, {y}}})", "asdict({x})", "replace({x}, time=9)", "setattr({x}, 'time', 1)"]
    uses += ["list(Code)", "Code.B > Code.A", "Code(2) == 2", "Code(9)", "json.dumps([Code.C])", "bool(Code.A)"]
    uses += ["Bag({{1: 2}}).twice()", "json.dumps(Bag({{'ab': 2}}))", "Bag() or Bag([(1, 2)])", "copy.deepcopy(Bag([(1, [2])]))"]
    for step in range(12):
        x, y = (f"{rng.choice(['Stamp', 'Event'])}({rng.choice(['time=1', 'time=2, step=1', '1', '1, 3'])})" for _ in "xy")
        text += f"show({step}, lambda: {rng.choice(uses).format(x=x, y=y)})\n"
    return text


def program(rng: random.Random) -> str:
    return HEADER + hierarchy(rng) + records(rng)
