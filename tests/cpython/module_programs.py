"""Random programs of several files. All files use the same few names, so a leak between namespaces changes the output.

Imports may form cycles and may fail. Most statements catch their exception and print its type.
"""

import random

PATHS = ["ring.py", "clock.py", "csv.py", "store/__init__.py", "store/journal.py", "store/disk/page.py", "util/text.py"]
VARIABLES = ["total", "size", "_hidden", "id", "oct"]
FUNCTIONS = ["bump", "read", "bin"]


def module_name(path: str) -> str:
    return path.removesuffix(".py").removesuffix("/__init__").replace("/", ".")


def indent(lines: list[str]) -> list[str]:
    return ["    " + line for line in lines]


def shown(expression: str) -> str:
    return f"print(__name__, {expression!r}, (lambda v: v if isinstance(v, (int, str, list)) else '?')({expression}))"


class FileWriter:
    def __init__(self, rng: random.Random, path: str, paths: list[str]) -> None:
        self.rng, self.path, self.paths = rng, path, paths
        self.modules: list[str] = []

    def value(self) -> str:
        rng = self.rng
        name, other = rng.choice(VARIABLES), rng.choice(VARIABLES)
        owner = rng.choice(self.modules) + "." if self.modules and rng.random() < 0.6 else ""
        return rng.choice(
            [
                f"{owner}{name}",
                f"{owner}{name}",
                f"{owner}{rng.choice(FUNCTIONS)}(-2)",
                f"{owner}Box().get()",
                f"{owner}Box.__name__",
                f"{owner}__name__",
                f"[{name} + 0 for {name} in [{name} + 1, {other} + 2]]",
                f"(lambda {name}={name}: {name} + {other})()",
                f"f'{{{name} + 1 = }}'",
                "oct(8)",
                "max([1, 2], key=lambda size: -size)",
            ]
        )

    def relative(self, target: str) -> str:
        package = self.path.split("/")[:-1]
        parts = target.split(".")
        shared = max(count for count in range(len(package) + 1) if package[:count] == parts[:count])
        if shared == 0 or self.rng.random() < 0.3:
            return target
        return "." * (len(package) - shared + 1) + ".".join(parts[shared:])

    def import_statement(self) -> list[str]:
        rng = self.rng
        target = module_name(rng.choice(self.paths))
        parent, _, child = target.rpartition(".")
        name = rng.choice([*VARIABLES, *FUNCTIONS, "Box"])
        alias = rng.choice(["first", "second"])
        forms = [(f"import {target}", target), (f"import json, {target} as {alias}", alias)]
        forms += [(f"from {self.relative(target)} import {name}", "")]
        forms += [(f"from {self.relative(target)} import {rng.choice(VARIABLES)} as {rng.choice(VARIABLES)}", "")]
        forms += [(f"from {self.relative(parent)} import {child}", child)] if parent else []
        forms += [(f"from {self.relative(target)} import *", "")]
        statement, bound = rng.choice(forms)
        self.modules += [bound] if bound else []
        return [statement]

    def assignment(self) -> list[str]:
        rng = self.rng
        name, other, number = rng.choice(VARIABLES), rng.choice(VARIABLES), rng.randrange(100)
        owner = rng.choice(self.modules) + "." if self.modules else ""
        return rng.choice(
            [
                [f"{name} = {number}"],
                [f"{name}, {other} = {number}, {number + 1}"],
                [f"{name} += {number}"],
                [f"{owner}{name} += {number}"],
                [f"setattr({owner[:-1] or 'Box'}, {name!r}, {number})"],
                [f"for {name} in range({number % 3}):", "    pass"],
                [f"print([({name} := item) for item in ({number}, 1)])"],
                [f"match [{number}]:", f"    case [{name}] if {name} > 50:", "        print('large')"],
            ]
        )

    def definition(self) -> list[str]:
        rng = self.rng
        function, name, other = rng.choice(FUNCTIONS), rng.choice(VARIABLES), rng.choice(VARIABLES)
        header = f"def {function}(step):"
        return rng.choice(
            [
                [header, f"    global {name}", f"    {name} += step", f"    return {name}"],
                [header, f"    global {name}", f"    {name} = step", "    return __name__"],
                [header, f"    {name} = step", f"    return (lambda: {name} + {other})()"],
                [header, f"    import {module_name(rng.choice(self.paths))} as late", f"    return late.{name}"],
                ["class Box:", f"    {name} = {name}", "    def get(self):", f"        return self.{name} + {other}"],
            ]
        )

    def statement(self) -> list[str]:
        rng = self.rng
        kind = rng.random()
        if kind < 0.3:
            lines = self.import_statement()
        elif kind < 0.5:
            lines = self.assignment()
        elif kind < 0.6:
            lines = self.definition()
        else:
            lines = [shown(self.value())]
        if self.path != "main.py" and rng.random() < 0.05:
            return lines
        return ["try:", *indent(lines), "except Exception as error:", "    print(__name__, type(error).__name__)"]

    def text(self) -> str:
        rng = self.rng
        names = rng.sample(VARIABLES, 4)
        lines = ["print('start', __name__)"] + [f"{name} = {rng.randrange(100)}" for name in names]
        lines += [f"__all__ = {rng.sample(names, 2)}"] if rng.random() < 0.3 else []
        lines += [f"def read(step):\n    return {names[0]} + step"]
        for _ in range(rng.randrange(20, 40) if self.path == "main.py" else rng.randrange(3, 12)):
            lines += self.statement()
        return "\n".join([*lines, "if __name__ == '__main__':", "    print('end')", ""])


def program(rng: random.Random) -> str:
    paths = rng.sample(PATHS, rng.randrange(2, 6))
    texts = [f"# file: {path}\n{FileWriter(rng, path, paths).text()}" for path in paths]
    # The markers count only if the main file imports one of the files.
    main = FileWriter(rng, "main.py", paths).text() + f"if False:\n    import {module_name(paths[0])}\n"
    return main + "".join(texts)
