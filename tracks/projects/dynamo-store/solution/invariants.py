"""A value disappears only if a put has replaced it."""
from typing import Any

from sim import invariant

earlier: dict[tuple[str, int], dict] = {}


def knows(node: Any, key: str, value_id: str) -> bool:
    record = node.records.get(key)
    return record is not None and (value_id in record["values"] or value_id in record["replaced"])


@invariant
def a_running_node_loses_nothing(node: Any, nodes: list, crashed: list) -> None:
    incarnation = (node.id, node.restarts)
    before, earlier[incarnation] = earlier.get(incarnation, {}), node.records
    for key in [key for key, record in before.items() if node.records.get(key) is not record]:
        for value_id in before[key]["values"]:
            keepers = [node] if key in node.records else nodes + crashed
            assert any(knows(other, key, value_id) for other in keepers), f"{node.id} has dropped a value of {key}."
        if key in node.records:
            revived = set(before[key]["replaced"]) & set(node.records[key]["values"])
            assert not revived, f"A replaced value of {key} is back on {node.id}."
