"""Keeps the promises of `disk` on a real file system."""
import errno
import os
import sys
from io import FileIO
from pathlib import Path

from . import names
from .process import Refusal

folder: Path | None = None


def mount(path: Path) -> None:
    """A killed process leaves unsynced writes in the system's cache. Its successor trusts all that it reads, so they are synced."""
    global folder
    try:
        path.mkdir(parents=True, exist_ok=True)
        # A relative path stays with this cluster if another folder takes the place of its own.
        folder = path
        rename_old_files(path)
        for file in filter(names.name_of, path.iterdir()):
            sync_and_close(os.open(file, os.O_RDWR))
        for level in (path, *path.resolve().parents[:2]):
            sync_folder(level)
    except OSError as error:
        raise Refusal(f"The node can't keep its files in {path}: {error.strerror}.") from None


def rename_old_files(path: Path) -> None:
    """A crash can interrupt this at any point, and the next start goes on."""
    is_old_folder = not (path / names.FORMAT_FILE).exists()
    for file in list(path.iterdir()):
        name = names.old_name_of(file, is_old_folder)
        if name is not None and not path_of(name).exists():
            file.rename(path_to_create(name))
    if is_old_folder:
        sync_folder(path)
        (path / names.FORMAT_FILE).touch()


def root() -> Path:
    if folder is None:
        raise RuntimeError("this process has no disk. Start the program with: python3 -m sim cluster")
    return folder


def path_of(name: str) -> Path:
    """Any name stays inside the node's folder, even one with `/` or `..`."""
    if not isinstance(name, str):
        raise TypeError(f"the name of a file must be text, but it is {name!r}")
    return root() / names.stored_name(name)


def path_to_create(name: str) -> Path:
    """A long name is durable before its file exists."""
    path = path_of(name)
    if (label := names.label_of(path)) and not path.exists():
        overwrite(label, name.encode(), 0)
        sync_and_close(os.open(label, os.O_RDWR))
    return path


def remove_label(path: Path) -> None:
    if (label := names.label_of(path)) and not path.exists():
        label.unlink(missing_ok=True)


def sync_and_close(descriptor: int) -> None:
    try:
        if not has_flushed_drive(descriptor):
            os.fsync(descriptor)
    finally:
        os.close(descriptor)


def has_flushed_drive(descriptor: int) -> bool:
    """On macOS, fsync leaves the data in the drive's cache. But a network share refuses the stronger call."""
    if sys.platform != "darwin":
        return False
    import fcntl
    try:
        fcntl.fcntl(descriptor, fcntl.F_FULLFSYNC)
    except OSError as error:
        if error.errno in (errno.ENOTSUP, errno.EOPNOTSUPP, errno.EINVAL, errno.ENOTTY):
            return False
        raise
    return True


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
