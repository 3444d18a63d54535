"""The part of Raft's state that survives a crash: the term, the vote, the snapshot and the log entries after it.

All of it is in one write-ahead log, a file with one checksummed record per change. A change is visible in memory at
once, and is on disk when `flush` returns. Handlers that flush at the same time share one sync (group commit).
"""
import binascii
import json

from sim import disk, mailbox

FILE, NEW_FILE = "log", "log.new"
COMPACT_BYTES = 8000


def encode(record: list) -> str:
    text = json.dumps(record)
    return f"{binascii.crc32(text.encode())} {text}"


def decode(line: str) -> list | None:
    """Returns None for a record that a crash has torn."""
    checksum, _, text = line.partition(" ")
    return json.loads(text) if checksum == str(binascii.crc32(text.encode())) else None


class Storage:
    def __init__(self) -> None:
        self.term = 0
        self.vote: str | None = None
        # The snapshot is the state machine as JSON. It replaces all entries up to snapshot_index.
        self.snapshot = ""
        self.snapshot_index = 0
        self.snapshot_term = 0
        self.entries: list[list] = []  # [term, command]
        self.last_index = 0

        self.unsaved: list[str] = []
        self.changes = 0
        self.saved_changes = 0
        self.bytes_since_snapshot = 0
        self.must_rewrite = False
        self.is_saving = False
        self.waiters: list = []

    def term_at(self, index: int) -> int:
        position = index - self.snapshot_index - 1
        return self.entries[position][0] if position >= 0 else self.snapshot_term

    def command_at(self, index: int) -> dict | None:
        return self.entries[index - self.snapshot_index - 1][1]

    def entries_after(self, index: int) -> list[list]:
        return self.entries[index - self.snapshot_index:]

    def has(self, index: int, term: int) -> bool:
        """A snapshot holds only committed entries, and those are the same on every node."""
        return index <= self.snapshot_index or (index <= self.last_index and self.term_at(index) == term)

    def needs_snapshot(self) -> bool:
        # A large snapshot is expensive to write, so the log may grow to the same size first.
        return self.bytes_since_snapshot > max(COMPACT_BYTES, len(self.snapshot))

    def set_vote(self, term: int, vote: str | None) -> None:
        self.change(["vote", term, vote])

    def set_entries(self, after: int, entries: list[list]) -> None:
        """Replaces everything after this index."""
        self.change(["entries", after, entries])

    def set_snapshot(self, index: int, term: int, snapshot: str) -> None:
        kept = self.entries_after(index) if self.has(index, term) else []
        self.replay(["snapshot", index, term, snapshot])
        self.replay(["entries", index, kept])
        self.changes += 1
        self.bytes_since_snapshot = 0
        self.must_rewrite = True

    def change(self, record: list) -> None:
        self.replay(record)
        line = encode(record)
        self.unsaved.append(line)
        self.changes += 1
        self.bytes_since_snapshot += len(line)

    def replay(self, record: list) -> None:
        if record[0] == "vote":
            _, self.term, self.vote = record
        elif record[0] == "snapshot":
            _, self.snapshot_index, self.snapshot_term, self.snapshot = record
        else:
            _, after, entries = record
            self.entries = self.entries[:after - self.snapshot_index] + entries
            self.last_index = after + len(entries)

    def recover(self) -> None:
        for line in disk.read_lines(FILE):
            record = decode(line)
            if record is None:
                break
            self.replay(record)
            self.bytes_since_snapshot += len(line)
        # The file may end in a torn record, which would hide every record that is appended after it.
        self.must_rewrite = True

    async def flush(self) -> None:
        """Returns when all changes so far are on disk."""
        wanted = self.changes
        while self.saved_changes < wanted:
            if self.is_saving:
                box = mailbox()
                self.waiters.append(box)
                await box.take()
            else:
                await self.save()

    async def save(self) -> None:
        changes, lines = self.changes, self.unsaved
        self.is_saving, self.unsaved = True, []
        if self.must_rewrite:
            await self.rewrite()
        else:
            disk.append(FILE, "\n".join(lines) + "\n")
            await disk.sync(FILE)
        self.is_saving, self.saved_changes = False, changes
        for box in self.waiters:
            box.put(None)
        self.waiters = []

    async def rewrite(self) -> None:
        """Writes a new file, so that a crash leaves either the old state or the new one."""
        self.must_rewrite = False
        records = [
            ["vote", self.term, self.vote],
            ["snapshot", self.snapshot_index, self.snapshot_term, self.snapshot],
            ["entries", self.snapshot_index, self.entries],
        ]
        disk.write(NEW_FILE, "".join([encode(record) + "\n" for record in records]))
        await disk.sync(NEW_FILE)
        disk.rename(NEW_FILE, FILE)
