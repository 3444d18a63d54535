"""Raft with sessions, snapshots, group commit and reads that skip the log."""
import json
import random
import zlib
from typing import Callable

from sim import after, disk, every, node, now, reply, send

HEARTBEAT = 60
JOURNAL_BYTES = 14000
WINDOW_BYTES = 6000  # Uncommitted entries can't be compacted, so the leader limits them.

term = 0
voted_for: str | None = None
entries: list[dict] = []  # The log after the index `base`.
base = 0
base_term = 0
commit = 0  # A node applies an entry as soon as it is committed.
values: dict[str, int | str] = {}
sessions: dict[str, list] = {}

role = "follower"
leader: str | None = None
deadline = 0
votes: set[str] = set()

next_index: dict[str, int] = {}
match_index: dict[str, int] = {}
own_match = 0
first_own = 0
beat = 0
beats: dict[str, int] = {}
last_broadcast = 0
backlog: list[dict] = []
waiting: dict[int, dict] = {}
reads: list[tuple[int, dict]] = []

unsaved: list[str] = []
callbacks: list[Callable[[], None]] = []
must_rewrite = False
saving = False


def last_index() -> int:
    return base + len(entries)


def term_at(index: int) -> int:
    return base_term if index == base else entries[index - base - 1]["term"]


def majority() -> int:
    return len(node.ids) // 2 + 1


def error(code: int) -> dict:
    return {"type": "error", "code": code}


# The state machine

def execute(op: dict) -> dict:
    key = json.dumps(op["key"])
    if op["type"] == "write":
        values[key] = op["value"]
        return {"type": "write_ok"}
    if key not in values:
        return error(20)
    if op["type"] == "read":
        return {"type": "read_ok", "value": values[key]}
    if values[key] != op["from"]:
        return error(22)
    values[key] = op["to"]
    return {"type": "cas_ok"}


def execute_once(op: dict) -> dict:
    if "client" not in op:
        return execute(op)
    session = sessions.get(op["client"])
    if session is not None and op["seq"] <= session[0]:
        return session[1] if op["seq"] == session[0] else error(13)
    result = execute(op)
    sessions[op["client"]] = [op["seq"], result]
    return result


def commit_to(index: int) -> None:
    global commit
    while commit < index:
        commit += 1
        op = entries[commit - base - 1]["op"]
        if op is not None:
            result = execute_once(op)
            if commit in waiting:
                reply(waiting.pop(commit), dict(result))


def snapshot() -> dict:
    return {"index": commit, "term": term_at(commit), "values": values, "sessions": sessions}


def install(state: dict) -> None:
    global entries, base, base_term, commit, values, sessions
    index = state["index"]
    matches = index <= last_index() and term_at(index) == state["term"]
    entries = entries[index - base:] if matches else []
    base, base_term, commit = index, state["term"], index
    values, sessions = state["values"], state["sessions"]


# The journal

def encode(record: dict) -> str:
    text = json.dumps(record)
    return f"{zlib.crc32(text.encode()):08x}{text}\n"


def vote_record() -> str:
    return encode({"term": term, "vote": voted_for})


def log_record(prev: int) -> str:
    return encode({"prev": prev, "entries": entries[prev - base:], "commit": commit})


def when_saved(callback: Callable[[], None]) -> None:
    """Calls back once all changes so far are durable, unless the term has changed by then."""
    global saving
    asked_in = term

    def guarded() -> None:
        if term == asked_in:
            callback()

    if not (saving or unsaved or must_rewrite):
        callback()
        return
    callbacks.append(guarded)
    if not saving:
        saving = True
        after(0, save)


async def save() -> None:
    global unsaved, callbacks, must_rewrite, saving
    while callbacks:
        text, ready = "".join(unsaved), callbacks
        unsaved, callbacks = [], []
        if must_rewrite or (text and disk.size("journal") + len(text) > JOURNAL_BYTES):
            must_rewrite = False
            await rewrite()
        elif text:
            disk.append("journal", text)
            await disk.sync("journal")
        for callback in ready:
            callback()
    saving = False


async def rewrite() -> None:
    state = snapshot()
    install(state)
    disk.write("journal.new", encode({"snapshot": state}) + vote_record() + log_record(base))
    await disk.sync("journal.new")
    disk.rename("journal.new", "journal")


@node.start
def recover() -> None:
    global term, voted_for, entries
    if not disk.exists("journal"):
        disk.write("journal", "")
    intact = 0
    for line in disk.read("journal").split("\n")[:-1]:
        if line[:8] != f"{zlib.crc32(line[8:].encode()):08x}":
            break
        intact += len(line) + 1
        record = json.loads(line[8:])
        if "snapshot" in record:
            install(record["snapshot"])
        elif "vote" in record:
            term, voted_for = record["term"], record["vote"]
        else:
            entries = entries[:record["prev"] - base] + record["entries"]
            commit_to(record["commit"])
    disk.truncate("journal", intact)
    reset_deadline()
    every(30, tick)
    if not node.peers:
        campaign()


# Elections

def reset_deadline() -> None:
    global deadline
    deadline = now() + random.randint(250, 550)


def tick() -> None:
    if role == "leader":
        if now() - last_broadcast >= HEARTBEAT:
            broadcast()
    elif now() >= deadline:
        campaign()


def is_current(body: dict) -> bool:
    """Adopts a higher term, and tells whether the message belongs to our term."""
    global term, voted_for, role, leader
    if body["term"] > term:
        if role == "leader":
            reset_deadline()
            drop_requests()
        term, voted_for = body["term"], None
        role, leader = "follower", None
        unsaved.append(vote_record())
    return body["term"] == term


