"""The node's files. Their names are durable at once, and their content after `await disk.sync(name)`."""
import builtins
import os

from . import syncs
from .aliases import Data, Pending
from .arguments import lenient
from .encoding import as_bytes
from .files import overwrite, path_of, path_to_create, remove_label, root, sync_folder
from .names import name_of
from .process import result_of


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
    overwrite(path_to_create(name), content, _position(at or 0))
    if at is None:
        truncate(name, len(content))


@lenient
def read(name: str, at: int = 0, length: int | None = None) -> str:
    """Returns `length` bytes from byte `at` on as text, or fewer at the end of the file."""
    return read_bytes(name, at, length).decode(errors="replace")


@lenient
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


@lenient
def truncate(name: str, length: int = 0) -> None:
    """Cuts a file off after `length` bytes. A shorter file stays as it is."""
    if _position(length) < size(name):
        os.truncate(path_of(name), length)


def rename(name: str, to: str) -> None:
    """Replaces the file that had the new name. The content is durable only if it was synced."""
    old, new = path_of(name), path_to_create(to)
    old.replace(new)
    syncs.follow(old, new)
    sync_folder(root())
    remove_label(old)


def delete(name: str) -> None:
    path = path_of(name)
    path.unlink()
    syncs.follow(path, None)
    sync_folder(root())
    remove_label(path)


def list() -> builtins.list[str]:
    """Returns the names of all files, sorted."""
    return sorted(name for name in map(name_of, root().iterdir()) if name is not None)


def sync(name: str) -> Pending[None]:
    """Waits until the file's present content would survive a power cut. Other handlers run meanwhile."""
    size(name)  # A missing file raises its error at once.
    return result_of(syncs.start(path_of(name)))
