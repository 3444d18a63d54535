"""Passes each value on to the neighbours once."""
from sim import node, reply, send

values, neighbours = [], []


@node.on("topology")
def topology(msg):
    neighbours.extend(msg["body"]["topology"][node.id])
    reply(msg, {"type": "topology_ok"})


@node.on("read")
def read(msg):
    reply(msg, {"type": "read_ok", "messages": values})


@node.on("broadcast")
def broadcast(msg):
    copy(msg)
    reply(msg, {"type": "broadcast_ok"})


@node.on("copy")
def copy(msg):
    value = msg["body"]["message"]
    if value not in values:
        values.append(value)
        for neighbour in neighbours:
            if neighbour != msg["src"]:
                send(neighbour, {"type": "copy", "message": value})
