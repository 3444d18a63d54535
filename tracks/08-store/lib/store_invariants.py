# The invariants of the stores, over the variables of the given code. Raft itself is given in this track.
from typing import Any

from sim import invariant

firsts: dict[tuple, tuple] = {}  # by subject and position: the first node that got there, and its value
stamps: dict[tuple, list] = {}  # by node and key


def assert_same(node: Any, subject: str, position: str, value: Any) -> None:
    name, first = firsts.setdefault((subject, position), (node.id, value))
    assert value == first, f"At {position}, {node.id} has the {subject} {value}, but {name} had {first}."


@invariant
def same_store_at_each_index(node: Any) -> None:
    assert_same(node, "store", f"index {node.last_applied}", node.store)


@invariant
def same_sessions_at_each_index(node: Any) -> None:
    assert_same(node, "sessions", f"index {node.last_applied}", node.sessions)


@invariant
def same_versions_at_each_index(node: Any) -> None:
    assert_same(node, "versions", f"index {node.last_applied}", node.versions)


@invariant
def stamps_decide_the_values(node: Any) -> None:
    for key, stamp in node.stamps.items():
        before, stamps[node.id, key] = stamps.get((node.id, key), []), list(stamp)
        assert list(stamp) >= before, f"On {node.id}, the stamp of {key} went back from {before} to {stamp}."
        assert_same(node, f"value of {key}", f"the stamp {list(stamp)}", node.store.get(key))
