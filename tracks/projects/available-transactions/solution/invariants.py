"""All nodes put the writes of a key in the same order."""
from typing import Any

from sim import invariant

earlier: dict[str, dict] = {}
written: dict[tuple, int] = {}


@invariant
def stamps_order_the_writes(node: Any) -> None:
    before, earlier[node.id] = earlier.get(node.id, {}), node.stamps
    for key, stamp in node.stamps.items() - before.items():
        assert key not in before or stamp > before[key], f"An older write of key {key} has replaced a newer one."
        assert stamp[0] <= node.lamport_time, f"The next write of key {key} would lose against the stamp {stamp}."
        first = written.setdefault((key, stamp), node.values[key])
        assert node.values[key] == first, f"Key {key} has two values with the stamp {stamp}."
