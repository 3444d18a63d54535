"""A file of records with checksums, which a checkpoint replaces when it grows."""
import json
import zlib
from collections.abc import Callable

from sim import disk, mailbox

FILE = "journal"
DRAFT = "journal.draft"
MIN_LIMIT_BYTES = 10_000


def checksum(text: str) -> str:
    return f"{zlib.crc32(text.encode()):08x}"


def encode(record: dict) -> str:
    text = json.dumps(record)
    return f"{checksum(text)} {text}\n"


def read_records() -> list[dict]:
    """Return the records up to the first one that a crash has torn."""
    records = []
    for line in disk.read_lines(FILE):
        if line[:8] != checksum(line[9:]):
            break
        records.append(json.loads(line[9:]))
    return records


class Journal:
    def __init__(self, checkpoint: Callable[[], dict]) -> None:
        """`checkpoint` returns one record that can replace all records so far."""
        self.checkpoint = checkpoint
        self.unwritten = ""
        self.limit = MIN_LIMIT_BYTES
        # The file may end in a torn record, so nothing can be appended to it.
        self.needs_checkpoint = True
        # The mailbox is a lock: it is empty while a sync is under way.
        self.idle = mailbox()
        self.idle.put(True)

    def append(self, record: dict) -> None:
        self.unwritten += encode(record)

    async def sync(self) -> None:
        """Wait until all records so far are durable."""
        await self.idle.take()
        lines, self.unwritten = self.unwritten, ""
        if self.needs_checkpoint or disk.size(FILE) + len(lines) > self.limit:
            await self.write_checkpoint()
        elif lines:
            disk.append(FILE, lines)
            await disk.sync(FILE)
        self.idle.put(True)

    async def write_checkpoint(self) -> None:
        self.needs_checkpoint = False
        line = encode(self.checkpoint())
        self.limit = max(MIN_LIMIT_BYTES, 2 * len(line))
        disk.write(DRAFT, line)
        await disk.sync(DRAFT)
        disk.rename(DRAFT, FILE)
