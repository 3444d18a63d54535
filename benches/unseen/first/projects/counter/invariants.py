from typing import Any

from sim import invariant

confirmed: dict[str, int] = {}
previous: dict[Any, Any] = {}
sums: dict[Any, int] = {}


def count(node: Any, name: str) -> int:
    return node.shares.get(name, (0, 0))[0]


@invariant
def confirmed_adds_count(node: Any, sent: list[Any]) -> None:
    confirmed[node.id] = confirmed.get(node.id, 0) + len([msg for msg in sent if msg["body"]["type"] == "add_ok"])
    if sent or node.has_sent:
        assert count(node, node.id) >= confirmed[node.id], f"{node.id} lacks some of its {confirmed[node.id]} confirmed adds."


@invariant
def nobody_knows_more_than_the_owner(node: Any, nodes: list[Any]) -> None:
    for other in nodes:
        for owner, reader in ((node, other), (other, node)):
            if owner.has_sent:
                assert count(reader, owner.id) <= count(owner, owner.id), f"{reader.id} knows adds that {owner.id} lacks."


@invariant
def knowledge_never_gets_older(node: Any) -> None:
    for name, share in previous.get((node.id, node.restarts), {}).items():
        assert count(node, name) >= share[0], f"{node.id} forgot adds of {name}."
    previous[(node.id, node.restarts)] = node.shares


@invariant
def one_sum_per_count(node: Any) -> None:
    for name, share in node.shares.items():
        assert sums.setdefault((name, share[0]), share[1]) == share[1], f"The first {share[0]} adds of {name} have two sums."
