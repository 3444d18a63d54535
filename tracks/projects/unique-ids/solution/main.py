"""Snowflake IDs that never go back.

An ID has three parts: 41 bits of milliseconds, 12 bits of sequence, and 10 bits for the node's number. The node's
number keeps the IDs of different nodes apart, so the nodes never send each other a message.

The first two parts together are a tick. Each new tick follows the clock, but is always larger than the one before. If the
clock jumps back, the node counts on from its last tick, and a full sequence carries over into the milliseconds.

The disk holds a limit that no tick has reached yet, and a restarted node begins there. The limit is half a second ahead,
so few requests wait for a sync, and a restart keeps the IDs within a second of the other nodes' IDs.
"""

from sim import clock, disk, mailbox, node, reply

# 41 bits of milliseconds from the start of 2020 last until 2089.
EPOCH_MS = 1_577_836_800_000
SEQUENCE_BITS = 12
NODE_BITS = 10
RESERVE_MS = 500

last_tick = 0
limit = 0
# This mailbox is a lock: it holds one token, and only the handler that has taken the token makes a tick.
turn = mailbox()
turn.put(True)


@node.start
def recover() -> None:
    global last_tick, limit
    if disk.exists("limit"):
        last_tick = limit = int(disk.read("limit"))


async def save_limit(value: int) -> None:
    """Replaces the file in one step, so that a crash leaves the old limit or the new one."""
    disk.write("limit.new", str(value))
    await disk.sync("limit.new")
    disk.rename("limit.new", "limit")


async def next_tick() -> int:
    global last_tick, limit
    last_tick = max(last_tick + 1, (clock() - EPOCH_MS) << SEQUENCE_BITS)
    if last_tick >= limit:
        limit = last_tick + (RESERVE_MS << SEQUENCE_BITS)
        await save_limit(limit)
    return last_tick


@node.on("generate")
async def generate(msg: dict) -> None:
    await turn.take()
    tick = await next_tick()
    turn.put(True)
    reply(msg, {"type": "generate_ok", "id": tick << NODE_BITS | node.ids.index(node.id)})
