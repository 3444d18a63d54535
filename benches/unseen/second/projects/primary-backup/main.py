"""Primary-backup replication. A view lists incarnations of servers, and the first is the primary."""
import random

from sim import every, node, now, reply, rpc, send

COORDINATOR = "n1"
PING_MS = 60
DEAD_MS = 550
RETRY_MS = 110

view: int = 0
members: list[str] = []

# The coordinator's state.
last_ping: dict[str, int] = {}
holders: list[str] = []  # members that have every confirmed request

# A server's state.
me: str = ""
data: dict[str, int | str] = {}
sessions: dict[str, dict] = {}  # client -> latest seq and result
results: dict[str, dict] = {}  # results of changes without a session, by request id
applied: int = 0
state_view: int = 0  # the view whose primary this state comes from
counter: int = 0

# The primary's state.
acked: dict[str, int] = {}  # by backup, once it has installed this view's state
waiting: list[dict] = []  # applied, but not yet on all backups


def address(member: str) -> str:
    return member.split("/")[0]


def error(code: int) -> dict:
    return {"type": "error", "code": code}


@node.start
def start() -> None:
    global me
    if node.id != COORDINATOR:
        me = f"{node.id}/{random.randrange(10**9)}"
        ping()
        every(PING_MS, ping)
        every(RETRY_MS, update_backups)


# The coordinator

@node.on("ping")
def on_ping(msg: dict) -> None:
    global view, members, holders
    body = msg["body"]
    last_ping[body["member"]] = now()
    if view == 0:
        holders = [body["member"]]
    elif body["ready"] and body["view"] == view:
        holders = list(members)
    alive = [member for member, at in last_ping.items() if now() - at < DEAD_MS]
    survivors = [member for member in holders if member in alive]
    if survivors and set(alive) != set(members):
        view += 1
        holders = survivors
        members = survivors + [member for member in alive if member not in survivors]
    send(msg["src"], {"type": "view", "view": view, "members": members})


# Views

def is_primary() -> bool:
    return members[:1] == [me]


def is_ready() -> bool:
    return is_primary() and all(backup in acked for backup in members[1:])


def ping() -> None:
    send(COORDINATOR, {"type": "ping", "member": me, "view": view, "ready": is_ready()})


@node.on("view")
def on_view(msg: dict) -> None:
    enter_view(msg["body"])


def enter_view(body: dict) -> None:
    global view, members, state_view
    if body["view"] <= view:
        return
    view, members = body["view"], body["members"]
    acked.clear()
    waiting.clear()
    if is_primary():
        state_view = view
        update_backups()


# The store

def operate(op: dict) -> dict:
    key = str(op["key"])
    if op["type"] == "write":
        data[key] = op["value"]
        return {"type": "write_ok"}
    if key not in data:
        return error(20)
    if op["type"] == "read":
        return {"type": "read_ok", "value": data[key]}
    if data[key] != op["from"]:
        return error(22)
    data[key] = op["to"]
    return {"type": "cas_ok"}


def execute(op: dict) -> dict:
    global applied
    applied += 1
    if op["type"] == "read":
        return operate(op)
    if "client" not in op:
        if op["id"] not in results:
            results[op["id"]] = operate(op)
        return results[op["id"]]
    session = sessions.get(op["client"])
    if session is None or op["seq"] > session["seq"]:
        session = {"seq": op["seq"], "result": operate(op)}
        sessions[op["client"]] = session
    return session["result"] if op["seq"] == session["seq"] else error(13)


# The primary

@node.on("submit")
def on_submit(msg: dict) -> None:
    if not is_primary():
        return
    op = msg["body"]["op"]
    result = execute(op)
    waiting.append({"index": applied, "op": op, "result": result, "msg": msg})
    for backup in acked:
        send_ops(backup, waiting[-8:])
    confirm()


def send_ops(backup: str, items: list[dict]) -> None:
    ops = [[item["index"], item["op"]] for item in items if item["index"] > acked[backup]]
    if ops:
        send(address(backup), {"type": "ops", "view": view, "ops": ops})


def update_backups() -> None:
    if not is_primary():
        return
    for backup in members[1:]:
        if backup in acked:
            send_ops(backup, waiting)
        else:
            send(address(backup), {"type": "state", "view": view, "members": members, "applied": applied,
                                   "data": data, "sessions": sessions, "results": results})


@node.on("ack")
def on_ack(msg: dict) -> None:
    body = msg["body"]
    if is_primary() and body["view"] == view:
        acked[body["member"]] = max(acked.get(body["member"], 0), body["applied"])
        confirm()


def confirm() -> None:
    if not is_ready():
        return
    safe = min(acked.values(), default=applied)
    while waiting and waiting[0]["index"] <= safe:
        item = waiting.pop(0)
        reply(item["msg"], {"type": "submit_ok", "result": item["result"]})


# A backup

def acknowledge(msg: dict) -> None:
    send(msg["src"], {"type": "ack", "member": me, "view": view, "applied": applied})


@node.on("state")
def on_state(msg: dict) -> None:
    global data, sessions, results, applied, state_view
    body = msg["body"]
    enter_view(body)
    if body["view"] != view or me not in members:
        return
    if state_view < view:
        data, sessions, results = body["data"], body["sessions"], body["results"]
        applied, state_view = body["applied"], view
    acknowledge(msg)


@node.on("ops")
def on_ops(msg: dict) -> None:
    if msg["body"]["view"] != view or state_view != view:
        return
    for index, op in msg["body"]["ops"]:
        if index == applied + 1:
            execute(op)
    acknowledge(msg)


# Clients

async def on_request(msg: dict) -> None:
    global counter
    if not members:
        reply(msg, error(11))
        return
    counter += 1
    op = dict(msg["body"])
    op["id"] = f"{me}/{counter}"
    for _ in range(3):
        try:
            response = await rpc(address(members[0]), {"type": "submit", "op": op}, timeout=160)
        except TimeoutError:
            continue
        reply(msg, response["result"])
        return
    reply(msg, error(0))


for request_type in ("read", "write", "cas"):
    node.on(request_type)(on_request)
