"""Raft's election. One loop does all the work, so nothing can change
while the node waits for its disk."""
import json
import random

from sim import disk, mailbox, node, now, reply, send

current_term = 0
voted_for: str | None = None
saved = ""  # the text that this incarnation has last saved
role = "follower"
votes: set[str] = set()
deadline = 0  # of a leader's next heartbeat, or else of the next election
inbox = mailbox()

for kind in ["request_vote", "append_entries"]:
    node.on(kind)(lambda msg: inbox.put(msg))
    node.on(kind + "_response")(lambda msg: inbox.put(msg))
node.on("timeout_now")(lambda msg: inbox.put(msg))


@node.start
async def start() -> None:
    load()
    reset_timer()
    while True:
        try:
            msg = await inbox.take(timeout=max(deadline - now(), 1))
            await handle(msg)
        except TimeoutError:
            pass
        if now() >= deadline and role == "leader":
            send_heartbeats()
        elif now() >= deadline:
            await start_election()


async def handle(msg: dict) -> None:
    body = msg["body"]
    if body["type"] == "timeout_now":
        await start_election()
        return
    observe_term(body["term"])
    is_current = body["term"] == current_term
    if body["type"] == "request_vote":
        await respond(msg, "granted", is_current and vote(msg["src"]))
    elif body["type"] == "append_entries":
        if is_current:
            follow()
        await respond(msg, "success", is_current)
    elif body["type"] == "request_vote_response":
        if is_current and body["granted"]:
            count_vote(msg["src"])


async def respond(msg: dict, field: str, is_yes: bool) -> None:
    await save()
    kind = msg["body"]["type"] + "_response"
    reply(msg, {"type": kind, "term": current_term, field: is_yes})


def reset_timer() -> None:
    global deadline
    deadline = now() + random.randint(150, 300)


def follow() -> None:
    global role
    role = "follower"
    reset_timer()


def observe_term(term: int) -> None:
    global current_term, voted_for, role
    if term > current_term:
        # Other nodes keep their deadline. Otherwise a candidate that
        # they refuse could postpone their elections forever.
        if role == "leader":
            reset_timer()
        current_term = term
        voted_for = None
        role = "follower"


def vote(candidate: str) -> bool:
    global voted_for
    if voted_for not in (None, candidate):
        return False
    voted_for = candidate
    reset_timer()
    return True


async def start_election() -> None:
    global role, voted_for, votes
    observe_term(current_term + 1)
    role = "candidate"
    voted_for = node.id
    votes = {node.id}
    reset_timer()
    await save()
    broadcast({"type": "request_vote", "candidate": node.id})


def count_vote(voter: str) -> None:
    global role
    votes.add(voter)
    if role == "candidate" and len(votes) > len(node.ids) // 2:
        role = "leader"
        send_heartbeats()


def send_heartbeats() -> None:
    global deadline
    deadline = now() + 50
    broadcast({"type": "append_entries", "leader": node.id})


def broadcast(body: dict) -> None:
    for peer in node.peers:
        send(peer, {**body, "term": current_term})


async def save() -> None:
    """A crash leaves either the old file or the new one."""
    global saved, deadline
    text = json.dumps([current_term, voted_for])
    if text != saved:
        disk.write("vote.new", text)
        started = now()
        await disk.sync("vote.new")
        deadline += now() - started  # the timeout counts from the response
        disk.rename("vote.new", "vote")
        saved = text


def load() -> None:
    global current_term, voted_for
    if disk.exists("vote"):
        current_term, voted_for = json.loads(disk.read("vote"))
