"""A stock count. n1 orders the deliveries, and every server applies
them.
"""
import json

from sim import disk, mailbox, node, reply, rpc, sleep, work

PRIMARY = "n1"
ITEM_MS = 30
CHECKPOINT_MS = 200
UNAVAILABLE = 11  # the error code for "temporarily unavailable"

log: list[list[str]] = []  # the items of each delivery
stock: dict[str, int] = {}
applied = 0  # this server's position in the log
arrivals = mailbox()


@node.start
def recover() -> None:
    global log, stock, applied
    log = [json.loads(line) for line in disk.read_lines("log")]
    if disk.exists("checkpoint"):
        applied, stock = json.loads(disk.read("checkpoint"))


async def append(entries: list[list[str]]) -> None:
    for entry in entries:
        disk.append("log", json.dumps(entry) + "\n")
    await disk.sync("log")
    log.extend(entries)
    arrivals.put(True)


@node.on("deliver")
async def on_deliver(msg: dict) -> None:
    if node.id != PRIMARY:
        return reply(msg, {"type": "error", "code": UNAVAILABLE})
    await append([msg["body"]["items"]])
    reply(msg, {"type": "deliver_ok"})


@node.on("fetch")
def on_fetch(msg: dict) -> None:
    reply(msg, {"type": "fetch_ok", "entries": log[msg["body"]["from"]:]})


@node.start
async def copy_log() -> None:
    while node.id != PRIMARY:
        request = {"type": "fetch", "from": len(log)}
        try:
            response = await rpc(PRIMARY, request, timeout=100)
        except TimeoutError:
            continue
        if response["entries"]:
            await append(response["entries"])
        await sleep(50)


async def next_entry() -> list[str]:
    global applied
    while applied == len(log):
        await arrivals.take()
    applied += 1
    return log[applied - 1]


async def new_counts(items: list[str]) -> dict[str, int]:
    counts: dict[str, int] = {}
    for item in items:
        await work(ITEM_MS)  # the cost of looking up an item
        counts[item] = counts.get(item, stock.get(item, 0)) + 1
    return counts


@node.start
async def apply_log() -> None:
    """Readers see all items of a delivery, or none."""
    while True:
        items = await next_entry()
        stock.update(await new_counts(items))


async def save_checkpoint() -> None:
    """A crash leaves the old file or the new one, never a mix."""
    disk.write("checkpoint.new", json.dumps([applied, stock]))
    await disk.sync("checkpoint.new")
    disk.rename("checkpoint.new", "checkpoint")


@node.start
async def keep_saving() -> None:
    while True:
        await sleep(CHECKPOINT_MS)
        await save_checkpoint()


@node.on("read")
def on_read(msg: dict) -> None:
    reply(msg, {"type": "read_ok", "stock": stock})


@node.view
def view() -> dict:
    picture = {"kind": "table", "title": "Stock", "differences": True,
               "rows": {node.id: {"log entries": len(log), **stock}}}
    return {"applied": applied, "picture": picture}
