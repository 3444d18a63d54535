# A node program: a chunk server with one file per chunk. It reports new copies to the master n1.
from sim import disk, node, reply, send, sleep

TRANSFER_MS = 60


@node.on("put")
async def put(msg: dict) -> None:
    disk.write(msg["body"]["chunk"], msg["body"]["data"])
    await disk.sync(msg["body"]["chunk"])
    reply(msg, {"type": "put_ok"})


@node.on("get")
def get(msg: dict) -> None:
    if disk.exists(msg["body"]["chunk"]):
        reply(msg, {"type": "get_ok", "data": disk.read(msg["body"]["chunk"])})
    else:
        reply(msg, {"type": "error", "code": 20})


@node.on("copy")
async def copy(msg: dict) -> None:
    chunk = msg["body"]["chunk"]
    if disk.exists(chunk):
        await sleep(TRANSFER_MS)
        send(msg["body"]["target"], {"type": "store", "chunks": {chunk: disk.read(chunk)}})


@node.on("store")
async def store(msg: dict) -> None:
    for chunk, data in msg["body"]["chunks"].items():
        disk.write(chunk, data)
        await disk.sync(chunk)
    send("n1", {"type": "report", "chunks": list(msg["body"]["chunks"])})
