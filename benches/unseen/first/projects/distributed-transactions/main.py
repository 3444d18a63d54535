import asyncio
import json
import random
import zlib
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from sim import crypto, disk, every, mailbox, node, now, reply, send, sleep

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


class Store:
    """A shard under two-phase locking. The first decision in a transaction's primary group is its outcome."""

    def __init__(self) -> None:
        self.lists: dict[int, list[int]] = {}
        self.prepared: dict[str, Json] = {}
        self.outcomes: dict[str, str] = {}
        self.locks: dict[str, tuple[set[int], set[int]]] = {}
        self.resolve_at: dict[str, int] = {}

    def apply(self, command: Json) -> Json:
        if command["type"] == "prepare":
            return self.prepare(command["id"], command)
        return self.decide(command["id"], command["outcome"])

    def prepare(self, txn: str, command: Json) -> Json:
        if txn in self.outcomes:
            return {"status": "decided"}
        reads = {step[1] for step in command["steps"] if step[0] == "r"}
        writes = {step[1] for step in command["steps"] if step[0] == "append"}
        if txn not in self.prepared:
            if any(writes & used or reads & written for used, written in self.locks.values()):
                return {"status": "busy"}
            self.prepared[txn] = command
            self.locks[txn] = (reads | writes, writes)
            self.resolve_at[txn] = now() + RESOLVE_MS
        return {"status": "prepared", "lists": [[key, list(self.lists.get(key, []))] for key in sorted(reads)]}

    def decide(self, txn: str, proposal: str) -> Json:
        outcome = self.outcomes.setdefault(txn, proposal)
        if txn in self.prepared:
            self.locks.pop(txn)
            self.resolve_at.pop(txn)
            for kind, key, value in self.prepared.pop(txn)["steps"]:
                if kind == "append" and outcome == "commit":
                    self.lists.setdefault(key, []).append(value)
        return {"status": outcome}


def form_groups() -> list[list[str]]:
    names = sorted(node.ids, key=lambda name: int(name[1:]))
    size = 3 if len(names) > 3 else 1
    return [names[first : first + size] for first in range(0, len(names), size)]


RESOLVE_MS = 600
RETRY_MS = 100
LOCK_WAIT_MS = 100

groups = form_groups()
own_group = [node.id in members for members in groups].index(True)
store = Store()
raft = Raft(groups[own_group])
calls: dict[str, Any] = {}


def unique_id() -> str:
    return crypto.hex(crypto.random_bytes(8))


async def call(group: int, command: Json) -> Json:
    """Commands are idempotent. They go to the whole group, and only its leader responds."""
    call_id, box = unique_id(), mailbox()
    calls[call_id] = box
    result = {"status": "unknown"}
    for _ in range(4):
        submit(group, call_id, command)
        try:
            result = await box.take(timeout=RETRY_MS)
            break
        except TimeoutError:
            continue
    calls.pop(call_id)
    return result


def submit(group: int, call_id: str, command: Json) -> None:
    if group == own_group and raft.role == "leader":
        raft.propose(command, lambda result: deliver(call_id, result))
        return
    for member in groups[group]:
        if member != node.id:
            send(member, {"type": "call", "call": call_id, "command": command})


def deliver(call_id: str, result: Json) -> None:
    if call_id in calls:
        calls[call_id].put(result)


@node.on("call")
def on_call(msg: Json) -> None:
    src, body = msg["src"], msg["body"]
    if raft.role == "leader":
        raft.propose(body["command"], lambda result: send(src, {"type": "result", "call": body["call"], "result": result}))


@node.on("result")
def on_result(msg: Json) -> None:
    deliver(msg["body"]["call"], msg["body"]["result"])


async def decide(txn: str, group: int, outcome: str) -> str:
    return (await call(group, {"type": "decide", "id": txn, "outcome": outcome}))["status"]


def announce(txn: str, participants: list[int], outcome: str) -> None:
    for group in participants:
        asyncio.create_task(decide(txn, group, outcome))


async def prepare(group: int, command: Json) -> Json:
    deadline = now() + LOCK_WAIT_MS
    while True:
        result = await call(group, command)
        if result["status"] != "busy" or now() >= deadline:
            return result
        await sleep(random.randint(10, 40))


async def prepare_all(txn: str, steps: list[Any], participants: list[int], primary: int) -> dict[int, list[int]] | None:
    """Locks the groups in ascending order, which rules out deadlocks."""
    lists = {}
    for group in participants:
        part = [step for step in steps if step[1] % len(groups) == group]
        result = await prepare(group, {"type": "prepare", "id": txn, "steps": part, "primary": primary})
        if result["status"] != "prepared":
            announce(txn, [other for other in participants if other <= group], "abort")
            return None
        lists.update(dict(result["lists"]))
    return lists


def fill_reads(steps: list[Any], lists: dict[int, list[int]]) -> list[Any]:
    filled = []
    for kind, key, value in steps:
        if kind == "append":
            lists.setdefault(key, []).append(value)
        filled.append([kind, key, list(lists[key]) if kind == "r" else value])
    return filled


async def transact(steps: list[Any]) -> Json:
    txn = unique_id()
    participants = sorted({step[1] % len(groups) for step in steps}) or [own_group]
    primary = own_group if own_group in participants else participants[0]
    lists = await prepare_all(txn, steps, participants, primary)
    if lists is None:
        return error(30)
    outcome = await decide(txn, primary, "commit")
    if outcome == "unknown":
        return error(13)
    announce(txn, [group for group in participants if group != primary], outcome)
    return {"type": "txn_ok", "txn": fill_reads(steps, lists)} if outcome == "commit" else error(30)


async def serve(msg: Json) -> None:
    reply(msg, await transact(msg["body"]["txn"]))


@node.on("txn")
def on_txn(msg: Json) -> None:
    asyncio.create_task(serve(msg))


async def resolve(txn: str, primary: int) -> None:
    outcome = await decide(txn, primary, "abort")
    if outcome != "unknown" and primary != own_group:
        await decide(txn, own_group, outcome)


def resolve_abandoned() -> None:
    if raft.role != "leader":
        return
    for txn, command in store.prepared.items():
        if now() >= store.resolve_at[txn]:
            store.resolve_at[txn] = now() + RESOLVE_MS
            asyncio.create_task(resolve(txn, command["primary"]))


@node.start
async def start() -> None:
    raft.load()
    every(100, resolve_abandoned)
    await raft.run()
