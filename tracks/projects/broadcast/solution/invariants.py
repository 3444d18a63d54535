"""No value is dropped on its way."""
from typing import Any

from sim import invariant

earlier: dict[str, Any] = {}


@invariant
def a_value_leaves_an_outbox_only_in_a_message(node: Any, sent: list[dict]) -> None:
    before, earlier[node.id] = earlier.get(node.id, {}), node.outboxes
    for peer, batch in before.items():
        if node.outboxes.get(peer) is not batch:
            gone = batch - node.outboxes.get(peer, set())
            for msg in sent:
                if msg["dest"] == peer:
                    gone -= set(msg["body"].get("values", []))
            assert not gone, f"{node.id} has dropped {gone} without sending it to {peer}."
