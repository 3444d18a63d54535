# The solution: a store whose keys expire after 100 ms.
from sim import node, now, reply, send

store, opened = {}, []


@node.on("open")
def on_open(msg):
    opened.append(now())
    reply(msg, {"type": "open_ok"})


@node.on("close")
def on_close(msg):
    reply(msg, {"type": "close_ok"})


@node.on("put")
def on_put(msg):
    key = msg["body"]["key"]
    if key in store:
        send(msg["src"], {"type": "changed", "key": key})
    store[key] = (msg["body"]["value"], now() + 100)
    reply(msg, {"type": "put_ok"})


@node.on("get")
def on_get(msg):
    value, expiry = store.get(msg["body"]["key"], (None, -1))
    if now() < expiry:
        reply(msg, {"type": "get_ok", "value": value})
    else:
        reply(msg, {"type": "error", "code": 20})


@node.on("list")
def on_list(msg):
    reply(msg, {"type": "list_ok", "keys": list(store)})
