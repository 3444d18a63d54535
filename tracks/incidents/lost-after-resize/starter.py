"""A list of values, replicated with Raft. Servers can be removed."""
import json

from sim import disk, every, node, now, reply, send

# Each server has its own timeout, so that votes are rarely split.
TIMEOUT_MS = 200 + 150 * node.ids.index(node.id)
UNAVAILABLE, PRECONDITION_FAILED = 11, 22  # error codes

term = 0
voted_for: str | None = None
log: list[dict] = []
role = "follower"
commit = 0  # the number of committed entries
deadline = TIMEOUT_MS
heard_at = 0  # when the last append of a leader arrived
votes: set[str] = set()
stored: dict[str, int] = {}  # how many entries each server has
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


def members() -> list[str]:
    """A removal counts as soon as it is in this server's log."""
    removed = [entry["remove"] for entry in log if "remove" in entry]
    return [name for name in node.ids if name not in removed]


def majority() -> int:
    return len(members()) // 2 + 1


async def tick() -> None:
    if role == "leader":
        replicate()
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
    # A removed server must not disturb a working leader.
    if role == "leader" or now() - heard_at < 150:
        return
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
        if len(votes & set(members())) >= majority():
            role, stored = "leader", {name: 0 for name in node.ids}
            await propose({})


async def propose(entry: dict) -> None:
    log.append({"term": term, **entry})
    length = len(log)
    replicate()
    await save()
    stored[node.id] = length


def replicate() -> None:
    body = {"type": "append", "term": term, "log": log, "commit": commit}
    for peer in members():
        if peer != node.id:
            send(peer, body)


@node.on("append")
async def on_append(msg: dict) -> None:
    global log, commit, heard_at
    entries, length = msg["body"]["log"], 0
    if accept_term(msg):
        follow()
        if log[:len(entries)] != entries:
            log = entries
        commit = max(commit, msg["body"]["commit"])
        length, heard_at = len(entries), now()
    response = {"type": "append_ok", "term": term, "length": length}
    await save()
    send(msg["src"], response)


@node.on("append_ok")
def on_append_ok(msg: dict) -> None:
    global commit
    if not accept_term(msg) or role != "leader":
        return
    stored[msg["src"]] = max(stored[msg["src"]], msg["body"]["length"])
    length = sorted(stored[name] for name in members())[-majority()]
    if length > commit and log[length - 1]["term"] == term:
        commit = length
        for index in [index for index in waiting if index <= commit]:
            respond(waiting.pop(index))


def respond(msg: dict) -> None:
    body: dict = {"type": msg["body"]["type"] + "_ok"}
    if body["type"] == "read_ok":
        body["values"] = [e["value"] for e in log[:commit] if "value" in e]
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


@node.on("remove")
async def on_remove(msg: dict) -> None:
    """Removes one server at a time, so old and new majorities overlap."""
    name = msg["body"]["server"]
    if role != "leader" or any("remove" in e for e in log[commit:]):
        return reply(msg, {"type": "error", "code": UNAVAILABLE})
    if name == node.id or len(set(members()) - {name}) < 2:
        return reply(msg, {"type": "error", "code": PRECONDITION_FAILED})
    await submit(msg, {"remove": name})


@node.view
def view() -> dict:
    row = [{"label": e.get("value", "-" + e.get("remove", "")),
            "note": f"t{e['term']}", "color": e["term"]} for e in log]
    picture = {"kind": "logs", "title": "Logs", "rows": {node.id: row},
               "commit": {node.id: commit}, "notes": {node.id: role}}
    return {
        "role": role,
        "term": term,
        "commit": commit,
        "picture": picture,
    }
