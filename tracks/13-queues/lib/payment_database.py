# The database of the idempotent consumer as a node's program, because a search can't have actors.
from sim import node, reply

cells = {"balance/a": 0}


@node.on("read")
def on_read(msg: dict) -> None:
    reply(msg, {"type": "read_ok", "values": {key: cells.get(key) for key in msg["body"]["keys"]}})


@node.on("write")
def on_write(msg: dict) -> None:
    if any([cells.get(key) != value for key, value in (msg["body"].get("expect") or {}).items()]):
        reply(msg, {"type": "error", "code": 22})
    else:
        cells.update(msg["body"].get("set", {}))
        reply(msg, {"type": "write_ok"})


@node.view
def view() -> dict:
    return {"balance": cells["balance/a"]}
