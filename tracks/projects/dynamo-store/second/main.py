"""A Dynamo-style store without version vectors, a ring, hints or Merkle trees.

Each key is an observed-remove set: every value has a random tag, and a context lists
the tags that a client has seen (records.py). Rendezvous hashing chooses a key's three
owners (placement.py). Every node follows the change feeds of all others, and that one
mechanism does all repair and moves data to a new node (feed.py).
"""
import feed
import records
from placement import COPIES, members, ranking
from sim import after, crypto, mailbox, node, reply, rpc

QUORUM = 2
TIMEOUT_MS = 150

UNAVAILABLE = {"type": "error", "code": 11}
OUTCOME_UNKNOWN = {"type": "error", "code": 13}


@node.start
def start() -> None:
    records.recover()
    feed.start()


async def ask(targets: list[str], body: dict, needed: int) -> list[dict]:
    """Ask all targets at once. Return `needed` responses, or fewer after the timeout."""
    inbox = mailbox()

    def call(target: str) -> None:
        async def run() -> None:
            try:
                inbox.put(await rpc(target, body, timeout=TIMEOUT_MS))
            except TimeoutError:
                inbox.put(None)

        after(0, run)

    for target in targets:
        call(target)
    responses = []
    for _ in targets:
        response = await inbox.take()
        if response is not None:
            responses.append(response)
        if len(responses) == needed:
            break
    return responses


async def ask_quorum(body: dict) -> list[dict] | None:
    """Ask the key's owners, and the other nodes only if too few owners respond."""
    nodes = ranking(body["key"])
    quorum = min(QUORUM, len(members))
    responses = await ask(nodes[:COPIES], body, quorum)
    if len(responses) < quorum:
        responses += await ask(nodes[COPIES:], body, quorum - len(responses))
    return responses if len(responses) == quorum else None


@node.on("get")
async def on_get(msg: dict) -> None:
    responses = await ask_quorum({"type": "load", "key": msg["body"]["key"]})
    if responses is None:
        reply(msg, UNAVAILABLE)
        return
    record = records.EMPTY
    for response in responses:
        record = records.merge(record, response["record"])
    reply(msg, {"type": "get_ok", "values": list(record["live"].values()), "context": list(record["live"])})


@node.on("put")
async def on_put(msg: dict) -> None:
    body = msg["body"]
    tag = crypto.hex(crypto.random_bytes(6))
    record = {"live": {tag: body["value"]}, "dead": body.get("context") or []}
    responses = await ask_quorum({"type": "save", "key": body["key"], "record": record})
    reply(msg, OUTCOME_UNKNOWN if responses is None else {"type": "put_ok"})


@node.on("load")
def on_load(msg: dict) -> None:
    reply(msg, {"type": "load_ok", "record": records.by_key.get(msg["body"]["key"], records.EMPTY)})


@node.on("save")
async def on_save(msg: dict) -> None:
    records.add(msg["body"]["key"], msg["body"]["record"])
    await records.sync()
    reply(msg, {"type": "save_ok"})
