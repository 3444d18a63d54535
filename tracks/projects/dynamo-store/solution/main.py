"""A Dynamo-style store without a leader.

Every value gets a random ID, and a context is the list of the IDs that a client has seen (store.py).
Each key has three owners (placement.py). A request needs two nodes: two owners if they respond, and otherwise any two
(a sloppy quorum). In the background, nodes repair each other and hand keys over to their owners (repair.py).
"""

import placement
import repair
import store
from sim import after, crypto, every, mailbox, node, reply, rpc

QUORUM = 2
# This is several round trips, so in a healthy cluster the owners always respond in time.
REPLICA_TIMEOUT_MS = 100


@node.start
def start() -> None:
    placement.add_members(node.ids)
    store.recover()
    # The first round runs at once, because it also tells the others about a node that has just joined.
    after(0, repair.run_round)
    every(repair.INTERVAL_MS, repair.run_round)


@node.on("put")
async def on_put(msg: dict) -> None:
    body = msg["body"]
    value_id = crypto.hex(crypto.random_bytes(8))
    record = {"values": {value_id: body["value"]}, "replaced": body.get("context") or []}
    if await ask_quorum(body["key"], {"type": "save", "records": {body["key"]: record}}):
        reply(msg, {"type": "put_ok"})
    else:
        # One node may have saved the value, and repair will spread it, so we can't say that the put failed.
        reply(msg, {"type": "error", "code": 13, "text": "too few nodes responded"})


@node.on("get")
async def on_get(msg: dict) -> None:
    key = msg["body"]["key"]
    responses = await ask_quorum(key, {"type": "load", "key": key})
    if not responses:
        reply(msg, {"type": "error", "code": 11, "text": "too few nodes responded"})
        return
    record = store.EMPTY
    for response in responses:
        record = store.merge(record, response["record"])
    reply(msg, {"type": "get_ok", "values": list(record["values"].values()), "context": list(record["values"])})


async def ask_quorum(key: str, request: dict) -> list[dict]:
    """Returns the responses of two nodes, or none. Other nodes are asked only if too few owners respond."""
    arrivals = mailbox()

    async def ask(name: str) -> None:
        try:
            arrivals.put(await serve(request) if name == node.id else await rpc(name, request, REPLICA_TIMEOUT_MS))
        except TimeoutError:
            pass

    owners = placement.owners(key)
    fallbacks = [name for name in placement.members if name not in owners]
    responses = []
    for group in (owners, fallbacks):
        for name in group:
            after(0, lambda name=name: ask(name))
        try:
            while len(responses) < min(QUORUM, len(placement.members)):
                responses.append(await arrivals.take(timeout=REPLICA_TIMEOUT_MS))
            return responses
        except TimeoutError:
            pass
    return []


async def serve(request: dict) -> dict:
    """This node's part in a request, as one of the replicas."""
    if request["type"] == "load":
        return {"type": "load_ok", "record": store.records.get(request["key"], store.EMPTY)}
    await store.save(request["records"])
    return {"type": "save_ok"}


@node.on("load")
async def on_load(msg: dict) -> None:
    reply(msg, await serve(msg["body"]))


@node.on("save")
async def on_save(msg: dict) -> None:
    reply(msg, await serve(msg["body"]))
