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
    group=lambda n: str(n.own_group),
)

states: dict[Any, Any] = {}
promises: dict[str, Any] = {}
outcomes: dict[str, str] = {}
checked: dict[Any, int] = {}
prepared_in: dict[str, set[int]] = {}
asked: dict[str, set[int]] = {}


@invariant
def same_entries_same_state(node: Any) -> None:
    state = (node.store.lists, node.store.prepared)
    first = states.setdefault((node.own_group, node.raft.commit), state)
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
def one_outcome_and_commit_only_if_all_prepared(node: Any, sent: list[Any]) -> None:
    for msg in sent:
        if msg["body"]["type"] == "call" and msg["body"]["command"]["type"] == "prepare":
            group = [msg["dest"] in members for members in node.groups].index(True)
            asked.setdefault(msg["body"]["command"]["id"], set()).add(group)
    for txn in node.store.prepared:
        prepared_in.setdefault(txn, set()).add(node.own_group)
    for entry in node.raft.log[checked.get((node.id, node.restarts), 0) : node.raft.commit]:
        if entry[1]:
            check_outcome(node, json.loads(entry[1])["id"])
    checked[(node.id, node.restarts)] = node.raft.commit


def check_outcome(node: Any, txn: str) -> None:
    outcome = node.store.outcomes.get(txn)
    if outcome:
        assert outcomes.setdefault(txn, outcome) == outcome, f"Transaction {txn} both committed and aborted."
    if outcome == "commit":
        missing = (asked.get(txn, set()) | {node.own_group}) - prepared_in.get(txn, set())
        assert not missing, f"Transaction {txn} committed, but the groups {sorted(missing)} never prepared it."


verified: dict[str, Any] = {}


@invariant
def prepared_transactions_do_not_conflict(node: Any) -> None:
    if verified.get(node.id) == list(node.store.prepared):
        return
    verified[node.id] = list(node.store.prepared)
    used, written = set(), set()
    for txn, command in node.store.prepared.items():
        keys = {step[1] for step in command["steps"]}
        writes = {step[1] for step in command["steps"] if step[0] == "append"}
        assert not (keys & written or writes & used), f"Transaction {txn} conflicts with another one on {node.id}."
        used.update(keys)
        written.update(writes)
