"""A lock service on Raft. The leader ends a lease with an entry in the log."""
import json
import random

from sim import after, disk, every, node, now, reply, send

TICK_MS = 25
HEARTBEAT_MS = 100
POLL_MS = 700
BATCH = 60

term: int = 0
voted_for: str | None = None
entries: list[dict] = []
role: str = "follower"
leader: str | None = None
votes: set[str] = set()
commit: int = 0
next_index: dict[str, int] = {}
match_index: dict[str, int] = {}
election_at: int = 0
heartbeat_at: int = 0

written: int = 0  # records in the journal since the start
synced: int = 0
syncing: bool = False
after_sync: list = []

applied: int = 0
locks: dict[str, dict] = {}
events: list[dict] = []
deadlines: dict[str, float] = {}  # on this node's own clock
pending: dict[int, tuple[int, dict]] = {}  # index -> term and request
watches: list[dict] = []


def error(code: int) -> dict:
    return {"type": "error", "code": code}


# The journal

def journal(record: dict) -> None:
    global written
    disk.append("journal", json.dumps(record) + "\n")
    written += 1


def save_vote() -> None:
    journal({"term": term, "vote": voted_for})


def store(index: int, entry: dict) -> None:
    del entries[index - 1:]
    entries.append(entry)
    journal({"index": index, "entry": entry})


def when_durable(action) -> None:
    """Runs the action once the present journal is on the disk, unless the term has ended."""
    global syncing
    if synced == written:
        action()
        return
    after_sync.append((written, term, action))
    if not syncing:
        syncing = True
        after(0, sync_journal)


async def sync_journal() -> None:
    global synced, syncing
    while after_sync:
        target = written
        await disk.sync("journal")
        synced = target
        while after_sync and after_sync[0][0] <= synced:
            _, its_term, action = after_sync.pop(0)
            if its_term == term:
                action()
    syncing = False


@node.start
def recover() -> None:
    global term, voted_for
    if disk.exists("journal"):
        size = 0
        for line in disk.read("journal").split("\n")[:-1]:
            try:
                record = json.loads(line)
            except ValueError:
                break
            size += len(line) + 1
            if "entry" in record:
                del entries[record["index"] - 1:]
                entries.append(record["entry"])
            else:
                term, voted_for = record["term"], record["vote"]
        disk.truncate("journal", size)
    postpone_election()
    every(TICK_MS, tick)


# Raft

def term_at(index: int) -> int:
    return entries[index - 1]["term"] if index else 0


def postpone_election() -> None:
    global election_at
    election_at = now() + random.randint(350, 700)


def see_term(other: int) -> None:
    global term, voted_for, role, leader
    if other > term:
        if role == "leader":
            postpone_election()
        term, voted_for, role, leader = other, None, "follower", None
        save_vote()


def tick() -> None:
    global heartbeat_at
    if role == "leader":
        expire_leases()
        if now() >= heartbeat_at:
            heartbeat_at = now() + HEARTBEAT_MS
            for peer in node.peers:
                replicate(peer)
    elif now() >= election_at:
        campaign()


def campaign() -> None:
    global term, voted_for, role, leader
    term, voted_for, role, leader = term + 1, node.id, "candidate", None
    votes.clear()
    postpone_election()
    save_vote()
    when_durable(request_votes)


def request_votes() -> None:
    for peer in node.peers:
        send(peer, {"type": "request_vote", "term": term,
                    "last_term": term_at(len(entries)), "length": len(entries)})
    count_vote(node.id)


@node.on("request_vote")
def on_request_vote(msg: dict) -> None:
    global voted_for
    body = msg["body"]
    see_term(body["term"])
    current = (body["last_term"], body["length"]) >= (term_at(len(entries)), len(entries))
    if body["term"] == term and current and voted_for in (None, msg["src"]):
        voted_for = msg["src"]
        save_vote()
        postpone_election()
        when_durable(lambda: send(msg["src"], {"type": "vote", "term": term}))


@node.on("vote")
def on_vote(msg: dict) -> None:
    if msg["body"]["term"] == term:
        count_vote(msg["src"])


def count_vote(voter: str) -> None:
    global role, leader
    votes.add(voter)
    if role == "candidate" and len(votes) > len(node.ids) // 2:
        role, leader = "leader", node.id
        for peer in node.ids:
            next_index[peer] = len(entries) + 1
            match_index[peer] = 0
        for name in locks:
            start_lease(name)
        propose({"type": "noop"})


def propose(command: dict) -> None:
    index = len(entries) + 1
    store(index, {"term": term, "command": command})
    when_durable(lambda: matched(node.id, index))
    for peer in node.peers:
        replicate(peer)


