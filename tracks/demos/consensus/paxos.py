"""Paxos: agree on one value, despite crashes.

Try to make choose_value() always return `proposed`.
Can red win after blue was chosen?
"""

import json
import random

from sim import disk, mailbox, node, reply, send, sleep

RETRY_MS = 100
MAJORITY = len(node.ids) // 2 + 1

# This state is on disk. Change it only with save().
# A ballot is [round, name], so no two nodes share one.
saved: dict = {
    "promised": None,
    "accepted_ballot": None,
    "accepted_value": None,
    "decided": None,
}

proposed: object = None
ballot: list | None = None
highest_round: int = 0
phase: str | None = None
votes: dict[str, dict] = {}  # responses in this phase
clients: list[dict] = []
uninformed: set[str] = set()
inbox = mailbox()


# ---- The proposer ----


def choose_value(promises: list[dict]) -> object:
    """An accepted value may be chosen, so it goes first."""
    found = [p for p in promises if p["accepted_ballot"]]
    if not found:
        return proposed
    newest = max(found, key=lambda p: p["accepted_ballot"])
    return newest["accepted_value"]


async def start_ballot() -> None:
    global ballot
    ballot = [highest_round + 1, node.id]
    await save({"promised": ballot})
    await start_phase("prepare", {})


async def start_phase(kind: str, body: dict) -> None:
    global phase, votes
    phase, votes = kind, {}
    for peer in node.peers:
        send(peer, {"type": kind, "ballot": ballot, **body})
    await count_vote(node.id, dict(saved))


async def on_vote(peer: str, body: dict) -> None:
    expected: dict = {"prepare": "promise", "accept": "accepted"}
    if body["type"] == expected.get(phase):
        if body["ballot"] == ballot:
            await count_vote(peer, body)


async def count_vote(voter: str, body: dict) -> None:
    votes[voter] = body
    if len(votes) < MAJORITY:
        return
    if ballot and phase == "prepare":
        value = choose_value(list(votes.values()))
        await accept(ballot, value)
        await start_phase("accept", {"value": value})
    else:
        await save({"decided": saved["accepted_value"]})
        uninformed.update(node.peers)
        announce()


async def on_nack(peer: str, body: dict) -> None:
    global highest_round
    highest_round = max(highest_round, body["promised"][0])


# ---- The acceptor ----


async def on_ballot(peer: str, body: dict) -> None:
    promised = saved["promised"]
    if promised and body["ballot"] < promised:
        send(peer, {"type": "nack", "promised": promised})
    elif body["type"] == "prepare":
        await save({"promised": body["ballot"]})
        send(peer, {
            "type": "promise",
            "ballot": body["ballot"],
            "accepted_ballot": saved["accepted_ballot"],
            "accepted_value": saved["accepted_value"],
        })
    else:
        await accept(body["ballot"], body["value"])
        send(peer, {**body, "type": "accepted"})


async def accept(new_ballot: list, value: object) -> None:
    await save({
        "promised": new_ballot,
        "accepted_ballot": new_ballot,
        "accepted_value": value,
    })


# ---- The learner ----


def is_decided() -> bool:
    return saved["decided"] is not None


def announce() -> None:
    body = {"value": saved["decided"]}
    while clients:
        reply(clients.pop(), {"type": "propose_ok", **body})
    for peer in sorted(uninformed):
        send(peer, {"type": "decided", **body})


async def on_decided(peer: str, body: dict) -> None:
    if not is_decided():
        await save({"decided": body["value"]})
        announce()
    send(peer, {"type": "ack"})


async def on_ack(peer: str, body: dict) -> None:
    uninformed.discard(peer)


# ---- The disk ----


async def save(changes: dict) -> None:
    """The changes take effect once they're safe on disk."""
    disk.write("new", json.dumps({**saved, **changes}))
    await disk.sync("new")
    disk.rename("new", "state")
    apply(changes)


def apply(changes: dict) -> None:
    global highest_round, phase, votes
    saved.update(changes)
    promised = saved["promised"]
    if promised:
        highest_round = max(highest_round, promised[0])
    if is_decided() or promised != ballot:
        phase, votes = None, {}  # this node's ballot is over


# ---- Messages and retries, one at a time ----


@node.on("propose")
async def on_propose(msg: dict) -> None:
    global proposed
    if msg["body"].get("value") is None:
        text = "a proposal needs a value"
        reply(msg, {"type": "error", "code": 12, "text": text})
        return
    clients.append(msg)
    if is_decided():
        announce()
    elif proposed is None:
        proposed = msg["body"]["value"]
        await keep_trying()


async def keep_trying() -> None:
    while uninformed or not is_decided():
        inbox.put("retry")
        await sleep(random.randint(RETRY_MS, 3 * RETRY_MS))


HANDLERS = {
    "prepare": on_ballot,
    "accept": on_ballot,
    "promise": on_vote,
    "accepted": on_vote,
    "nack": on_nack,
    "decided": on_decided,
    "ack": on_ack,
}
for name in HANDLERS:
    node.on(name)(lambda msg: inbox.put(msg))


@node.start
async def recover() -> None:
    if disk.exists("state"):
        apply(json.loads(disk.read("state")))
    if is_decided():
        uninformed.update(node.peers)
        await keep_trying()


@node.start
async def run() -> None:
    while True:
        msg = await inbox.take()
        if msg != "retry":
            body = msg["body"]
            await HANDLERS[body["type"]](msg["src"], body)
        elif is_decided():
            announce()
        else:
            await start_ballot()


# ---- The view ----


def ballot_label(pair: list) -> str:
    return f"{pair[0]}.{pair[1]}"


def describe_proposal() -> str | None:
    if proposed is not None and is_decided() and proposed != saved["decided"]:
        ending = f"a majority had accepted {saved['decided']}"
        return f"{node.id} wanted {proposed}, but {ending}."
    if ballot and phase == "prepare":
        share = f"{len(votes)} of the {MAJORITY} promises"
        return f"{node.id} has {share} that ballot {ballot_label(ballot)} needs."
    if phase == "accept":
        share = f"{len(votes)} of the {MAJORITY} acceptances"
        return f"{node.id} knows of {share} that {saved['accepted_value']} needs."
    return None


def picture() -> dict:
    cells: dict = {}
    if proposed is not None:
        cells["wants"] = {"label": proposed, "color": proposed, "tone": "dashed"}
    if saved["promised"]:
        cells["promised"] = ballot_label(saved["promised"])
    if saved["accepted_ballot"]:
        value, note = saved["accepted_value"], ballot_label(saved["accepted_ballot"])
        cells["accepted"] = {"label": value, "color": value, "note": note}
    if is_decided():
        value = saved["decided"]
        cells["learned"] = {"label": value, "color": value, "tone": "solid"}
    return {
        "kind": "table",
        "title": "Ballots and values of each node",
        "columns": ["wants", "promised", "accepted", "learned"],
        "rows": {node.id: cells},
        "note": describe_proposal(),
    }


@node.view
def view() -> dict:
    is_proposer = proposed is not None and not is_decided()
    label = "knows the chosen value"
    return {
        **saved,
        "role": "proposer" if is_proposer else "acceptor",
        "accepted": saved["accepted_value"],
        "proposed": proposed,
        "phase": phase,
        "votes": sorted(votes),
        "highlight": label if is_decided() else None,
        "picture": picture(),
    }
