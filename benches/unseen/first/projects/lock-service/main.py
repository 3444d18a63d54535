import json
import random
import zlib
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from sim import disk, every, mailbox, node, now, reply, send

Json = dict[str, Any]
Respond = Callable[[Json], None]

HEARTBEAT_MS = 60
ELECTION_MS = 300
BATCH_BYTES = 50_000


def error(code: int) -> Json:
    return {"type": "error", "code": code}


def encode(record: Json) -> bytes:
    data = json.dumps(record, separators=(",", ":")).encode()
    return checksum(data) + data + b"\n"


def checksum(data: bytes) -> bytes:
    return f"{zlib.crc32(data):08x}".encode()


def read_wal() -> list[Json]:
    """Returns the intact records, and cuts off a torn write."""
    if not disk.exists("wal"):
        return []
    records, size = [], 0
    for line in disk.read_bytes("wal").split(b"\n")[:-1]:
        if len(line) <= 8 or line[:8] != checksum(line[8:]):
            break
        records.append(json.loads(line[8:].decode()))
        size += len(line) + 1
    disk.truncate("wal", size)
    return records


@dataclass
class Progress:
    next_index: int
    heard_at: int
    sent_at: int = 0
    sent_serial: int = 0
    acked_serial: int = 0


class Raft:
    """A log entry is a term and a command as JSON text. No message leaves before the state behind it is synced."""

    def __init__(self, members: list[str]) -> None:
        self.peers = [name for name in members if name != node.id]
        self.majority = len(members) // 2 + 1
        self.term = 0
        self.voted_for: str | None = None
        self.log: list[Any] = []
        self.commit = 0
        self.role = "follower"
        self.leader: str | None = None
        self.heard_at = 0
        self.deadline = 0
        self.votes: set[str] = set()
        self.progress: dict[str, Progress] = {}
        self.match_index: dict[str, int] = {}
        self.serial = 0
        self.waiting: dict[int, Respond] = {}
        self.written = 0
        self.dirty = False
        self.syncing = False
        self.held: list[tuple[str, Json]] = []
        self.wakeup = mailbox()

    def last_index(self) -> int:
        return len(self.log)

    def term_at(self, index: int) -> int:
        return self.log[index - 1][0] if index > 0 else 0

    def position(self) -> tuple[int, int]:
        return (self.term_at(self.last_index()), self.last_index())

    def load(self) -> None:
        for record in read_wal():
            self.term, self.voted_for = record["term"], record["vote"]
            self.truncate(record["after"])
            self.log.extend([tuple(entry) for entry in record["entries"]])
            self.commit_to(record["commit"])
        self.written = self.last_index()

    async def run(self) -> None:
        self.reset_deadline()
        every(20, self.tick)
        if not self.peers:
            self.campaign("candidate")
        while True:
            await self.wakeup.take()
            await self.flush()

    def save(self) -> None:
        if not self.dirty:
            self.dirty = True
            self.wakeup.put(True)

    def post(self, dest: str, kind: str, fields: Json) -> None:
        body = {"type": kind, "term": self.term, **fields}
        if self.dirty or self.syncing:
            self.held.append((dest, body))
        else:
            send(dest, body)

    async def flush(self) -> None:
        count, term, index = len(self.held), self.term, self.last_index()
        self.dirty, self.syncing = False, True
        await self.write_wal()
        self.syncing = False
        if not self.dirty:
            count = len(self.held)
        for dest, body in self.held[:count]:
            send(dest, body)
        self.held = self.held[count:]
        if self.role == "leader" and self.term == term:
            self.match_index[node.id] = index
            self.advance()

    def record(self, after: int) -> Json:
        return {
            "term": self.term,
            "vote": self.voted_for,
            "commit": self.commit,
            "after": after,
            "entries": self.log[after:],
        }

    async def write_wal(self) -> None:
        data = encode(self.record(self.written))
        self.written = self.last_index()
        disk.append("wal", data)
        await disk.sync("wal")

    def truncate(self, index: int) -> None:
        while self.last_index() > index:
            self.log.pop()
        self.written = min(self.written, index)

    def reset_deadline(self) -> None:
        self.deadline = now() + random.randint(ELECTION_MS, 2 * ELECTION_MS)

    def tick(self) -> None:
        if self.role != "leader":
            if now() >= self.deadline:
                self.campaign("precandidate")
        elif self.has_quorum():
            self.replicate()
        else:
            self.step_down()

    def has_quorum(self) -> bool:
        return 1 + len([p for p in self.progress.values() if now() - p.heard_at < 3 * ELECTION_MS]) >= self.majority

    def step_down(self) -> None:
        if self.role == "leader":
            self.reset_deadline()
        self.role, self.leader = "follower", None
        self.waiting, self.match_index = {}, {}

    def campaign(self, role: str) -> None:
        self.role, self.leader, self.votes = role, None, set()
        self.reset_deadline()
        if role == "candidate":
            self.term, self.voted_for = self.term + 1, node.id
            self.save()
        for peer in self.peers:
            self.post(peer, "request_vote", {"role": role, "position": list(self.position())})
        self.count_vote(node.id)

    def count_vote(self, voter: str) -> None:
        self.votes.add(voter)
        if len(self.votes) < self.majority:
            return
        if self.role == "precandidate":
            self.campaign("candidate")
        else:
            self.lead()

    def lead(self) -> None:
        self.role, self.leader = "leader", node.id
        self.progress = {peer: Progress(self.last_index() + 1, now()) for peer in self.peers}
        self.match_index = {name: 0 for name in [node.id, *self.peers]}
        self.log.append((self.term, ""))
        self.save()
        self.replicate()

    def receive(self, msg: Json) -> None:
        src, body = msg["src"], msg["body"]
        if body["term"] > self.term:
            self.term, self.voted_for = body["term"], None
            self.step_down()
            self.save()
        if body["term"] < self.term:
            self.post(src, "newer_term", {})
        elif body["type"] == "request_vote":
            self.on_request_vote(src, body)
        elif body["type"] == "vote" and body["role"] == self.role:
            self.count_vote(src)
        elif body["type"] == "append":
            self.on_append(src, body)
        elif body["type"] == "appended" and self.role == "leader":
            self.on_appended(src, body)

    def on_request_vote(self, src: str, body: Json) -> None:
        if tuple(body["position"]) < self.position():
            return
        if body["role"] == "precandidate":
            if self.role != "leader" and now() - self.heard_at >= ELECTION_MS // 2:
                self.post(src, "vote", {"role": "precandidate"})
        elif self.voted_for in (None, src):
            self.voted_for = src
            self.save()
            self.reset_deadline()
            self.post(src, "vote", {"role": "candidate"})

    def has_entry(self, index: int, term: int) -> bool:
        return index <= self.commit or (index <= self.last_index() and self.term_at(index) == term)

    def on_append(self, src: str, body: Json) -> None:
        self.role, self.leader, self.heard_at = "follower", src, now()
        self.reset_deadline()
        index = body["prev"]
        if not self.has_entry(index, body["prev_term"]):
            self.post(src, "appended", {"ok": False, "index": self.commit, "serial": body["serial"]})
            return
        for term, command in body["entries"]:
            index += 1
            if not self.has_entry(index, term):
                self.truncate(index - 1)
                self.log.append((term, command))
                self.save()
        self.commit_to(min(index, body["commit"]))
        self.post(src, "appended", {"ok": True, "index": index, "serial": body["serial"]})

    def on_appended(self, src: str, body: Json) -> None:
        progress = self.progress[src]
        if body["serial"] <= progress.acked_serial:
            return
        progress.acked_serial, progress.heard_at = body["serial"], now()
        if body["ok"]:
            self.match_index[src] = max(self.match_index[src], body["index"])
        progress.next_index = max(self.match_index[src], body["index"]) + 1
        self.advance()

    def replicate(self) -> None:
        for peer, progress in self.progress.items():
            needed = progress.next_index <= self.last_index()
            if (needed and progress.acked_serial == progress.sent_serial) or now() - progress.sent_at >= HEARTBEAT_MS:
                self.send_append(peer, progress)

    def send_append(self, peer: str, progress: Progress) -> None:
        self.serial += 1
        progress.sent_serial, progress.sent_at = self.serial, now()
        body: Json = {"serial": self.serial, "commit": self.commit}
        silent = now() - progress.heard_at > ELECTION_MS
        prev = self.last_index() if silent else progress.next_index - 1
        self.post(peer, "append", {"prev": prev, "prev_term": self.term_at(prev), "entries": self.batch(prev), **body})

    def batch(self, prev: int) -> list[Any]:
        entries, size = [], 0
        for entry in self.log[prev:]:
            entries.append(list(entry))
            size += len(entry[1])
            if size >= BATCH_BYTES:
                break
        return entries

    def advance(self) -> None:
        index = sorted(self.match_index.values())[-self.majority]
        if index > self.commit and self.term_at(index) == self.term:
            self.commit_to(index)
        self.replicate()

    def commit_to(self, index: int) -> None:
        while self.commit < index:
            command = self.log[self.commit][1]
            self.commit += 1
            result = store.apply(json.loads(command)) if command else {}
            respond = self.waiting.pop(self.commit, None)
            if respond is not None:
                respond(result)

    def append(self, command: Json, respond: Respond) -> None:
        self.log.append((self.term, json.dumps(command, separators=(",", ":"))))
        self.waiting[self.last_index()] = respond
        self.save()

    def propose(self, command: Json, respond: Respond) -> None:
        self.append(command, respond)
        self.replicate()


