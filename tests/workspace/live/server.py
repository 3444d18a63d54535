# One node that serves every workload that has a check. The test sets WORKLOAD.
from sim import node, reply

FORGETS = False
items = []
table = {}
commits = {}
leaders = ["n1", "n2"]


def read(body):
    if WORKLOAD == "lin-kv":
        return {"value": table.get(body["key"])}
    if WORKLOAD == "file":
        return {"data": "".join(table.get(body["path"], []))}
    if WORKLOAD.endswith("counter"):
        return {"value": sum(items)}
    return {"messages" if WORKLOAD == "broadcast" else "value": items}


def cas(body):
    if table.get(body["key"]) != body["from"]:
        return {"type": "error", "code": 22}
    table[body["key"]] = body["to"]


def txn(body):
    done = []
    for kind, key, value in body["txn"]:
        if kind == "r":
            value = table.get(key)
        else:
            table[key] = value if kind == "w" else table.get(key, []) + [value]
        done.append([kind, key, value])
    return {"txn": done}


def append(key, value):
    table.setdefault(key, []).append(value)
    return {"offset": len(table[key]) - 1}


def poll(body):
    logs = {key: [list(pair) for pair in enumerate(log)] for key, log in table.items()}
    return {"msgs": {key: logs.get(key, [])[start:] for key, start in body["offsets"].items()}}


def fetch(body):
    events = [[at, "k", event, 0] for at, event in enumerate(items)][body["from"] :]
    return {"events": events, "next": body["from"] + len(events)}


def acquire(body):
    if body["lock"] in table:
        return {"type": "error", "code": 22}
    table[body["lock"]] = items.append(0)
    return {"token": len(items)}


def leader(body):
    if FORGETS:
        leaders.reverse()
    return {"leader": leaders[0], "term": 1}


HANDLERS = {
    "echo": lambda body: {"echo": "" if FORGETS else body["echo"]},
    "generate": lambda body: items.append(0) or {"id": len(items)},
    "topology": lambda body: None,
    "broadcast": lambda body: items.append(body["message"]),
    "add": lambda body: items.append(body.get("delta", body.get("element"))),
    "read": read,
    "write": lambda body: table.update({body["key"]: body["value"]}),
    "cas": cas,
    "txn": txn,
    "send": lambda body: append(body["key"], body["msg"]),
    "poll": poll,
    "commit_offsets": lambda body: commits.update(body["offsets"]),
    "list_committed_offsets": lambda body: {"offsets": {k: v for k, v in commits.items() if k in body["keys"]}},
    "enqueue": lambda body: items.append(body["value"]),
    "dequeue": lambda body: {"value": items.pop(0) if items else None},
    "publish": lambda body: items.append(body["event"]),
    "fetch": fetch,
    "create": lambda body: None,
    "append": lambda body: append(body["path"], body["data"]),
    "acquire": acquire,
    "release": lambda body: table.pop(body["lock"], None),
    "leader": leader,
}


def handle(msg):
    body = msg["body"]
    reply(msg, {"type": body["type"] + "_ok", **(HANDLERS[body["type"]](body) or {})})
    if FORGETS and body["msg_id"] % 5 == 0:
        items.clear()
        table.clear()


for name in HANDLERS:
    node.on(name)(handle)
