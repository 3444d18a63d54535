"""A list of values, replicated with Raft."""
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
seen_at: dict[str, int] = {}  # when each peer last responded
waiting: dict[int, dict] = {}  # clients' requests, by log index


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
        reachable = sum(now() - at < 400 for at in seen_at.values())
        if 1 + reachable < MAJORITY:
            follow()
    elif now() >= deadline:
        await campaign()


def follow() -> None:
    global role, deadline
    role, deadline = "follower", now() + TIMEOUT_MS
    waiting.clear()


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
    is_up_to_date = msg["body"]["end"] >= log_end()
    if accept_term(msg) and not voted_for and is_up_to_date:
        voted_for = msg["src"]
        follow()
        await save()
        send(msg["src"], {"type": "vote", "term": msg["body"]["term"]})


@node.on("vote")
async def on_vote(msg: dict) -> None:
    global role, stored
    if accept_term(msg) and role == "candidate":
        votes.add(msg["src"])
        seen_at[msg["src"]] = now()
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
    body = {"type": "append", "term": term, "log": log,
            "commit": commit}
    for peer in node.peers:
        send(peer, body)


@node.on("append")
async def on_append(msg: dict) -> None:
    global log, commit
    entries, length = msg["body"]["log"], 0
    if accept_term(msg):
        follow()
        if log[:len(entries)] != entries:
            log = entries
        commit = max(commit, msg["body"]["commit"])
        length = len(entries)
    response = {"type": "append_ok", "term": term, "length": length}
    await save()
    send(msg["src"], response)


@node.on("append_ok")
def on_append_ok(msg: dict) -> None:
    global commit
    if not accept_term(msg) or role != "leader":
        return
    seen_at[msg["src"]] = now()
    stored[msg["src"]] = max(stored[msg["src"]], msg["body"]["length"])
    length = sorted(stored.values())[-MAJORITY]
    if length > commit and log[length - 1]["term"] == term:
        commit = length
        for index in [index for index in waiting if index <= commit]:
            respond(waiting.pop(index))


def respond(msg: dict) -> None:
    body: dict = {"type": msg["body"]["type"] + "_ok"}
    if body["type"] == "read_ok":
        entries = log[:commit]
        body["values"] = [e["value"] for e in entries if "value" in e]
    reply(msg, body)


async def submit(msg: dict, entry: dict) -> None:
    if role != "leader":
        return reply(msg, {"type": "error", "code": UNAVAILABLE})
    waiting[len(log) + 1] = msg
    await propose(entry)


@node.on("write")
async def on_write(msg: dict) -> None:
    await submit(msg, {"value": msg["body"]["value"]})


@node.on("read")
async def on_read(msg: dict) -> None:
    await submit(msg, {})


@node.view
def view() -> dict:
    row = [{"label": e.get("value", "-"), "note": f"t{e['term']}",
            "color": e["term"]} for e in log]
    picture = {"kind": "logs", "title": "Logs", "rows": {node.id: row},
               "commit": {node.id: commit}, "notes": {node.id: role}}
    return {"role": role, "term": term, "commit": commit,
            "picture": picture}
