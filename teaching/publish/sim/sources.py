"""Reads a program before it runs: which files it imports, and which of its calls can't work on CPython."""
import ast
from dataclasses import dataclass, field
from pathlib import Path
from typing import Iterator

from .adaptations import RUN_IN_HANDLER
from .simulated import UNAVAILABLE

# `from sim import *` brings in these names, among others that all work.
STAR_NAMES = {name.partition(".")[0] for name in UNAVAILABLE}
OWN_HANDLERS = "This file has its own handlers. If it replaces the given code, remove that code from `files` in cluster.toml."


@dataclass
class Source:
    path: Path
    nodes: list[ast.AST]
    # The key is a name in this file, and the value is what an import has bound to it, such as `sim.crypto`.
    imports: dict[str, str] = field(default_factory=dict)

    def full_name(self, node: ast.AST) -> str | None:
        match node:
            case ast.Name(id=name):
                return self.imports.get(name)
            case ast.Attribute(value=value, attr=name) if owner := self.full_name(value):
                return f"{owner}.{name}"
        return None

    def uses(self, name: str) -> bool:
        return any(self.full_name(node) == name for node in self.nodes)


def parse(path: Path) -> Source:
    try:
        nodes = list(ast.walk(ast.parse(path.read_bytes(), path)))
    except (OSError, SyntaxError, ValueError):
        nodes = []  # Running the file reports the error.
    return Source(path, nodes, dict(imported_names(nodes)))


def imported_names(nodes: list[ast.AST]) -> Iterator[tuple[str, str]]:
    for node in nodes:
        match node:
            case ast.Import(names=aliases):
                for alias in aliases:
                    top = alias.name.partition(".")[0]
                    yield (alias.asname, alias.name) if alias.asname else (top, top)
            case ast.ImportFrom(module="sim", names=[ast.alias(name="*")]):
                yield from ((name, f"sim.{name}") for name in STAR_NAMES)
            case ast.ImportFrom(module=module, names=aliases, level=level):
                yield from ((alias.asname or alias.name, f"{'.' * level}{module}.{alias.name}") for alias in aliases)


def defined_names(nodes: list[ast.AST]) -> Iterator[str]:
    for node in nodes:
        match node:
            case ast.FunctionDef(name=name) | ast.AsyncFunctionDef(name=name) | ast.arg(arg=name) | ast.Name(id=name, ctx=ast.Store()):
                yield name


def imported_paths(source: Source, folder: Path) -> Iterator[Path]:
    """Returns the path of each module that the source may import, without an ending."""
    for node in source.nodes:
        match node:
            case ast.Import(names=aliases):
                base, names = folder, [alias.name for alias in aliases]
            case ast.ImportFrom(module=module, names=aliases, level=level):
                base = source.path.parent.joinpath(*[".."] * (level - 1)) if level else folder
                names = [f"{module or ''}.{alias.name}" for alias in aliases]
            case _:
                continue
        for parts in (name.split(".") for name in names):
            if parts[0] != "sim":
                yield from (base.joinpath(*parts[:length]) for length in range(1, len(parts) + 1))


class Program:
    def __init__(self, paths: list[str]) -> None:
        """The paths are those of the given code, and then that of the main file."""
        *self.given, self.main = [parse(Path(path)) for path in paths]
        self.folder = self.main.path.parent
        self.own = [self.main]
        # These are the modules and packages beside the main file that the program imports.
        self.module_names: set[str] = set()
        self.follow_imports()
        self.reads_stdin = any(source.uses("sys.stdin") for source in self.own)
        imports = [name for source in self.own for name in source.imports.values()]
        self.imports_library = "maelstrom" not in self.module_names and any(name.partition(".")[0] == "maelstrom" for name in imports)
        self.is_for_maelstrom = self.reads_stdin or self.imports_library
        if self.is_for_maelstrom:
            # As in the simulator, such a program handles every request itself.
            self.given = []

    def follow_imports(self) -> None:
        seen = {self.main.path.resolve()}
        for source in self.own:
            for stem in imported_paths(source, self.folder):
                for path in filter(Path.is_file, [stem / "__init__.py", Path(f"{stem}.py")]):
                    if stem.parent == self.folder:
                        self.module_names.add(stem.name)
                    if path.resolve() not in seen:
                        seen.add(path.resolve())
                        self.own.append(parse(path))

    def notes(self) -> Iterator[str]:
        """These are no errors, because the program may never reach such a call."""
        if self.given and self.main.uses("sim.node.on"):
            yield f"{self.main.path}: {OWN_HANDLERS}"
        shared = {name: value for source in self.given for name, value in source.imports.items()}
        for source in [*self.given, *self.own]:
            imports = shared | source.imports if source is self.main else source.imports
            hidden = set(defined_names(source.nodes))
            yield from failing_calls(Source(source.path, source.nodes, {name: imports[name] for name in imports.keys() - hidden}))


def failing_calls(source: Source) -> Iterator[str]:
    for node in source.nodes:
        match node:
            case ast.Name() | ast.Attribute() if (name := source.full_name(node)) and name.startswith("sim."):
                if (call := name.removeprefix("sim.")) in UNAVAILABLE:
                    yield f"{source.path}:{node.lineno}: {call} exists only in Netsplit's simulator, so it will raise an error here."
            case ast.FunctionDef() if is_handler(source, node):
                for inner in ast.walk(node):
                    if isinstance(inner, ast.Call) and source.full_name(inner.func) == "asyncio.run":
                        yield f"{source.path}:{inner.lineno}: {RUN_IN_HANDLER}"


def is_handler(source: Source, function: ast.FunctionDef) -> bool:
    parts = (part for decorator in function.decorator_list for part in ast.walk(decorator))
    return any(source.full_name(part) == "sim.node" for part in parts)
