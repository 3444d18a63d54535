"""Turns the name that a program gives a file into a name that every file system keeps apart, and back.

A stored name has no capitals, begins with no dot, and has no space or `~`. So the files that editors and file managers leave don't count.
"""
import hashlib
import re
from pathlib import Path
from urllib.parse import quote, unquote

NAME_BYTES_MAX = 255
ESCAPED = re.compile(rb"[^a-z0-9_.-]|^\.|^(?=desktop\.ini$|(eh)?thumbs\.db$).")
# A name that is too long is stored as its hash, and a second file holds the name itself.
HASHED = re.compile(r"\+[0-9a-f]{64}")

# A folder without this file may come from version 1.0, which kept capitals, leading dots and `~`.
FORMAT_FILE = ".format=2"
FROM_OTHER_TOOLS = re.compile(
    r"\.(ds_store|directory|localized|gitkeep|gitignore|_.*|nfs[0-9a-f]+|.*\.sw.)|desktop\.ini|(eh)?thumbs\.db", re.IGNORECASE
)


def stored_name(name: str) -> str:
    escaped = ESCAPED.sub(lambda match: b"%%%02X" % ord(match[0]), name.encode()).decode()
    return escaped if 0 < len(escaped) <= NAME_BYTES_MAX else "+" + hashlib.sha256(name.encode()).hexdigest()


def label_of(path: Path) -> Path | None:
    """Returns the file that holds the name of a file with a hashed one."""
    return path.with_suffix(".name") if HASHED.fullmatch(path.name) else None


def name_of(path: Path) -> str | None:
    """Returns None for anything but a file of the node."""
    if not path.name.isascii() or not path.is_file():
        return None
    label = label_of(path)
    name = label.read_bytes().decode(errors="replace") if label and label.is_file() else unquote(path.name)
    return name if stored_name(name) == path.name else None


def old_name_of(path: Path, is_old_folder: bool) -> str | None:
    """Returns the name of a file that version 1.0 has stored in another way than today's."""
    if not path.name.isascii() or not path.is_file() or FROM_OTHER_TOOLS.fullmatch(path.name):
        return None
    if not is_old_folder and (path.name.startswith(".") or path.name.endswith("~")):
        return None
    name = unquote(path.name)
    old = quote(name, safe="") if name.strip(".") else name.replace(".", "%2E")
    return name if path.name == old != stored_name(name) else None
