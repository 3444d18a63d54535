"""This broker's copy of the journal, in memory and on disk.

An entry is {"epoch": ..., "request": ...}. Each line of the file has a checksum and says "from this position on,
the entries are these". So the file only grows, even when a new leader replaces entries.
"""

import json
import zlib

from sim import crypto, disk, node

FILE = "journal"

entries: list[dict] = []
writes = 0
synced_writes = 0


def checksum(data: bytes) -> bytes:
    return f"{zlib.crc32(data):08x}".encode()


def write(position: int, new_entries: list[dict]) -> None:
    global writes
    data = json.dumps([position, new_entries]).encode()
    disk.append(FILE, checksum(data) + data + b"\n")
    entries[position:] = new_entries
    writes += 1


async def sync() -> None:
    """Waits until everything that was written before the call is safe."""
    global synced_writes
    target = writes
    if synced_writes < target:
        await disk.sync(FILE)
        synced_writes = max(synced_writes, target)


def epoch_before(position: int) -> int:
    return entries[position - 1]["epoch"] if position > 0 else 0


async def recover() -> None:
    if not disk.exists(FILE):
        return
    valid_bytes = 0
    for line in disk.read_bytes(FILE).split(b"\n")[:-1]:
        if line[:8] != checksum(line[8:]):
            break
        position, new_entries = json.loads(line[8:])
        entries[position:] = new_entries
        valid_bytes += len(line) + 1
    # A torn write must go, or it would hide all later lines from the next recovery.
    disk.truncate(FILE, valid_bytes)
    await disk.sync(FILE)


async def load_disk_id() -> str:
    """A name for this disk. A broker that loses its disk gets a new one, so nobody mistakes it for a full copy."""
    if not disk.exists("id"):
        disk.write("id.new", f"{node.id}-{crypto.hex(crypto.random_bytes(4))}")
        await disk.sync("id.new")
        disk.rename("id.new", "id")
    return disk.read("id")
