"""The node program of the runs that were recorded with `scenarios.py`. It must not change."""
from sim import crypto, disk, fold, node, reply, send, sign, unfold


@node.on("spread")
def spread(msg):
    for peer in node.peers:
        send(peer, {"type": "note", "value": 7})


@node.on("note")
def ignore(msg):
    pass


@node.on("store")
async def store(msg):
    disk.append("wal", await unfold(await fold("x" * 12)))
    digest = await crypto.slow_hash("password", b"salt", 1)
    reply(msg, {"type": "store_ok", "hash": crypto.hex(digest), "signature": sign(1)})


@node.accept
async def serve(conn):
    while await conn.read():
        pass
    conn.end()
