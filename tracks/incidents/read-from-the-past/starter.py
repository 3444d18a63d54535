"""One value, replicated with Raft. Reads need no disk and no log entry."""
import json

from sim import disk, every, node, now, reply, send

# Each server has its own timeout, so that votes are rarely split.
TIMEOUT_MS = 200 + 150 * node.ids.index(node.id)
MAJORITY = len(node.ids) // 2 + 1
UNAVAILABLE = 11  # the error code for "temporarily unavailable"

term = 0
voted_for: str | None = None
log: list[dict] = []
role = "follower"
commit = 0  # the number of committed entries
deadline = TIMEOUT_MS
votes: set[str] = set()
stored: dict[str, int] = {}  # how many entries each server has
waiting: dict[int, dict] = {}  # writes, by log index
beat = 0  # the number of the last heartbeat
reads: list[dict] = []


@node.start
def recover() -> None:
    global term, voted_for, log
    for line in disk.read_lines("state"):
        term, voted_for, log = json.loads(line)
    every(50, tick)


async def save() -> None:
    disk.write("state", json.dumps([term, voted_for, log]))
    await disk.sync("state")


async def tick() -> None:
    if role == "leader":
        replicate()
        send_heartbeats()
    elif now() >= deadline:
        await campaign()


def follow() -> None:
    global role, deadline
    role, deadline = "follower", now() + TIMEOUT_MS
    waiting.clear()
    reads.clear()


def accept_term(msg: dict) -> bool:
    """Adopts a newer term. Returns False for an outdated message."""
    global term, voted_for
    if msg["body"]["term"] > term:
        term, voted_for = msg["body"]["term"], None
        if role != "follower":
            follow()
    return msg["body"]["term"] == term


def log_end() -> list[int]:
    return [log[-1]["term"] if log else 0, len(log)]


async def campaign() -> None:
    global term, voted_for, role, votes, deadline
    term, voted_for, role = term + 1, node.id, "candidate"
    votes, deadline = {node.id}, now() + TIMEOUT_MS
    request = {"type": "request_vote", "term": term, "end": log_end()}
    await save()
    for peer in node.peers:
        send(peer, request)


@node.on("request_vote")
async def on_request_vote(msg: dict) -> None:
    global voted_for
    if (
        accept_term(msg)
        and not voted_for
        and msg["body"]["end"] >= log_end()
    ):
        voted_for = msg["src"]
        follow()
        await save()
        send(msg["src"], {"type": "vote", "term": msg["body"]["term"]})


@node.on("vote")
async def on_vote(msg: dict) -> None:
    global role, stored
    if accept_term(msg) and role == "candidate":
        votes.add(msg["src"])
        if len(votes) >= MAJORITY:
            role, stored = "leader", {name: 0 for name in node.ids}
            await propose({})


async def propose(entry: dict) -> None:
    log.append({"term": term, **entry})
    length = len(log)
    replicate()
    await save()
    stored[node.id] = length


def replicate() -> None:
    for peer in node.peers:
        if stored[peer] < len(log):
            send(peer, {"type": "append", "term": term, "log": log})


@node.on("append")
async def on_append(msg: dict) -> None:
    global log
    entries, length = msg["body"]["log"], 0
    if accept_term(msg):
        follow()
        if log[:len(entries)] != entries:
            log = entries
        length = len(entries)
    response = {"type": "append_ok", "term": term, "length": length}
    await save()
    send(msg["src"], response)


@node.on("append_ok")
def on_append_ok(msg: dict) -> None:
    global commit
    if not accept_term(msg) or role != "leader":
        return
    stored[msg["src"]] = max(stored[msg["src"]], msg["body"]["length"])
    length = sorted(stored.values())[-MAJORITY]
    if length > commit and log[length - 1]["term"] == term:
        commit = length
        for index in [index for index in waiting if index <= commit]:
            reply(waiting.pop(index), {"type": "write_ok"})


def send_heartbeats() -> None:
    global beat
    beat += 1
    for peer in node.peers:
        send(peer, {"type": "heartbeat", "term": term, "beat": beat,
                    "commit": min(commit, stored[peer])})


@node.on("heartbeat")
def on_heartbeat(msg: dict) -> None:
    global commit
    number = 0
    if accept_term(msg):
        follow()
        commit = max(commit, msg["body"]["commit"])
        number = msg["body"]["beat"]
    send(msg["src"], {"type": "heartbeat_ok", "term": term, "beat": number})


@node.on("heartbeat_ok")
def on_heartbeat_ok(msg: dict) -> None:
    if not accept_term(msg):
        return
    for read in list(reads):
        if msg["body"]["beat"] >= read["beat"]:
            read["acks"].add(msg["src"])
        if len(read["acks"]) >= MAJORITY:
            reads.remove(read)
            reply(
                read["msg"],
                {"type": "read_ok", "value": current_value()},
            )


def current_value() -> int | None:
    values = [entry["value"] for entry in log[:commit] if "value" in entry]
    return values[-1] if values else None


@node.on("write")
async def on_write(msg: dict) -> None:
    if role != "leader":
        return reply(msg, {"type": "error", "code": UNAVAILABLE})
    waiting[len(log) + 1] = msg
    await propose({"value": msg["body"]["value"]})


@node.on("read")
def on_read(msg: dict) -> None:
    """Responds once a majority confirms that this server still leads."""
    if role != "leader":
        return reply(msg, {"type": "error", "code": UNAVAILABLE})
    send_heartbeats()
    reads.append({"msg": msg, "beat": beat, "acks": {node.id}})


@node.view
def view() -> dict:
    row = [{"label": e.get("value", "-"), "note": f"t{e['term']}",
            "color": e["term"]} for e in log]
    picture = {"kind": "logs", "title": "Logs", "rows": {node.id: row},
               "commit": {node.id: commit}, "notes": {node.id: role}}
    return {
        "role": role,
        "term": term,
        "commit": commit,
        "picture": picture,
    }
