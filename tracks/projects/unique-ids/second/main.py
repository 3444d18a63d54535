"""IDs from a hybrid logical clock, which is saved with group commit.

A node's counter grows by one per ID, and never stays behind the wall clock in
microseconds. The node reserves nothing ahead. It saves the counter once for all
waiting requests, and then responds. Two files take turns, so a torn write can
only damage the older one.
"""
import zlib

from sim import clock, disk, node, pack, reply, unpack

MAX_NODES = 12

counter = 0
# The first file holds the older counter, so it is the next to be overwritten.
files = ["counter-a", "counter-b"]
waiting: list[dict] = []
saving = False


def encode(number: int) -> bytes:
    data = pack(number, 8)
    return data + pack(zlib.crc32(data), 4)


def load(name: str) -> int:
    """A missing or damaged file counts as 0."""
    record = disk.read_bytes(name) if disk.exists(name) else b""
    if len(record) != 12 or record[8:] != pack(zlib.crc32(record[:8]), 4):
        return 0
    return unpack(record[:8])


@node.start
def recover() -> None:
    global counter
    files.sort(key=load)
    counter = load(files[1])


async def serve(requests: list[dict]) -> None:
    global counter
    first = max(counter + 1, clock() * 1000)
    counter = first + len(requests) - 1
    disk.write(files[0], encode(counter))
    await disk.sync(files[0])
    files.reverse()
    index = int(node.id[1:]) - 1
    for number, msg in enumerate(requests, first):
        reply(msg, {"type": "generate_ok", "id": number * MAX_NODES + index})


@node.on("generate")
async def generate(msg: dict) -> None:
    global saving
    waiting.append(msg)
    if saving:
        return
    saving = True
    while waiting:
        requests = list(waiting)
        waiting.clear()
        await serve(requests)
    saving = False
