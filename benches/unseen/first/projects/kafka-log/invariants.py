from typing import Any

from sim import invariant, raft_invariants

# A lost disk breaks the built-in invariants that need vote, commit or match.
raft_invariants(
    term=lambda n: n.raft.term,
    is_leader=lambda n: n.raft.role == "leader",
    log=lambda n: n.raft.log,
    entry_term=lambda entry: entry[0],
)

states: dict[Any, Any] = {}
committed: list[Any] = []
commit_by_term: dict[int, int] = {}
sends: dict[Any, Any] = {}


@invariant
def same_entries_same_state(node: Any) -> None:
    state = (node.store.offsets, node.store.topics)
    first = states.setdefault(node.raft.commit, state)
    assert first == state, f"{node.id} has a different state at index {node.raft.commit}."


@invariant
def committed_entries_agree(node: Any) -> None:
    log, commit = node.raft.log, node.raft.commit
    if commit > len(committed):
        committed.extend(log[len(committed) : commit])
        commit_by_term[node.raft.term] = commit
    assert log[:commit] == committed[:commit], f"{node.id} committed different entries up to index {commit}."


@invariant
def leader_has_earlier_commits(node: Any) -> None:
    if node.raft.role == "leader":
        index = max([0] + [commit for term, commit in commit_by_term.items() if term < node.raft.term])
        assert node.raft.log[:index] == committed[:index], f"The leader {node.id} lacks entries up to index {index}."


@invariant
def committed_on_a_majority_unless_disks_were_lost(node: Any, nodes: list[Any], crashed: list[Any]) -> None:
    index = len(committed)
    if index:
        count = len([n for n in nodes + crashed if n.raft.log[index - 1 : index] == committed[-1:] or is_recovering(n, index)])
        assert count >= node.raft.majority, f"Only {count} brokers have the committed entry {index}."


def is_recovering(node: Any, index: int) -> bool:
    return not node.raft.joined or tuple(node.raft.floor) >= (committed[index - 1][0], index)


@invariant
def confirmed_messages_are_committed(received: list[Any], sent: list[Any]) -> None:
    for msg in received:
        if msg["body"]["type"] == "send":
            sends[(msg["src"], msg["body"]["msg_id"])] = msg["body"]
    for msg in sent:
        if msg["body"]["type"] == "send_ok":
            request, offset = sends[(msg["dest"], msg["body"]["in_reply_to"])], msg["body"]["offset"]
            messages = states[len(committed)][1].get(str(request["key"]), [])
            assert messages[offset : offset + 1] == [request["msg"]], f"Offset {offset} of {request['key']} isn't committed."