@node.on("request_vote")
@node.on("vote")
@node.on("append")
@node.on("appended")
@node.on("newer_term")
def on_raft_message(msg: Json) -> None:
    raft.receive(msg)


@node.on("leader")
def on_leader(msg: Json) -> None:
    unsynced = raft.role == "leader" and not raft.peers and raft.match_index[node.id] == 0
    reply(msg, {"type": "leader_ok", "leader": None if unsynced else raft.leader, "term": raft.term})


def command_of(msg: Json) -> Json:
    return {name: value for name, value in msg["body"].items() if name != "msg_id"}


class Store:
    def __init__(self) -> None:
        self.locks: dict[str, Json] = {}
        self.grants = 0
        self.events: list[Json] = []
        # Each node times a lease from when it applies the acquire, which is after the client has sent it.
        self.expiries: dict[str, float] = {}

    def apply(self, command: Json) -> Json:
        handlers = {"acquire": self.acquire, "release": self.release, "expire": self.expire, "put": self.put}
        return handlers[command["type"]](command, self.locks.get(command.get("lock")))

    def acquire(self, command: Json, lock: Json | None) -> Json:
        if lock and lock["owner"] != command["owner"]:
            return error(22)
        self.grants += 1
        name, token = command["lock"], lock["token"] if lock else self.grants
        self.locks[name] = {"owner": command["owner"], "token": token, "grant": self.grants}
        self.expiries[name] = max(self.expiries.get(name, 0), now() + command["lease_ms"] * CLOCK_MARGIN + 5)
        return {"type": "acquire_ok", "token": token}

    def release(self, command: Json, lock: Json | None) -> Json:
        if not lock or (lock["owner"], lock["token"]) != (command["owner"], command["token"]):
            return error(22)
        self.free(command["lock"])
        return {"type": "release_ok"}

    def expire(self, command: Json, lock: Json | None) -> Json:
        if lock and lock["grant"] == command["grant"]:
            self.free(command["lock"])
        return {}

    def free(self, name: str) -> None:
        self.locks.pop(name)
        self.expiries.pop(name)

    def put(self, command: Json, lock: Json | None) -> Json:
        if command.get("lock") is not None and (not lock or lock["token"] != command.get("token")):
            return error(22)
        revision = len(self.events) + 1
        self.events.append({"revision": revision, "key": command["key"], "value": command["value"]})
        return {"type": "put_ok", "revision": revision}


