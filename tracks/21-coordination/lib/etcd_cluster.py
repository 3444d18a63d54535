# etcd servers around the actor `raft`, which stands for their replicated log, and a reference model of their store.
from typing import Any

from lib.requests import text as plain_text
from lib.staged import check_stage
from sim import actor, actor_send, client, cluster, constant, net, now, sleep, trace, view

# etcd's errors are gRPC status codes.
CODES = {5: "NotFound", 9: "FailedPrecondition", 11: "OutOfRange"}


def text(body: Any) -> str:
    """A response in words, with etcd's texts for errors."""
    if body is not None and body.get("type") == "error" and body.get("code") in list(CODES):
        return f"error {body['code']} ({CODES[body['code']]}, {body.get('text')})"
    return plain_text(body)


def put(key: str, value: str) -> dict:
    return {"type": "put", "key": key, "value": value}


def delete(key: str) -> dict:
    return {"type": "delete", "key": key}


def get(key: str) -> dict:
    return {"type": "get", "key": key}


def txn(*success: dict, compare: Any = (), failure: Any = ()) -> dict:
    return {"type": "txn", "compare": list(compare), "success": list(success), "failure": list(failure)}


class Store:
    """Predicts the response to each transaction."""

    def __init__(self) -> None:
        self.revision = 1
        self.kvs: dict[str, dict] = {}

    def holds(self, compare: dict) -> bool:
        if compare["key"] not in self.kvs and compare["target"] == "value":
            return False
        a, b = self.kvs.get(compare["key"], {}).get(compare["target"], 0), compare["operand"]
        return {"=": a == b, "!=": a != b, "<": a < b, ">": a > b}[compare["result"]]

    def apply(self, request: dict) -> dict:
        succeeded, at, found = all([self.holds(compare) for compare in request["compare"]]), self.revision + 1, []
        for op in request["success" if succeeded else "failure"]:
            old = self.kvs.get(op["key"])
            if op["type"] == "get":
                found.append(old)
            elif op["type"] == "put":
                created, version = (old["create_revision"], old["version"] + 1) if old else (at, 1)
                self.kvs[op["key"]] = {"value": op["value"], "create_revision": created, "mod_revision": at, "version": version}
                self.revision = at
            elif old:
                del self.kvs[op["key"]]
                self.revision = at
        return {"succeeded": succeeded, "revision": self.revision, "kvs": found}


class Etcd:
    """Starts three servers and plays `raft`. An entry reaches a server 2 ms after it is appended."""

    def __init__(self, clients: Any = None, latency: Any = None) -> None:
        self.servers = cluster(nodes=3, latency=latency or constant(10), clients=clients or constant(1))
        self.user, self.leader = client(), "n1"
        self.entries: list[dict] = []
        self.sent = {name: 0 for name in self.servers}
        self.lagging: set[str] = set()  # These servers get no entries.
        self.losing = False  # While this is true, appends are lost.
        actor("raft", lambda msg: self.on_message(msg["src"], msg["body"]))
        for name in self.servers:
            net.link(name, "raft", constant(2), ordered=True)
            net.link("raft", name, constant(2), ordered=True)

    def on_message(self, name: str, body: dict) -> None:
        if body["type"] == "replay":
            self.sent[name] = 0
            self.catch_up()
        elif body["type"] == "append" and not self.losing and (body.get("id") or name == self.leader):
            self.append(body["op"], body.get("id"))

    def append(self, op: dict, id: str | None = None) -> None:
        self.entries.append({"type": "entry", "index": len(self.entries) + 1, "op": op, "id": id})
        self.catch_up()

    def catch_up(self) -> None:
        for name in self.servers:
            if name not in self.lagging:
                for entry in self.entries[self.sent[name] :]:
                    actor_send("raft", name, entry)
                self.sent[name] = len(self.entries)

    def end_lag(self) -> None:
        self.lagging.clear()
        self.catch_up()

    async def elect(self, name: str) -> None:
        self.leader = name
        self.append({"type": "leader", "name": name})
        await sleep(5)

    def model(self) -> Store:
        """The store after all transactions in the log."""
        store = Store()
        for entry in self.entries:
            if entry["op"]["type"] == "txn":
                store.apply(entry["op"])
        return store

    async def call(self, request: dict, server: str | None = None) -> Any:
        return await self.user.call(server or self.leader, request, timeout=200)

    def expect_same(self, name: str, context: str) -> None:
        """Requires that all servers have the same store and revision."""
        views = [view(server) or {} for server in self.servers]
        states = [(shown.get("revision"), shown.get("store")) for shown in views]
        shown = [f"{server} had revision {state[0]} and the keys {sorted(state[1] or {})}" for server, state in zip(self.servers, states)]
        reason = f"{context} At {now():,.0f} ms, {'; '.join(shown)}. Expected: equal stores after equal logs."
        check_stage(name, states[0] == states[1] == states[2], reason.strip(), trace.messages(type="entry")[-1:])
