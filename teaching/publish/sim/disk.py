"""The node's files. Their names are durable at once, and their content after `await disk.sync(name)`."""
import asyncio
import builtins
import os
from concurrent.futures import ThreadPoolExecutor
from urllib.parse import unquote

from .aliases import Data, Pending
from .encoding import as_bytes
from .files import overwrite, path_of, root, sync_and_close, sync_folder
from .process import loop, result_of

# As in the simulator, syncs end in the order in which they began.
_syncs = ThreadPoolExecutor(max_workers=1)


def _position(number: int) -> int:
    if number < 0:
        raise ValueError(f"positions and lengths count from 0, but got {number}")
    return number


def append(name: str, data: Data) -> None:
    """Adds data at the end of a file, and creates the file if needed."""
    write(name, data, at=size(name) if exists(name) else 0)


def write(name: str, data: Data, at: int | None = None) -> None:
    """Replaces a file's content, or overwrites it from byte `at` on. Creates the file if needed."""
    content = as_bytes(data)
    overwrite(path_of(name), content, _position(at or 0))
    if at is None:
        truncate(name, len(content))


def read(name: str, at: int = 0, length: int | None = None) -> str:
    """Returns `length` bytes from byte `at` on as text, or fewer at the end of the file."""
    return read_bytes(name, at, length).decode(errors="replace")


def read_bytes(name: str, at: int = 0, length: int | None = None) -> bytes:
    with path_of(name).open("rb") as file:
        file.seek(_position(at))
        return file.read() if length is None else file.read(_position(length))


def read_lines(name: str) -> builtins.list[str]:
    """Returns the lines without their ends, or [] for a missing file. After a crash, the last one may be incomplete."""
    lines = read(name).replace("\r\n", "\n").split("\n") if exists(name) else [""]
    return lines if lines[-1] else lines[:-1]


def exists(name: str) -> bool:
    return path_of(name).exists()


def size(name: str) -> int:
    return path_of(name).stat().st_size


def truncate(name: str, length: int = 0) -> None:
    """Cuts a file off after `length` bytes. A shorter file stays as it is."""
    if _position(length) < size(name):
        os.truncate(path_of(name), length)


def rename(name: str, to: str) -> None:
    """Replaces the file that had the new name. The content is durable only if it was synced."""
    path_of(name).replace(path_of(to))
    sync_folder(root())


def delete(name: str) -> None:
    path_of(name).unlink()
    sync_folder(root())


def list() -> builtins.list[str]:
    """Returns the names of all files, sorted."""
    return sorted(unquote(path.name) for path in root().iterdir())


def sync(name: str) -> Pending[None]:
    """Waits until the file's present content would survive a power cut. Other handlers run meanwhile."""
    descriptor = os.open(path_of(name), os.O_RDWR)
    return result_of(asyncio.shield(loop.run_in_executor(_syncs, sync_and_close, descriptor)))
