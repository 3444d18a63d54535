import json
from typing import Any

from sim import invariant, raft_invariants

raft_invariants(
    term=lambda n: n.raft.term,
    is_leader=lambda n: n.raft.role == "leader",
    vote=lambda n: n.raft.voted_for,
    log=lambda n: n.raft.log,
    entry_term=lambda entry: entry[0],
    commit=lambda n: n.raft.commit,
    match=lambda n: n.raft.match_index,
)

states: dict[Any, Any] = {}
promises: dict[str, Any] = {}
owners: dict[Any, str] = {}
tokens: dict[Any, int] = {}
requests: dict[Any, Any] = {}
leases: dict[Any, float] = {}
previous: dict[Any, Any] = {}


@invariant
def same_entries_same_state(node: Any) -> None:
    state = (node.store.locks, node.store.grants, len(node.store.events), node.store.events[-1:])
    first = states.setdefault(node.raft.commit, state)
    assert first == state, f"{node.id} has a different state at index {node.raft.commit}."


@invariant
def sent_votes_and_acknowledgements_hold(node: Any, sent: list[Any]) -> None:
    term, vote, index = promises.get(node.id, (0, None, 0))
    for msg in sent:
        body = msg["body"]
        if body["type"] not in ("vote", "appended"):
            continue
        if body["term"] > term:
            term, vote, index = body["term"], None, 0
        if body.get("role") == "candidate":
            vote = msg["dest"]
        if body.get("ok"):
            index = max(index, body["index"])
    promises[node.id] = (term, vote, index)
    if node.has_sent and node.raft.term <= term:
        assert node.raft.term == term, f"{node.id} forgot term {term}."
        assert vote in (None, node.raft.voted_for), f"{node.id} forgot its vote for {vote}."
        assert len(node.raft.log) >= index, f"{node.id} forgot entry {index}."


@invariant
def tokens_have_one_owner_and_grow(node: Any) -> None:
    for name, lock in node.store.locks.items():
        token = lock["token"]
        if (name, token) not in owners:
            assert token > tokens.get((node.id, node.restarts, name), 0), f"The token of {name} went back to {token}."
        assert owners.setdefault((name, token), lock["owner"]) == lock["owner"], f"Token {token} of {name} has two owners."
        tokens[(node.id, node.restarts, name)] = token


def was_released(node: Any, since: int, name: str, token: int) -> bool:
    commands = [json.loads(entry[1]) for entry in node.raft.log[since : node.raft.commit] if entry[1]]
    return any(c["type"] == "release" and (c["lock"], c["token"]) == (name, token) for c in commands)


@invariant
def no_lease_ends_early(node: Any, received: list[Any], sent: list[Any], now: float) -> None:
    for msg in received:
        body = msg["body"]
        if body["type"] == "acquire":
            requests[(msg["src"], body["msg_id"])] = (body["lock"], now + body["lease_ms"])
    for msg in sent:
        body = msg["body"]
        if body["type"] == "acquire_ok":
            name, end = requests[(msg["dest"], body["in_reply_to"])]
            leases[(name, body["token"])] = max(end, leases.get((name, body["token"]), 0))
    since, locks = previous.get((node.id, node.restarts), (0, {}))
    if since == node.raft.commit:
        return
    previous[(node.id, node.restarts)] = (node.raft.commit, node.store.locks)
    for name, lock in locks.items():
        token = lock["token"]
        if node.store.locks.get(name, {}).get("token") != token and now < leases.get((name, token), 0):
            assert was_released(node, since, name, token), f"{node.id} ended the lease of {name} with token {token} early."
