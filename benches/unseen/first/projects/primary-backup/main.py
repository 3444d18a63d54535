"""The members of a view are incarnations, such as "n2:1f0c". The primary responds once all members have a request."""

from typing import Any

from sim import crypto, every, node, now, reply, send

Json = dict[str, Any]

COORDINATOR = "n1"
PING_MS = 70
DEAD_MS = 700
MAX_PENDING = 500
NO_STATE = -1


def error(code: int) -> Json:
    return {"type": "error", "code": code}


def send_to(member: str, body: Json) -> None:
    send(member.split(":")[0], {"to": member, **body})


class Coordinator:
    def __init__(self) -> None:
        self.view: Json = {"number": 0, "primary": None, "members": []}
        self.heard_at: dict[str, int] = {}
        # These members have every confirmed request, so only they may become the primary.
        self.eligible: list[str] = []

    def on_ping(self, member: str, synced: int) -> None:
        self.heard_at[member] = now()
        if self.view["number"] == 0:
            self.eligible = [member]
        elif synced == self.view["number"]:
            self.eligible = list(self.view["members"])
        self.reconfigure()
        send_to(member, {"type": "view", "view": self.view})

    def reconfigure(self) -> None:
        alive = sorted([member for member, time in self.heard_at.items() if now() - time < DEAD_MS])
        eligible = [member for member in self.eligible if member in alive]
        responsive = [member for member in eligible if now() - self.heard_at[member] < 2 * PING_MS]
        if alive == self.view["members"] or not responsive:
            return
        primary = self.view["primary"] if self.view["primary"] in eligible else responsive[0]
        self.eligible = eligible
        self.view = {"number": self.view["number"] + 1, "primary": primary, "members": alive}
        for member in alive:
            send_to(member, {"type": "view", "view": self.view})


class Store:
    def __init__(self) -> None:
        self.data: Json = {}
        self.sessions: Json = {}

    def apply(self, request: Json) -> Json:
        client, seq = request.get("client"), request.get("seq")
        if client is None or seq is None or request["type"] == "read":
            return self.execute(request)
        if client not in self.sessions or seq > self.sessions[client][0]:
            self.sessions[client] = [seq, self.execute(request)]
        latest, result = self.sessions[client]
        return dict(result) if seq == latest else error(13)

    def execute(self, request: Json) -> Json:
        key = str(request["key"])
        if request["type"] == "write":
            self.data[key] = request["value"]
            return {"type": "write_ok"}
        if key not in self.data:
            return error(20)
        if request["type"] == "read":
            return {"type": "read_ok", "value": self.data[key]}
        if self.data[key] != request["from"]:
            return error(22)
        self.data[key] = request["to"]
        return {"type": "cas_ok"}


class Server:
    def __init__(self) -> None:
        self.name = f"{node.id}:{crypto.hex(crypto.random_bytes(5))}"
        self.view: Json = {"number": 0, "primary": None, "members": []}
        self.applied = NO_STATE
        self.confirmed = 0
        self.acked: dict[str, int] = {}
        self.pending: list[Json] = []
        self.seen: set[tuple[str, int]] = set()
        self.tickets = 0
        self.waiting: dict[int, Json] = {}

    def is_primary(self) -> bool:
        return self.view["primary"] == self.name

    def tick(self) -> None:
        synced = self.is_primary() and NO_STATE not in self.acked.values()
        send(COORDINATOR, {"type": "ping", "name": self.name, "synced": self.view["number"] if synced else 0})
        for backup in self.acked:
            self.replicate(backup)

    def adopt(self, view: Json) -> None:
        if view["number"] <= self.view["number"]:
            return
        self.view, self.applied, self.confirmed = view, NO_STATE, 0
        self.acked, self.pending, self.seen, self.waiting = {}, [], set(), {}
        if self.is_primary():
            self.applied = 0
            self.acked = {member: NO_STATE for member in view["members"] if member != self.name}
            self.tick()

    def on_request(self, msg: Json) -> None:
        if self.view["primary"] is None:
            reply(msg, error(11))
            return
        self.tickets += 1
        self.waiting[self.tickets] = msg
        self.post(self.view["primary"], {"type": "forward", "ticket": self.tickets, "request": msg["body"]})

    def post(self, member: str, fields: Json) -> None:
        body = {"view": self.view, "from": self.name, **fields}
        if member == self.name:
            self.receive(body)
        else:
            send_to(member, body)

    def receive(self, body: Json) -> None:
        self.adopt(body["view"])
        if body["type"] == "view" or body["view"]["number"] != self.view["number"]:
            return
        handlers = {
            "forward": self.on_forward,
            "result": self.on_result,
            "snapshot": self.on_snapshot,
            "update": self.on_update,
            "ack": self.on_ack,
        }
        handlers[body["type"]](body)

    def on_forward(self, body: Json) -> None:
        identity = (body["from"], body["ticket"])
        if identity in self.seen or len(self.pending) >= MAX_PENDING:
            return
        self.seen.add(identity)
        self.pending.append({"result": store.apply(body["request"]), **body})
        self.applied += 1
        for backup, count in self.acked.items():
            if count == self.applied - 1:
                self.replicate(backup)
        self.confirm()

    def on_result(self, body: Json) -> None:
        if body["ticket"] in self.waiting:
            reply(self.waiting.pop(body["ticket"]), body["result"])

    def replicate(self, backup: str) -> None:
        count = self.acked[backup]
        if count == NO_STATE:
            self.post(backup, {"type": "snapshot", "applied": self.applied, "data": store.data, "sessions": store.sessions})
        elif count < self.applied:
            requests = [item["request"] for item in self.pending[count - self.confirmed :][:40]]
            self.post(backup, {"type": "update", "after": count, "requests": requests})

    def on_snapshot(self, body: Json) -> None:
        if body["applied"] > self.applied:
            store.data, store.sessions, self.applied = body["data"], body["sessions"], body["applied"]
        self.post(body["from"], {"type": "ack", "applied": self.applied})

    def on_update(self, body: Json) -> None:
        for request in body["requests"][self.applied - body["after"] :]:
            store.apply(request)
            self.applied += 1
        self.post(body["from"], {"type": "ack", "applied": self.applied})

    def on_ack(self, body: Json) -> None:
        backup = body["from"]
        if body["applied"] > self.acked[backup]:
            self.acked[backup] = body["applied"]
            self.confirm()
            self.replicate(backup)

    def confirm(self) -> None:
        while self.confirmed < min([self.applied, *self.acked.values()]):
            item = self.pending.pop(0)
            self.confirmed += 1
            self.post(item["from"], {"type": "result", "ticket": item["ticket"], "result": item["result"]})


coordinator = Coordinator()
store = Store()
server = Server()


@node.on("ping")
def on_ping(msg: Json) -> None:
    coordinator.on_ping(msg["body"]["name"], msg["body"]["synced"])


@node.on("read")
@node.on("write")
@node.on("cas")
def on_request(msg: Json) -> None:
    server.on_request(msg)


@node.on("view")
@node.on("forward")
@node.on("result")
@node.on("snapshot")
@node.on("update")
@node.on("ack")
def on_server_message(msg: Json) -> None:
    if msg["body"]["to"] == server.name:
        server.receive(msg["body"])


@node.start
def start() -> None:
    if node.id != COORDINATOR:
        every(PING_MS, server.tick)
