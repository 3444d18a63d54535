"""Raft's invariants, and those of the locks."""
from typing import Any

from sim import invariant, raft_invariants

raft_invariants(
    term=lambda n: n.raft.log.term,
    is_leader=lambda n: n.raft.leader == n.id,
    vote=lambda n: n.raft.log.vote,
    log=lambda n: n.raft.log.entries,
    first_index=lambda n: n.raft.log.snapshot_index + 1,
    entry_term=lambda entry: entry[0],
    commit=lambda n: n.raft.applied,
    match=lambda n: {name: follower.matched for name, follower in n.raft.followers.items()},
)

holders: dict[int, tuple[str, str]] = {}


@invariant
def a_token_is_granted_once(node: Any) -> None:
    for lock, lease in node.locks.held.items():
        first = holders.setdefault(lease["token"], (lock, lease["owner"]))
        assert first == (lock, lease["owner"]), f"Token {lease['token']} already went to {first[1]}, for {first[0]}."
