"""Runs a program as the simulator does: its files share their names, hide standard modules, and keep annotations as text."""
import __future__
import sys
import threading
import traceback
from importlib.machinery import FileFinder, ModuleSpec, PathFinder, SourceFileLoader
from pathlib import Path
from types import CodeType, ModuleType
from typing import NoReturn

from . import adaptations, maelstrom, streams
from .event_loop import loop
from .process import Refusal, end, log, print_error, program_frames
from .sources import Program

SIMULATED_VERSION = (3, 14)
# A top level that takes longer gets a note.
LOAD_SECONDS = 3


def compile_file(path: str) -> CodeType:
    """Before Python 3.14, an annotation couldn't name a class that is defined later."""
    source = Path(path).read_bytes()
    if b"\0" in source:
        raise Refusal(f"{path} isn't UTF-8. Save it with that encoding.")
    return compile(source, path, "exec", flags=__future__.annotations.compiler_flag)


class OwnFileLoader(SourceFileLoader):
    def get_code(self, fullname: str) -> CodeType:
        return compile_file(self.path)


class OwnFilesFirst:
    """Only the files that the program imports hide other modules, so a stray `random.py` does no harm."""

    def __init__(self, names: set[str], folder: Path) -> None:
        self.names, self.folder = names, folder

    def find_spec(self, fullname: str, path: object = None, target: object = None, /) -> ModuleSpec | None:
        return PathFinder.find_spec(fullname, [str(self.folder)]) if fullname in self.names else None


def prepare_imports(program: Program) -> None:
    def finder(path: str) -> FileFinder:
        if not Path(path).is_relative_to(folder) or "site-packages" in path:
            raise ImportError(path)
        return FileFinder(path, (OwnFileLoader, [".py"]))

    folder = program.folder.resolve()
    sys.path.append(str(folder))
    sys.path_hooks.insert(0, finder)
    sys.path_importer_cache.pop(str(folder), None)
    sys.meta_path.insert(0, OwnFilesFirst(program.module_names, folder))
    for name in [name for name in sys.modules if name.partition(".")[0] in program.module_names]:
        del sys.modules[name]
    if program.imports_library:
        sys.modules["maelstrom"] = maelstrom


def note_slow_top_level() -> None:
    frames = program_frames(traceback.extract_stack(sys._current_frames()[loop.thread]))
    for frame in frames[-1:]:
        log(f"{frame.filename}:{frame.lineno}: The top level is still running, and the node handles no messages until it ends.")
        log("To repeat something for ever, use `every(ms, function)`.")


def load(program: Program) -> None:
    """Runs the top level of each file in turn."""
    module = sys.modules["__main__"] = ModuleType("__main__")
    for source in [*program.given, program.main]:
        if not source.path.is_file():
            raise Refusal(f"The program's file {source.path} is missing.")
        module.__file__ = str(source.path)
        exec(compile_file(module.__file__), vars(module))


def run(program: Program) -> NoReturn:
    watchdog = threading.Timer(LOAD_SECONDS, note_slow_top_level)
    watchdog.start()
    loop.call_soon(watchdog.cancel)
    adaptations.install()
    if program.reads_stdin:
        streams.install()
    prepare_imports(program)
    try:
        load(program)
        while True:
            loop.run_forever()
    except (Refusal, KeyboardInterrupt):
        raise
    except SystemExit as request:
        log(f"The program has called sys.exit({request.code!r}).")
        end(request.code if isinstance(request.code, int) else int(request.code is not None))
    except BaseException as error:
        report_crash(error)
        end(1)


def report_crash(error: BaseException) -> None:
    print_error(error)
    if isinstance(error, (SyntaxError, ImportError, AttributeError)) and sys.version_info < SIMULATED_VERSION:
        own, simulated = ["{}.{}".format(*version) for version in (sys.version_info, SIMULATED_VERSION)]
        log(f"This is Python {own}, and the simulator follows {simulated}. If that line works there, try Python {simulated}.")
