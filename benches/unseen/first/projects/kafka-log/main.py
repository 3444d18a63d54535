import json
import random
import zlib
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from sim import crypto, disk, every, mailbox, node, now, reply, rpc, send, sleep

Json = dict[str, Any]
Respond = Callable[[Json], None]

HEARTBEAT_MS = 60
ELECTION_MS = 200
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
        self.joined = False
        # After a lost disk, this bounds the last term and index that the broker may have acknowledged.
        self.floor = (0, 0)
        self.current_at = -1000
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
        self.reads: list[tuple[int, Callable[[], None]]] = []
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
            self.joined, self.floor = True, tuple(record["floor"])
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
            "floor": list(self.floor),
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
            if now() >= self.deadline and self.position() >= self.floor:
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
        self.reads = []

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
        if not self.joined:
            return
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
        if tuple(body["position"]) < max(self.position(), self.floor):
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
        if self.commit >= body["commit"] and self.term_at(self.commit) == self.term:
            self.current_at = now()
        self.post(src, "appended", {"ok": True, "index": index, "serial": body["serial"]})

    def on_appended(self, src: str, body: Json) -> None:
        progress = self.progress[src]
        if body["serial"] <= progress.acked_serial:
            return
        progress.acked_serial, progress.heard_at = body["serial"], now()
        if body["ok"]:
            self.match_index[src] = max(self.match_index[src], body["index"])
        else:
            self.match_index[src] = 0  # The follower may have lost its disk.
        progress.next_index = max(self.match_index[src], body["index"]) + 1
        self.advance()

    def replicate(self) -> None:
        for peer, progress in self.progress.items():
            needed = progress.next_index <= self.last_index()
            if self.reads and self.reads[-1][0] >= progress.sent_serial:
                needed = True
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
        self.serve_reads()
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

    def read(self, serve: Callable[[], None]) -> None:
        self.reads.append((self.serial, serve))
        self.advance()

    def serve_reads(self) -> None:
        while self.reads and self.term_at(self.commit) == self.term:
            serial, serve = self.reads[0]
            if 1 + len([p for p in self.progress.values() if p.acked_serial > serial]) < self.majority:
                return
            self.reads.pop(0)
            serve()

    def is_current(self) -> bool:
        if self.role == "leader":
            return self.term_at(self.commit) == self.term and self.has_quorum()
        return now() - self.current_at < ELECTION_MS


@node.on("request_vote")
@node.on("vote")
@node.on("append")
@node.on("appended")
@node.on("newer_term")
def on_raft_message(msg: Json) -> None:
    raft.receive(msg)


def command_of(msg: Json) -> Json:
    return {name: value for name, value in msg["body"].items() if name != "msg_id"}


class Store:
    def __init__(self) -> None:
        self.topics: dict[str, list[Any]] = {}
        self.offsets: dict[str, int] = {}

    def apply(self, command: Json) -> Json:
        if command["type"] == "send":
            messages = self.topics.setdefault(str(command["key"]), [])
            messages.append(command["msg"])
            return {"type": "send_ok", "offset": len(messages) - 1}
        for key, offset in command["offsets"].items():
            self.offsets[key] = max(offset, self.offsets.get(key, offset))
        return {"type": "commit_offsets_ok"}

    def poll(self, key: str, first: int) -> list[Any]:
        messages = self.topics.get(key, [])
        return [[offset, messages[offset]] for offset in range(first, min(first + 50, len(messages)))]

    def list_offsets(self, keys: list[str]) -> Json:
        offsets = {str(key): self.offsets[str(key)] for key in keys if str(key) in self.offsets}
        return {"type": "list_committed_offsets_ok", "offsets": offsets}


store = Store()
raft = Raft(node.ids)
incarnation = crypto.hex(crypto.random_bytes(8))
positions: dict[str, Json] = {}


@node.on("poll")
def on_poll(msg: Json) -> None:
    if not raft.is_current():
        reply(msg, error(11))
        return
    messages = {key: store.poll(key, max(first, 0)) for key, first in msg["body"]["offsets"].items()}
    reply(msg, {"type": "poll_ok", "msgs": {key: pairs for key, pairs in messages.items() if pairs}})


def execute(command: Json, respond: Respond) -> None:
    if raft.role != "leader":
        respond(error(11))
    elif command["type"] == "list_committed_offsets":
        raft.read(lambda: respond(store.list_offsets(command["keys"])))
    else:
        raft.propose(command, respond)


@node.on("send")
@node.on("commit_offsets")
@node.on("list_committed_offsets")
def on_request(msg: Json) -> None:
    if raft.leader in (None, node.id):
        execute(command_of(msg), lambda result: reply(msg, result))
    else:
        send(raft.leader, {"type": "forward", "command": command_of(msg), "origin": [msg["src"], msg["body"]["msg_id"]]})


@node.on("forward")
def on_forward(msg: Json) -> None:
    body = msg["body"]
    execute(body["command"], lambda result: send(msg["src"], {"type": "result", "result": result, "origin": body["origin"]}))


@node.on("result")
def on_result(msg: Json) -> None:
    client, msg_id = msg["body"]["origin"]
    send(client, {"in_reply_to": msg_id, **msg["body"]["result"]})


@node.on("get_position")
def on_get_position(msg: Json) -> None:
    if raft.joined:
        position = list(max(raft.position(), raft.floor))
        raft.post(msg["src"], "position", {"position": position, "incarnation": msg["body"]["incarnation"]})


@node.on("position")
def on_position(msg: Json) -> None:
    if msg["body"]["incarnation"] == incarnation:
        positions[msg["src"]] = msg["body"]


async def call_kv(body: Json) -> Json:
    while True:
        try:
            return await rpc("lin-kv", body, timeout=100)
        except TimeoutError:
            continue


async def recover_lost_disk() -> None:
    """Every forgotten vote or acknowledgement went to a peer, so the peers' terms and logs bound them."""
    while len(positions) < len(raft.peers):
        for peer in raft.peers:
            send(peer, {"type": "get_position", "incarnation": incarnation})
        await sleep(40)
    for body in positions.values():
        raft.term = max(raft.term, body["term"])
        raft.floor = max(raft.floor, tuple(body["position"]))
    raft.voted_for = node.id


async def join() -> None:
    """A key in lin-kv tells a lost disk from a first start."""
    key = f"started/{node.id}"
    if disk.exists("first-disk") or (await call_kv({"type": "read", "key": key})).get("code") == 20:
        disk.write("first-disk", "")
        await call_kv({"type": "write", "key": key, "value": 1})
    else:
        await recover_lost_disk()
    raft.joined = True
    raft.save()


@node.start
async def start() -> None:
    raft.load()
    if not raft.joined:
        await join()
    await raft.run()
