"""A sharded store whose groups are replicated with Raft.

- shards.py is the state machine of one group. It alone decides whether the group serves a shard.
- groups.py sends a command to any group.
- controller.py keeps the configuration in lin-kv, and moves shards. Every node can act as the controller.
- This file passes a client's request to the owner. The node's copy of the configuration is only a hint: a group
  refuses a shard that it doesn't have, and the node then fetches a newer copy.
"""
import controller
from groups import call_group
from raft import error
from shards import SHARDS, WRONG_GROUP
from sim import node, now, reply, sleep

REQUEST_MS = 450


@node.on("read")
@node.on("write")
@node.on("cas")
async def on_request(msg: dict) -> None:
    # The node repeats requests, so even those of a client without a session need an identity.
    request = {"client": f"{msg['src']} {msg['body']['msg_id']}", "seq": 1, **msg["body"]}
    reply(msg, await route(request))


async def route(request: dict) -> dict:
    deadline = now() + REQUEST_MS
    while now() < deadline:
        owner = controller.cached["owners"][request["key"] % SHARDS]
        response = await call_group(owner, request)
        if response.get("code") not in (0, 11, WRONG_GROUP):
            return response
        await sleep(30)
        await controller.fetch()
    return error(0)


@node.on("query")
async def on_query(msg: dict) -> None:
    config = await controller.fetch()
    reply(msg, {"type": "query_ok", "owners": config["owners"]} if config else error(11))


@node.on("join")
@node.on("leave")
async def on_change(msg: dict) -> None:
    reply(msg, await controller.change(msg["body"]["type"], msg["body"]["group"]))
