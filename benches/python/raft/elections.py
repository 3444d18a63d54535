# The state, the disk and the elections of a Raft key-value store. The benchmark appends replication.py.
import json
import random
from binascii import crc32
from typing import Callable
from sim import node, send, reply, disk, every, after, now

HEARTBEAT = 100
BATCH_BYTES = 4000      # per AppendEntries
WINDOW_BYTES = 5000     # uncommitted bytes in the leader's log
FILE_BYTES = 12000      # rewrite the file beyond this size

term = 0
voted = None
entries = []            # [term, command as JSON text or ""]
base = 0                # index and term of the last entry in the snapshot
base_term = 0
commit = 0              # committed entries are applied at once
values = {}
sessions = {}

role = "follower"
leader = None
deadline = 0
votes = set()
next_index = {}
match = {}
busy = {}
acked = {}
read_round = 0
last_beat = 0
own_match = 0
first_index = 0
queue = []              # writes that wait for room in the window
reads = []
pending = {}            # index -> [term, message]

buffer = []
waiters = []
flushing = False
must_rewrite = False
file_size = 0


def majority() -> int:
    return len(node.ids) // 2 + 1


def last_index() -> int:
    return base + len(entries)


def term_at(i: int) -> int:
    return base_term if i == base else entries[i - base - 1][0]


# ---- disk

def encode(record: list) -> str:
    text = json.dumps(record)
    return "%08x %s\n" % (crc32(text.encode()), text)


def save(record: list) -> None:
    buffer.append(encode(record))
    kick()


def save_meta() -> None:
    save(["meta", term, voted])


def kick() -> None:
    global flushing
    if not flushing:
        flushing = True
        after(0, flush)


def when_synced(action: Callable[[], None]) -> None:
    if flushing:
        waiters.append(action)
    else:
        action()


def snapshot() -> dict:
    return {"index": commit, "term": term_at(commit),
            "values": [[k, v] for k, v in values.items()],
            "sessions": [[c, s] for c, s in sessions.items()]}


def restore(snap: dict) -> None:
    global base, base_term, commit, values, sessions, entries
    base = snap["index"]
    base_term = snap["term"]
    commit = base
    entries = []
    values = {k: v for k, v in snap["values"]}
    sessions = {c: s for c, s in snap["sessions"]}


async def flush() -> None:
    global buffer, waiters, flushing, must_rewrite, file_size, base, base_term, entries
    while buffer or waiters or must_rewrite:
        data = "".join(buffer)
        ready = waiters
        buffer = []
        waiters = []
        if must_rewrite or (data and file_size + len(data) > FILE_BYTES):
            must_rewrite = False
            snap = snapshot()
            entries = entries[commit - base:]
            base = snap["index"]
            base_term = snap["term"]
            data = encode(["snap", snap]) + encode(["meta", term, voted]) + encode(["log", base, entries])
            disk.write("new", data)
            await disk.sync("new")
            disk.rename("new", "wal")
            file_size = len(data)
        elif data:
            disk.append("wal", data)
            file_size += len(data)
            await disk.sync("wal")
        for action in ready:
            action()
    flushing = False


def load() -> None:
    global term, voted, file_size, must_rewrite
    if disk.exists("new"):
        disk.delete("new")
    if not disk.exists("wal"):
        return
    for line in disk.read_bytes("wal").split(b"\n")[:-1]:
        if line[:9] != ("%08x " % crc32(line[9:])).encode():
            break
        file_size += len(line) + 1
        record = json.loads(line[9:].decode())
        if record[0] == "meta":
            term = record[1]
            voted = record[2]
        elif record[0] == "snap":
            restore(record[1])
        else:
            del entries[record[1] - base:]
            entries.extend(record[2])
    disk.truncate("wal", file_size)
    save_meta()         # syncs the truncation and whatever was read


@node.start
def start() -> None:
    load()
    reset_timer()
    every(20, tick)
    if len(node.ids) == 1:
        campaign()


# ---- elections

def reset_timer() -> None:
    global deadline
    deadline = now() + random.randint(300, 600)


def tick() -> None:
    if role == "leader":
        if now() - last_beat >= HEARTBEAT:
            heartbeat()
    elif now() >= deadline:
        campaign()


def step_down() -> None:
    global role, queue, reads
    if role == "leader":
        reset_timer()
    role = "follower"
    for msg in queue + [r[2] for r in reads]:
        reply(msg, {"type": "error", "code": 11})
    queue = []
    reads = []


def observe(body: dict) -> None:
    global term, voted, leader
    if body["term"] > term:
        term = body["term"]
        voted = None
        leader = None
        step_down()
        save_meta()


def campaign() -> None:
    global term, voted, role, leader, votes
    term += 1
    voted = node.id
    role = "candidate"
    leader = None
    votes = set()
    reset_timer()
    save_meta()
    mine = term

    def ask() -> None:
        if term == mine and role == "candidate":
            for peer in node.peers:
                send(peer, {"type": "vote", "term": term, "last": last_index(), "last_term": term_at(last_index())})
            count_vote(node.id)
    when_synced(ask)


def answer(dest: str, body: dict) -> None:
    when_synced(lambda: send(dest, body))


@node.on("vote")
def on_vote(msg: dict) -> None:
    global voted
    body = msg["body"]
    observe(body)
    fresh = (body["last_term"], body["last"]) >= (term_at(last_index()), last_index())
    granted = body["term"] == term and voted in (None, msg["src"]) and fresh
    if granted:
        voted = msg["src"]
        save_meta()
        reset_timer()
    answer(msg["src"], {"type": "voted", "term": term, "granted": granted})


@node.on("voted")
def on_voted(msg: dict) -> None:
    body = msg["body"]
    observe(body)
    if role == "candidate" and body["term"] == term and body["granted"]:
        count_vote(msg["src"])


def count_vote(voter: str) -> None:
    global role, leader, own_match, first_index
    votes.add(voter)
    if len(votes) >= majority():
        role = "leader"
        leader = node.id
        own_match = 0
        for peer in node.peers:
            next_index[peer] = last_index() + 1
            match[peer] = 0
            acked[peer] = 0
            busy[peer] = False
        first_index = last_index() + 1
        append("")
        heartbeat()


@node.on("leader")
def on_leader(msg: dict) -> None:
    reply(msg, {"type": "leader_ok", "leader": leader, "term": term})
