"""Speaks Maelstrom's protocol: each line of stdin and stdout is a message, and the first one is `init`."""
import sys
import threading

from . import messages
from .aliases import Message
from .encoding import LINE_BYTES_MAX, decode_line
from .event_loop import loop
from .process import Refusal, end, log

# Python would hang at its exit if a thread were still reading `sys.stdin` itself.
lines = open(0, "rb", closefd=False)
output = sys.stdout.buffer


def send_line(message: Message, line: bytes) -> None:
    """Only the other end can check the name, because nodes may join later."""
    output.write(line)
    output.flush()


def read_message() -> tuple[Message, bytes] | None:
    """Returns None at the end of the input."""
    while line := lines.readline(LINE_BYTES_MAX):
        try:
            return decode_line(line), line
        except ValueError as error:
            log(f"Skipped a line: {error}." if len(line) < LINE_BYTES_MAX else f"A line may have {LINE_BYTES_MAX:,} bytes.")
    return None


def read_init() -> Message:
    match read_message():
        case ({"body": {"type": "init", "node_id": str(name), "node_ids": list(names)}} as init, _):
            messages.join(name, names, send_line)
            sys.stdout = sys.stderr
            return init
    raise Refusal("The first message must be Maelstrom's init, with node_id and node_ids.")


async def serve(init: Message) -> None:
    def read_all() -> None:
        while received := read_message():
            loop.call_soon_threadsafe(messages.receive, *received)
        # The handlers of the last messages get their turn first.
        loop.call_soon_threadsafe(loop.call_soon, end, 0)

    messages.reply(init, {"type": "init_ok"})
    # asyncio can't read stdin on Windows, or from a file.
    threading.Thread(target=read_all, daemon=True).start()
