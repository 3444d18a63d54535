"""n1 is the leader and sends nothing to its peers. It keeps the values in a log."""
from sim import node, reply
from store import Store

LEADERS = ["n1"]
store = Store()
node.start(store.recover)
node.on("topology")(lambda msg: reply(msg, {"type": "topology_ok"}))


@node.on("write")
async def on_write(msg):
    if node.id not in LEADERS:
        return reply(msg, {"type": "error", "code": 11})
    await store.put(msg["body"]["value"])
    reply(msg, {"type": "write_ok"})


@node.on("read")
def on_read(msg):
    reply(msg, {"type": "read_ok", "value": store.get()} if node.id in LEADERS else {"type": "error", "code": 11})


# file: store.py
from sim import disk


class Store:
    def __init__(self):
        self.value = None

    def recover(self):
        if disk.exists("log"):
            self.value = int(disk.read("log").split()[-1])

    async def put(self, value):
        self.value = value
        disk.append("log", f"{value} ")
        await disk.sync("log")

    def get(self):
        return self.value
