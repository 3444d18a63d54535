"""No ID can come again, not even after a restart."""
from typing import Any

from sim import invariant

last_ids: dict[str, int] = {}


@invariant
def the_next_id_is_larger(node: Any, sent: list[dict]) -> None:
    for msg in sent:
        last_ids[node.id] = max(msg["body"].get("id", 0), last_ids.get(node.id, 0))
    used = last_ids.get(node.id, 0) >> node.NODE_BITS
    assert node.last_tick >= used, f"{node.id} has used the tick {used}, but counts on from {node.last_tick}."
