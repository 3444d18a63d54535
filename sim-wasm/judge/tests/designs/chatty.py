"""n3 is the leader and sends many heartbeats. It keeps the value in a file."""
from sim import disk, every, node, reply, send


def beat():
    if node.id == "n3":
        for peer in node.peers * 25:
            send(peer, {"type": "beat"})


every(20, beat)
node.on("beat")(lambda msg: None)
node.on("topology")(lambda msg: reply(msg, {"type": "topology_ok"}))


@node.on("write")
async def on_write(msg):
    if node.id != "n3":
        return reply(msg, {"type": "error", "code": 11})
    disk.write("value", str(msg["body"]["value"]))
    await disk.sync("value")
    reply(msg, {"type": "write_ok"})


@node.on("read")
def on_read(msg):
    if node.id != "n3":
        return reply(msg, {"type": "error", "code": 11})
    reply(msg, {"type": "read_ok", "value": int(disk.read("value")) if disk.exists("value") else None})
