"""A copy of a share is always one that its owner had."""
from typing import Any

from sim import invariant

amounts: dict[tuple[str, int], int] = {}
newest: dict[str, int] = {}


@invariant
def a_version_has_one_amount(node: Any) -> None:
    for owner, (version, amount) in node.shares.items():
        first = amounts.setdefault((owner, version), amount)
        assert amount == first, f"Version {version} of the share of {owner} was {first}, but {node.id} has {amount}."


@invariant
def an_owner_never_goes_back(node: Any) -> None:
    version, _ = node.shares[node.id]
    assert version >= newest.get(node.id, 0), f"{node.id} had version {newest[node.id]} of its share, but now has {version}."
    newest[node.id] = version
