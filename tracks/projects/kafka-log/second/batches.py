"""Batches of requests, on the brokers' disks.

A batch never changes and has a random ID, so its copies can't conflict.
"""
import json
import zlib

from sim import crypto, disk, mailbox, node, reply, rpc, send

JOURNAL = "batches"
TIMEOUT_MS = 60
ATTEMPTS = 4
FETCH_LIMIT = 40

stored: dict[str, list[dict]] = {}
acknowledged = mailbox()


def checksum(data: bytes) -> bytes:
    return f"{zlib.crc32(data):08x}".encode()


@node.start
def recover() -> None:
    disk.append(JOURNAL, "")  # creates the file
    intact = 0
    for line in disk.read_bytes(JOURNAL).split(b"\n")[:-1]:
        if line[:8] != checksum(line[8:]):
            break
        stored.update(json.loads(line[8:].decode()))
        intact += len(line) + 1
    # A torn write would otherwise hide all later records from the next recovery.
    disk.truncate(JOURNAL, intact)


async def save(batches: dict[str, list[dict]]) -> None:
    data = json.dumps(batches).encode()
    disk.append(JOURNAL, checksum(data) + data + b"\n")
    stored.update(batches)
    await disk.sync(JOURNAL)


async def create(batch: list[dict]) -> str:
    """Save a batch here and on at least one other broker, and return its ID."""
    batch_id = crypto.hex(crypto.random_bytes(6))
    await save({batch_id: batch})
    if node.peers:
        await replicate(batch_id)
    return batch_id


async def replicate(batch_id: str) -> None:
    for _ in range(ATTEMPTS):
        for peer in node.peers:
            send(peer, {"type": "copy", "id": batch_id, "batch": stored[batch_id]})
        try:
            while await acknowledged.take(timeout=TIMEOUT_MS) != batch_id:
                pass  # This acknowledgement is for an earlier batch.
            return
        except TimeoutError:
            continue
    raise TimeoutError("No other broker saved the batch.")


@node.on("copy")
async def on_copy(msg: dict) -> None:
    body = msg["body"]
    await save({body["id"]: body["batch"]})
    send(msg["src"], {"type": "copied", "id": body["id"]})


@node.on("copied")
def on_copied(msg: dict) -> None:
    acknowledged.put(msg["body"]["id"])


def missing(ids: list[str]) -> list[str]:
    return [batch_id for batch_id in ids if batch_id not in stored]


async def fetch(ids: list[str]) -> None:
    """Get the batches that this broker lacks. This also refills a lost disk."""
    for peer in node.peers * ATTEMPTS:
        while missing(ids):
            request = {"type": "fetch", "ids": missing(ids)}
            try:
                response = await rpc(peer, request, timeout=TIMEOUT_MS)
            except TimeoutError:
                break
            if not response["batches"]:
                break
            await save(response["batches"])
    if missing(ids):
        raise TimeoutError("No broker sent the missing batches.")


@node.on("fetch")
def on_fetch(msg: dict) -> None:
    ids = [batch_id for batch_id in msg["body"]["ids"] if batch_id in stored]
    found = {batch_id: stored[batch_id] for batch_id in ids[:FETCH_LIMIT]}
    reply(msg, {"type": "fetch_ok", "batches": found})
