# A counter on seq-kv that uses Maelstrom's library.
import asyncio

from maelstrom import Error, Node

node = Node()
lock = asyncio.Lock()
own_total = 0


@node.handler
async def add(request):
    global own_total
    async with lock:
        own_total += request.body["delta"]
        await node.rpc("seq-kv", {"type": "write", "key": node.node_id, "value": own_total})
    return {"type": "add_ok"}


@node.handler
async def read(request):
    # A write of a new value makes the reads after it current.
    await node.rpc("seq-kv", {"type": "write", "key": "barrier", "value": [request.src, request.body["msg_id"]]})
    responses = await asyncio.gather(*[node.rpc("seq-kv", {"type": "read", "key": name}) for name in node.node_ids])
    totals = [0 if response.get("code") == Error.KEY_DOES_NOT_EXIST else response["value"] for response in responses]
    return {"type": "read_ok", "value": sum(totals)}


node.run()