def replicate(peer: str) -> None:
    prev = next_index[peer] - 1
    batch = entries[prev:prev + BATCH]
    next_index[peer] += len(batch)
    send(peer, {"type": "append", "term": term, "prev": prev, "prev_term": term_at(prev),
                "entries": batch, "commit": commit})


@node.on("append")
def on_append(msg: dict) -> None:
    global role, leader
    body = msg["body"]
    see_term(body["term"])
    if body["term"] == term:
        role, leader = "follower", msg["src"]
        postpone_election()
    index = body["prev"]
    if body["term"] < term or index > len(entries) or term_at(index) != body["prev_term"]:
        hint = len(entries) if index > len(entries) else max(commit, index - BATCH)
        send(msg["src"], {"type": "rejected", "term": term, "hint": hint})
        return
    for entry in body["entries"]:
        index += 1
        if index > len(entries) or term_at(index) != entry["term"]:
            store(index, entry)
    commit_up_to(min(body["commit"], index))
    when_durable(lambda: send(msg["src"], {"type": "appended", "term": term, "index": index}))


@node.on("rejected")
def on_rejected(msg: dict) -> None:
    body, peer = msg["body"], msg["src"]
    see_term(body["term"])
    if role == "leader" and body["term"] == term:
        next_index[peer] = min(next_index[peer], max(body["hint"], match_index[peer]) + 1)
        replicate(peer)


@node.on("appended")
def on_appended(msg: dict) -> None:
    if role == "leader" and msg["body"]["term"] == term:
        matched(msg["src"], msg["body"]["index"])


def matched(peer: str, index: int) -> None:
    match_index[peer] = max(match_index[peer], index)
    on_majority = sorted(match_index.values())[len(node.ids) // 2]
    if term_at(on_majority) == term:
        commit_up_to(on_majority)


def commit_up_to(index: int) -> None:
    global commit, applied
    commit = max(commit, index)
    while applied < commit:
        applied += 1
        entry = entries[applied - 1]
        result = execute(entry["command"])
        if applied in pending:
            its_term, request = pending.pop(applied)
            reply(request, result if its_term == entry["term"] else error(11))
    for watch in list(watches):
        if watch["body"]["revision"] <= len(events):
            finish_watch(watch)


# Locks and keys

def start_lease(name: str) -> None:
    deadlines[name] = now() + locks[name]["lease_ms"] * 1.12 + 5


def expire_leases() -> None:
    for name, deadline in list(deadlines.items()):
        if now() >= deadline:
            del deadlines[name]
            propose({"type": "expire", "lock": name, "renewed": locks[name]["renewed"]})


def free(name: str) -> None:
    del locks[name]
    deadlines.pop(name, None)


def execute(command: dict) -> dict:
    kind, name = command["type"], command.get("lock")
    held = locks.get(name)
    if kind == "acquire":
        if held and held["owner"] != command["owner"]:
            return error(22)
        token = held["token"] if held else applied
        locks[name] = {"owner": command["owner"], "token": token,
                       "lease_ms": command["lease_ms"], "renewed": applied}
        start_lease(name)
        return {"type": "acquire_ok", "token": token}
    if kind == "release":
        if not held or (held["owner"], held["token"]) != (command["owner"], command["token"]):
            return error(22)
        free(name)
        return {"type": "release_ok"}
    if kind == "put":
        if name is not None and (not held or held["token"] != command["token"]):
            return error(22)
        events.append({"revision": len(events) + 1, "key": command["key"], "value": command["value"]})
        return {"type": "put_ok", "revision": len(events)}
    if kind == "expire" and held and held["renewed"] == command["renewed"]:
        free(name)
    return {"type": "ok"}


def on_request(msg: dict) -> None:
    if role != "leader":
        reply(msg, error(11))
        return
    pending[len(entries) + 1] = (term, msg)
    propose({key: value for key, value in msg["body"].items() if key != "msg_id"})


for request_type in ("acquire", "release", "put"):
    node.on(request_type)(on_request)


@node.on("leader")
def on_leader(msg: dict) -> None:
    reply(msg, {"type": "leader_ok", "leader": leader, "term": term})


@node.on("watch")
def on_watch(msg: dict) -> None:
    watches.append(msg)
    if msg["body"]["revision"] <= len(events):
        finish_watch(msg)
    else:
        after(POLL_MS, lambda: finish_watch(msg))


def finish_watch(msg: dict) -> None:
    if msg in watches:
        watches.remove(msg)
        first = msg["body"]["revision"] - 1
        reply(msg, {"type": "watch_ok", "events": events[first:first + 100]})
