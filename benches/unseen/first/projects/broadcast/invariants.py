from typing import Any

from sim import invariant

known: dict[str, Any] = {}
origins: dict[str, Any] = {}


@invariant
def values_stay(node: Any) -> None:
    assert node.values.issuperset(known.get(node.id, [])), f"{node.id} lost a value."
    known[node.id], origins[node.id] = node.values, node.own


@invariant
def has_what_it_confirms_or_acknowledges(node: Any, received: list[Any], sent: list[Any]) -> None:
    for msg in sent:
        body = msg["body"]
        if body["type"] == "broadcast_ok":
            value = received[0]["body"]["message"]
            assert value in node.values and value in node.own, f"{node.id} confirmed {value}, but lacks it."
        elif body["type"] == "batch" and body["ack"]:
            assert node.values.issuperset(origins[msg["dest"]][: body["ack"]]), f"{node.id} acknowledged a value that it lacks."


@invariant
def gives_up_only_on_delivered_values(node: Any, received: list[Any]) -> None:
    for msg in received:
        peer = msg["src"]
        count = node.acked.get(peer, 0)
        if count:
            assert count <= len(node.own), f"{peer} acknowledged more values than {node.id} has."
            assert known[peer].issuperset(node.own[:count]), f"{node.id} stopped sending a value that {peer} lacks."
