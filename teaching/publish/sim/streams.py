"""Gives a program for Maelstrom its messages on `sys.stdin`, and sends the lines that it prints. The first read turns that on."""
import asyncio
import io
import queue
import select
import sys
import threading
import traceback
from contextlib import suppress
from typing import Any, NoReturn

from . import messages
from .encoding import encode_line
from .event_loop import loop
from .messages import node
from .process import end, log, program_frames

READ_IN_TASK = (
    "On CPython, a task that waits for sys.stdin stops the whole node.\n"
    "Read it at the top level, or with: await asyncio.to_thread(sys.stdin.readline)"
)

plain_select = select.select


class Input(io.RawIOBase):
    """A read returns at most one line, so no message hides from `select` in a buffer."""

    def __init__(self) -> None:
        self.is_open = False
        self.lines: queue.SimpleQueue[bytes] = queue.SimpleQueue()
        self.unread = memoryview(b"")
        self.has_arrived = asyncio.Event()

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any, /) -> int:
        if not self.unread:
            self.wait(None)
            self.unread = memoryview(self.lines.get())
        size = min(len(buffer), len(self.unread))
        buffer[:size], self.unread = self.unread[:size], self.unread[size:]
        return size

    def select(self, readers: Any, writers: Any, others: Any, timeout: float | None = None, /) -> Any:
        if writers or list(readers) != [sys.stdin]:
            return plain_select(readers, writers, others, timeout)
        self.wait(timeout)
        return [] if self.lines.empty() else [sys.stdin], [], []

    def open(self) -> None:
        self.is_open = True
        body = {"type": "init", "msg_id": 1, "node_id": node.id, "node_ids": node.ids}
        self.lines.put(encode_line({"src": messages.STARTER, "dest": node.id, "body": body}))
        node.raw(self.receive)

    def receive(self, line: str) -> None:
        self.lines.put(line.encode() + b"\n")
        self.has_arrived.set()

    def wait(self, seconds: float | None) -> None:
        """Runs the node until a line arrives. Beside another thread, the node runs anyway."""
        if not self.is_open:
            self.open()
        if not self.lines.empty() or not loop.is_own_thread():
            return
        if not loop.is_running():
            self.has_arrived.clear()
            loop.run_until_complete(loop.create_hidden_task(self.arrival(seconds)))
        elif seconds != 0:
            refuse_read_in_task()

    async def arrival(self, seconds: float | None) -> None:
        with suppress(TimeoutError):
            await asyncio.wait_for(self.has_arrived.wait(), seconds)


def refuse_read_in_task() -> NoReturn:
    place = program_frames(traceback.extract_stack())[-1]
    log(f"{place.filename}:{place.lineno}: {READ_IN_TASK}")
    end(2)


class Output(io.RawIOBase):
    def __init__(self, source: Input) -> None:
        self.source, self.unfinished, self.lock = source, b"", threading.Lock()

    def writable(self) -> bool:
        return True

    def write(self, data: Any, /) -> int:
        deliver = messages.emit if self.source.is_open else log
        with self.lock:
            *lines, self.unfinished = (self.unfinished + data).split(b"\n")
            for line in filter(bytes.strip, lines):
                deliver(line.decode(errors="replace"))
        return len(data)


def install() -> None:
    source = Input()
    sys.stdin = io.TextIOWrapper(io.BufferedReader(source), "utf-8")
    sys.stdout = io.TextIOWrapper(io.BufferedWriter(Output(source)), "utf-8", "backslashreplace", line_buffering=True)
    select.select = source.select
    sys.breakpointhook = lambda *arguments, **options: log("Skipped breakpoint(), because sys.stdin carries the node's messages.")
