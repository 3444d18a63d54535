"""Keeps the promises of `disk` on a real file system."""
import os
import sys
from io import FileIO
from pathlib import Path
from urllib.parse import quote

from .process import Refusal

folder: Path | None = None


def mount(path: Path) -> None:
    """A killed process leaves unsynced writes in the system's cache. Its successor trusts all that it reads, so they are synced."""
    global folder
    try:
        path.mkdir(parents=True, exist_ok=True)
        folder = path.resolve()
        for file in filter(Path.is_file, folder.iterdir()):
            sync_and_close(os.open(file, os.O_RDWR))
        for level in (folder, *folder.parents[:2]):
            sync_folder(level)
    except OSError as error:
        raise Refusal(f"The node can't keep its files in {path}: {error.strerror}.") from None


def root() -> Path:
    if folder is None:
        raise RuntimeError("this process has no disk. Start the program with: python3 -m sim cluster")
    return folder


def path_of(name: str) -> Path:
    """Any name stays inside the node's folder, even one with `/` or `..`."""
    if not isinstance(name, str):
        raise TypeError(f"the name of a file must be text, but it is {name!r}")
    if not name:
        raise ValueError("the name of a file can't be empty")
    quoted = quote(name, safe="")
    return root() / (quoted if quoted.strip(".") else quoted.replace(".", "%2E"))


def sync_and_close(descriptor: int) -> None:
    try:
        if sys.platform == "darwin":
            # On macOS, fsync leaves the data in the drive's cache.
            import fcntl
            fcntl.fcntl(descriptor, fcntl.F_FULLFSYNC)
        else:
            os.fsync(descriptor)
    finally:
        os.close(descriptor)


def sync_folder(path: Path) -> None:
    """A new, renamed or deleted file is durable only once its folder is. Windows can't sync a folder."""
    if sys.platform != "win32":
        sync_and_close(os.open(path, os.O_RDONLY))


def overwrite(path: Path, data: bytes, at: int) -> None:
    """Writes the part that needs new room first, so that a full disk leaves the old content as it was."""
    is_new = not path.exists()
    old_size = 0 if is_new else path.stat().st_size
    overlap = max(old_size - at, 0)
    try:
        with FileIO(path, "w" if is_new else "r+") as file:
            write_all(file, data[overlap:], at + overlap)
            write_all(file, data[:overlap], at)
    except OSError as error:
        if is_new:
            path.unlink(missing_ok=True)
        else:
            os.truncate(path, old_size)
        raise OSError(error.errno, f"can't write {len(data):,} bytes to {path}: {error.strerror}") from None
    if is_new:
        sync_folder(path.parent)


def write_all(file: FileIO, data: bytes, at: int) -> None:
    file.seek(at)
    while data:
        data = data[file.write(data):]
