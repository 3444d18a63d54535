"""A committed entry stays in its place, whichever broker leads."""
from typing import Any

from sim import invariant

leaders: dict[int, str] = {}
committed: list[dict] = []
# The high watermark of each broker at its last step, and the highest one of each epoch.
checked: dict[str, int] = {}
reached: dict[int, int] = {}


@invariant
def one_leader_per_epoch(node: Any) -> None:
    if node.leader is not None:
        first = leaders.setdefault(node.epoch, node.id)
        assert first == node.id, f"{first} and {node.id} have both led epoch {node.epoch}."


@invariant
def committed_entries_agree(node: Any) -> None:
    assert node.high_watermark <= len(node.entries), f"{node.id} has removed a committed entry."
    for position in range(checked.get(node.id, 0), node.high_watermark):
        if position == len(committed):
            committed.append(node.entries[position])
            reached[node.epoch] = len(committed)
        assert node.entries[position] == committed[position], f"Position {position} was committed as {committed[position]}."
    checked[node.id] = node.high_watermark


@invariant
def a_leader_has_the_committed_entries(node: Any) -> None:
    if node.leader is not None:
        for epoch, end in reached.items():
            has_last = node.entries[end - 1:end] == committed[end - 1:end]
            assert has_last or epoch > node.epoch, f"{node.id} leads without position {end - 1}, which epoch {epoch} committed."
