"""Your own node.

This one is a store that copies writes to its peers.
Split the network, and send a write to each side.
Do the nodes agree after you heal it? The workload
lin-kv checks whether clients can tell.
"""

from sim import node, reply, send

data: dict = {}


def publish(key: object, value: object) -> None:
    data[str(key)] = value
    entry = {"key": key, "value": value}
    for peer in node.peers:
        send(peer, {"type": "copy", **entry})


@node.on("write")
def write(msg: dict) -> None:
    publish(msg["body"]["key"], msg["body"]["value"])
    reply(msg, {"type": "write_ok"})


@node.on("copy")
def store(msg: dict) -> None:
    data[str(msg["body"]["key"])] = msg["body"]["value"]


@node.on("read")
def read(msg: dict) -> None:
    value = data.get(str(msg["body"]["key"]))
    reply(msg, {"type": "read_ok", "value": value})


@node.on("cas")
def compare_and_set(msg: dict) -> None:
    body = msg["body"]
    if data.get(str(body["key"])) != body["from"]:
        # Error 22 means that a precondition failed.
        reply(msg, {"type": "error", "code": 22})
        return
    publish(body["key"], body["to"])
    reply(msg, {"type": "cas_ok"})


@node.view
def view() -> dict:
    """The cluster view shows these fields on the node."""
    return data
