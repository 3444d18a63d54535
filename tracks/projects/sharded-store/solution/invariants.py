"""Raft's invariants in each group, and those of moving a shard."""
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

earlier: dict[str, list] = {}
# For each shard: the number of its latest move, and the group that serves it, unless it is on its way.
owners: dict[int, tuple[int, str | None]] = {}


@invariant
def one_group_serves_a_shard(node: Any) -> None:
    shards = node.raft.machine.shards
    if earlier.get(node.id) is shards:
        return
    earlier[node.id] = shards
    for index, shard in enumerate(shards):
        number, owner = owners.get(index, (0, None))
        if shard["is_serving"] and shard["number"] >= number:
            assert owner in (None, node.MY_GROUP), f"{node.MY_GROUP} serves shard {index}, but {owner} hasn't frozen it."
            owners[index] = (shard["number"], node.MY_GROUP)
        elif shard["number"] > number and owner == node.MY_GROUP:
            owners[index] = (shard["number"], None)
