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
    first_index=lambda n: n.raft.base + 1,
)

states: dict[Any, Any] = {}
promises: dict[str, Any] = {}


@invariant
def same_entries_same_state(node: Any) -> None:
    state = (node.store.data, node.store.sessions)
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
        assert node.raft.base + len(node.raft.log) >= index, f"{node.id} forgot entry {index}."
