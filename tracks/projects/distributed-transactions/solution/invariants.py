"""Raft's invariants in each group, and those of two-phase commit."""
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
    group=lambda n: n.MY_GROUP,
)

earlier: dict[str, dict] = {}
decisions: dict[str, bool] = {}


@invariant
def a_transaction_has_one_outcome(node: Any) -> None:
    before, earlier[node.id] = earlier.get(node.id, {}), node.shard.outcomes
    if before is not node.shard.outcomes:
        for txid, commit in node.shard.outcomes.items() - before.items():
            assert decisions.setdefault(txid, commit) == commit, f"Transaction {txid} was both committed and aborted."


@invariant
def a_prepared_transaction_holds_its_locks(node: Any) -> None:
    for txid, command in node.shard.prepared.items():
        for _, key, _ in command["steps"]:
            assert node.shard.locks.get(str(key)) == txid, f"Transaction {txid} is prepared without a lock on key {key}."
