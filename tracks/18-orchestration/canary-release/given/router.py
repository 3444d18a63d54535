"""Routes batches of users, and keeps the weight in lin-kv."""
import hashlib
import random

from sim import node, reply, rpc

STEPS = [10, 25, 50, 100]
MIN_REQUESTS = 50
TOLERANCE = 0.05

weight = 0


async def read_weight() -> None:
    global weight
    weight = (await rpc("lin-kv", {"type": "read", "key": "weight"}))["value"]


@node.on("route")
async def on_route(msg: dict) -> None:
    await read_weight()
    new = [u for u in msg["body"]["users"] if route(u, weight) == "new"]
    reply(msg, {"type": "route_ok", "new": new})


@node.on("report")
async def on_report(msg: dict) -> None:
    global weight
    await read_weight()
    result = weight  # Another request can change `weight` during the write.
    if 0 < weight < 100:
        result = next_weight(weight, msg["body"]["old"], msg["body"]["new"])
        weight = result
        body = {"type": "write", "key": "weight", "value": weight}
        await rpc("lin-kv", body)
    reply(msg, {"type": "report_ok", "weight": result})
