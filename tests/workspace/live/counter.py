# A G-Counter. The nodes gossip rarely, so most reads during the load are stale.
from sim import every, node, reply, send

counts = {}


@node.on("add")
def add(msg):
    counts[node.id] = counts.get(node.id, 0) + msg["body"]["delta"]
    reply(msg, {"type": "add_ok"})


@node.on("read")
def read(msg):
    reply(msg, {"type": "read_ok", "value": sum(counts.values())})


@node.on("counts")
def merge(msg):
    for name, count in msg["body"]["counts"].items():
        counts[name] = max(count, counts.get(name, 0))


def gossip():
    for peer in node.peers:
        send(peer, {"type": "counts", "counts": counts})


every(2000, gossip)
