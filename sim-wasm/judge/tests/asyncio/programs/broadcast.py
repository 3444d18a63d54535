# A broadcast node that uses Maelstrom's library.
import asyncio

from maelstrom import Node

node = Node()
known = set()
outboxes = {}


async def deliver(peer, outbox):
    while True:
        batch = [await outbox.get()]
        while not outbox.empty():
            batch.append(outbox.get_nowait())
        while (await node.rpc(peer, {"type": "gossip", "messages": batch}))["type"] == "error":
            await node.log("retrying", peer)


def start():
    for peer in node.node_ids:
        if peer != node.node_id:
            outboxes[peer] = asyncio.Queue()
            node.spawn(deliver(peer, outboxes[peer]))


@node.handler
async def topology(request):
    return {"type": "topology_ok"}


@node.handler
async def broadcast(request):
    known.add(request.body["message"])
    for outbox in outboxes.values():
        outbox.put_nowait(request.body["message"])
    return {"type": "broadcast_ok"}


@node.handler
async def gossip(request):
    known.update(request.body["messages"])
    return {"type": "gossip_ok"}


@node.handler
async def read(request):
    return {"type": "read_ok", "messages": sorted(known)}


node.run(start)
