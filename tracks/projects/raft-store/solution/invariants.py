"""The invariants of the Raft paper, in the names of raft.py and storage.py."""
from sim import raft_invariants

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
