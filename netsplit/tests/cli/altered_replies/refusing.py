# A `reply` that refuses some requests of clients. The test adds `is_refused` and `IS_SILENT`.
from sim import disk, node
from sim import reply as send_reply

HAS_RESTARTED = bool(disk.list())


def reply(msg: dict, body: dict) -> None:
    if msg["src"] in node.ids or not is_refused(msg["body"]):
        send_reply(msg, body)
    elif not IS_SILENT:
        # This error promises nothing, so only a demand for progress can object.
        send_reply(msg, {"type": "error", "code": 13})
