"""Each node owns a share of the total, and resends it until every peer has saved it."""
import asyncio
import json

from sim import disk, every, node, reply, send

MAX_RECORDS = 40
Share = tuple[int, int]  # The version and the sum.

latest: dict[str, Share] = {}  # This includes changes that aren't synced yet.
saved: dict[str, Share] = {}
acked: dict[str, int] = {}  # The version of our share that each peer has saved.
records = 0
disk_lock = asyncio.Lock()


def share(shares: dict[str, Share], owner: str) -> Share:
    return shares.get(owner, (0, 0))


@node.start
def recover() -> None:
    global records
    for line in disk.read_lines("journal"):
        records += 1
        for owner, (version, total) in json.loads(line).items():
            saved[owner] = (version, total)
    latest.update(saved)
    every(1000, push)


async def save() -> None:
    """Returns when all earlier changes are durable. One sync serves many callers."""
    global records
    async with disk_lock:
        state = dict(latest)
        changes = {owner: new for owner, new in state.items() if new != share(saved, owner)}
        if not changes:
            return
        if records < MAX_RECORDS:
            disk.append("journal", json.dumps(changes) + "\n")
            await disk.sync("journal")
            records += 1
        else:
            disk.write("journal.new", json.dumps(state) + "\n")
            await disk.sync("journal.new")
            disk.rename("journal.new", "journal")
            records = 1
        saved.update(changes)


@node.on("add")
async def on_add(msg: dict) -> None:
    version, total = share(latest, node.id)
    latest[node.id] = (version + 1, total + msg["body"]["delta"])
    await save()
    reply(msg, {"type": "add_ok"})


@node.on("read")
def on_read(msg: dict) -> None:
    reply(msg, {"type": "read_ok", "value": sum(total for _, total in saved.values())})


def push() -> None:
    version, total = share(saved, node.id)
    for peer in node.peers:
        if acked.get(peer, 0) < version:
            send(peer, {"type": "share", "v": version, "sum": total})


@node.on("share")
async def on_share(msg: dict) -> None:
    owner, body = msg["src"], msg["body"]
    if body["v"] > share(latest, owner)[0]:
        latest[owner] = (body["v"], body["sum"])
    await save()
    send(owner, {"type": "ack", "v": body["v"]})


@node.on("ack")
def on_ack(msg: dict) -> None:
    peer = msg["src"]
    acked[peer] = max(acked.get(peer, 0), msg["body"]["v"])
