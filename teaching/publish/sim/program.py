"""Runs a program as the simulator does: its files share their names, and annotations stay text."""
import __future__
import asyncio
import sys
from importlib.machinery import FileFinder, SourceFileLoader
from pathlib import Path
from types import CodeType, ModuleType

from .process import Refusal, end, loop, print_error


def compile_file(path: str) -> CodeType:
    """Before Python 3.14, an annotation couldn't name a class that is defined later."""
    source = Path(path).read_bytes()
    if b"\0" in source:
        raise Refusal(f"{path} isn't UTF-8. Save it with that encoding.")
    return compile(source, path, "exec", flags=__future__.annotations.compiler_flag)


class OwnFileLoader(SourceFileLoader):
    def get_code(self, fullname: str) -> CodeType:
        return compile_file(self.path)


def import_from(folder: Path) -> None:
    def finder(path: str) -> FileFinder:
        if not Path(path).is_relative_to(folder) or "site-packages" in path:
            raise ImportError(path)
        return FileFinder(path, (OwnFileLoader, [".py"]))

    sys.path.insert(0, str(folder))
    sys.path_hooks.insert(0, finder)
    sys.path_importer_cache.pop(str(folder), None)


def load(paths: list[str]) -> None:
    """Runs the top level of each file in turn. The last one is the main file."""
    import_from(Path(paths[-1]).resolve().parent)
    module = sys.modules["__main__"] = ModuleType("__main__")
    asyncio.set_event_loop(loop)
    # A second loop would stop the node's messages and timers.
    asyncio.run = lambda main, **options: loop.run_until_complete(main)
    for path in paths:
        if not Path(path).is_file():
            raise Refusal(f"The program's file {path} is missing.")
        module.__file__ = path
        try:
            exec(compile_file(path), vars(module))
        except Exception as error:
            print_error(error)
            end(1)