CLOCK_MARGIN = 1.12
WATCH_MS = 650

store = Store()
raft = Raft(node.ids)
watches: list[tuple[int, Json]] = []
expiring: dict[str, tuple[int, int]] = {}


@node.on("acquire")
@node.on("release")
@node.on("put")
def on_request(msg: Json) -> None:
    if raft.role == "leader":
        raft.propose(command_of(msg), lambda result: reply(msg, result))
    else:
        reply(msg, error(11))


@node.on("watch")
def on_watch(msg: Json) -> None:
    watches.append((now() + WATCH_MS, msg))
    serve_watches()


def serve_watches() -> None:
    for deadline, msg in watches.copy():
        first = max(msg["body"]["revision"] - 1, 0)
        events = store.events[first : first + 100]
        if events or now() >= deadline:
            watches.remove((deadline, msg))
            reply(msg, {"type": "watch_ok", "events": events})


def expire_leases() -> None:
    if raft.role != "leader":
        return
    for name, lock in store.locks.items():
        attempt = (raft.term, lock["grant"])
        if now() >= store.expiries[name] and expiring.get(name) != attempt:
            expiring[name] = attempt
            raft.propose({"type": "expire", "lock": name, "grant": lock["grant"]}, lambda _: None)


@node.start
async def start() -> None:
    raft.load()
    every(30, serve_watches)
    every(50, expire_leases)
    await raft.run()
