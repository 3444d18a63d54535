# The invariants of Raft with a log, over the variables of the given code.
from typing import Any

from sim import invariant, raft_invariants

raft_invariants(
    term=lambda n: n.current_term,
    is_leader=lambda n: n.role == "leader",
    vote=lambda n: n.voted_for,
    log=lambda n: n.log,
    first_index=lambda n: n.snapshot_index + 1,
    entry_term=lambda entry: entry["term"],
    commit=lambda n: n.commit_index,
    match=lambda n: n.match_index,
)

balances: dict[int, tuple] = {}  # by index: the first node that has applied it, and its balance


@invariant
def same_balance_at_each_index(node: Any) -> None:
    name, balance = balances.setdefault(node.last_applied, (node.id, node.balance))
    assert node.balance == balance, f"After entry {node.last_applied}, {node.id} has the balance {node.balance}, but {name} had {balance}."
