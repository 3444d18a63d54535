"""Prepares the output of a command, and the input of a node that has no keyboard."""
import io
import sys
from typing import NoReturn, TextIO

from .process import log


def unbuffer_output(encoding: str | None) -> None:
    """A line appears at once, and a character that the encoding lacks is escaped. `None` keeps the terminal's encoding."""
    def reopen(stream: TextIO) -> TextIO:
        raw = open(stream.fileno(), "wb", buffering=0, closefd=False)
        return io.TextIOWrapper(raw, encoding or stream.encoding, "backslashreplace", write_through=True)

    sys.stdout, sys.stderr = reopen(sys.stdout), reopen(sys.stderr)


class MissingKeyboard(io.RawIOBase):
    def __init__(self, name: str) -> None:
        self.advice = f"this node has no keyboard. Start it in a terminal of its own: python3 -m sim node {name}"

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: object, /) -> NoReturn:
        raise RuntimeError(self.advice)


def remove_keyboard(name: str) -> None:
    """The real input belongs to the parent process, so `input` and the debugger would wait for ever."""
    keyboard = MissingKeyboard(name)
    sys.stdin = io.TextIOWrapper(io.BufferedReader(keyboard), "utf-8")
    sys.breakpointhook = lambda *arguments, **options: log(f"Skipped breakpoint(), because {keyboard.advice}")
