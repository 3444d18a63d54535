# Waits longer and longer before it repeats a store.
from sim import sleep


async def replicate(server: str, offset: int, data: str) -> None:
    pause = 150
    while not await call(server, {"type": "store", "offset": offset, "data": data}):
        await sleep(pause)
        pause = min(2 * pause, 2000)


@node.on("append")
async def append(msg: dict) -> None:
    """Choose an offset. Respond when all three copies are durable."""
    offset, data = disk.size(CHUNK), msg["body"]["data"]
    disk.append(CHUNK, data)
    await disk.sync(CHUNK)
    await gather(*[replicate(peer, offset, data) for peer in node.peers])
    reply(msg, {"type": "append_ok", "offset": offset})


@node.on("store")
async def store(msg: dict) -> None:
    """Write the record at its offset. Respond when it is durable."""
    disk.write(CHUNK, msg["body"]["data"], at=msg["body"]["offset"])
    await disk.sync(CHUNK)
    reply(msg, {"type": "store_ok"})
