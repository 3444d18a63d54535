"""Your own node. It runs in place of the module.

This one is a store that copies writes to its peers.
Split the network, and send a write to each side.
Do the nodes agree after you heal it?
"""

from sim import node, reply, send

data: dict = {}


@node.on("write")
def write(msg: dict) -> None:
    store(msg)
    body = msg["body"]
    entry = {"key": body["key"], "value": body["value"]}
    for peer in node.peers:
        send(peer, {"type": "copy", **entry})
    reply(msg, {"type": "write_ok"})


@node.on("copy")
def store(msg: dict) -> None:
    data[str(msg["body"]["key"])] = msg["body"]["value"]


@node.on("read")
def read(msg: dict) -> None:
    value = data.get(str(msg["body"]["key"]))
    reply(msg, {"type": "read_ok", "value": value})


@node.view
def view() -> dict:
    """The picture shows these fields on the node."""
    return data