def drop_requests() -> None:
    for msg in backlog + [read for _, read in reads]:
        reply(msg, error(11))
    for msg in waiting.values():
        reply(msg, error(13))
    backlog.clear()
    reads.clear()
    waiting.clear()


def campaign() -> None:
    global term, voted_for, role, leader
    term, voted_for = term + 1, node.id
    role, leader = "candidate", None
    votes.clear()
    reset_deadline()
    unsaved.append(vote_record())
    when_saved(ask_for_votes)


def ask_for_votes() -> None:
    for peer in node.peers:
        send(peer, {"type": "ask", "term": term, "last": last_index(), "last_term": term_at(last_index())})
    count_vote(node.id)


@node.on("ask")
def on_ask(msg: dict) -> None:
    global voted_for
    body = msg["body"]
    if not is_current(body) or voted_for not in (None, msg["src"]):
        return
    if (body["last_term"], body["last"]) >= (term_at(last_index()), last_index()):
        voted_for = msg["src"]
        unsaved.append(vote_record())
        reset_deadline()
        when_saved(lambda: send(msg["src"], {"type": "vote", "term": term}))


@node.on("vote")
def on_vote(msg: dict) -> None:
    if is_current(msg["body"]):
        count_vote(msg["src"])


def count_vote(voter: str) -> None:
    global role, leader, own_match, first_own
    votes.add(voter)
    if role == "candidate" and len(votes) >= majority():
        role, leader = "leader", node.id
        own_match, first_own = 0, last_index() + 1
        for peer in node.peers:
            next_index[peer] = first_own
            match_index[peer] = 0
            beats[peer] = 0
        propose([None])


# The leader

def propose(ops: list) -> None:
    prev = last_index()
    entries.extend([{"term": term, "op": op} for op in ops])
    unsaved.append(log_record(prev))
    broadcast()
    when_saved(lambda: on_own_sync(prev + len(ops)))


def on_own_sync(index: int) -> None:
    global own_match
    own_match = index
    advance()


def broadcast() -> None:
    global beat, last_broadcast
    beat += 1
    last_broadcast = now()
    for peer in node.peers:
        replicate(peer)


def replicate(peer: str) -> None:
    body = {"type": "append", "term": term, "beat": beat, "commit": commit}
    prev = next_index[peer] - 1
    if prev < base:
        body["snapshot"] = snapshot()
        prev = commit
    body.update({"prev": prev, "prev_term": term_at(prev), "entries": entries[prev - base:]})
    send(peer, body)
    next_index[peer] = last_index() + 1


@node.on("appended")
def on_appended(msg: dict) -> None:
    peer, body = msg["src"], msg["body"]
    if not is_current(body) or role != "leader":
        return
    beats[peer] = max(beats[peer], body["beat"])
    if body["ok"]:
        match_index[peer] = max(match_index[peer], body["index"])
    else:
        next_index[peer] = max(match_index[peer], body["index"]) + 1
    advance()


@node.on("newer_term")
def on_newer_term(msg: dict) -> None:
    is_current(msg["body"])


def reached_by_majority(own: int, others: dict[str, int]) -> int:
    return sorted([own] + list(others.values()), reverse=True)[majority() - 1]


def advance() -> None:
    index = reached_by_majority(own_match, match_index)
    if index >= first_own:
        commit_to(index)
    if commit >= first_own:
        confirmed = reached_by_majority(beat, beats)
        while reads and reads[0][0] <= confirmed:
            msg = reads.pop(0)[1]
            reply(msg, execute(msg["body"]))
    if backlog:
        admit()


def admit() -> None:
    used = len(json.dumps(entries[commit - base:]))
    ops: list[dict] = []
    while backlog and used < WINDOW_BYTES:
        msg = backlog.pop(0)
        ops.append({name: value for name, value in msg["body"].items() if name != "msg_id"})
        used += len(json.dumps(ops[-1])) + 22
        waiting[last_index() + len(ops)] = msg
    if ops:
        propose(ops)


# The follower

@node.on("append")
def on_append(msg: dict) -> None:
    global role, leader, entries, must_rewrite
    body = msg["body"]
    if not is_current(body):
        send(msg["src"], {"type": "newer_term", "term": term})
        return
    role, leader = "follower", msg["src"]
    reset_deadline()
    if "snapshot" in body and body["snapshot"]["index"] > commit:
        install(body["snapshot"])
        must_rewrite = True
    prev = body["prev"]
    end = prev + len(body["entries"])
    ok = prev < base or (prev <= last_index() and term_at(prev) == body["prev_term"])
    if ok:
        same = max(prev, base)
        while same < min(end, last_index()) and term_at(same + 1) == body["entries"][same - prev]["term"]:
            same += 1
        if same < end:
            entries = entries[:same - base] + body["entries"][same - prev:]
        commit_to(min(body["commit"], end))
        if same < end:
            unsaved.append(log_record(same))
    response = {"type": "appended", "term": term, "beat": body["beat"], "ok": ok, "index": end if ok else commit}
    when_saved(lambda: send(msg["src"], response))


# Clients

@node.on("leader")
def on_leader(msg: dict) -> None:
    reply(msg, {"type": "leader_ok", "leader": leader, "term": term})


def on_request(msg: dict) -> None:
    if role != "leader" and node.peers:
        reply(msg, error(11))
        return
    if msg["body"]["type"] == "read":
        broadcast()
        reads.append((beat, msg))
    else:
        backlog.append(msg)
    if role == "leader":
        advance()


for request_type in ("read", "write", "cas"):
    node.on(request_type)(on_request)
