from typing import Any

from sim import invariant

views: dict[int, Any] = {}
states: dict[Any, Any] = {}
positions: dict[str, tuple[int, int]] = {}
confirmed: dict[int, int] = {}


@invariant
def one_primary_per_view(node: Any) -> None:
    for view in (node.server.view, node.coordinator.view):
        assert views.setdefault(view["number"], view) == view, f"There are two views with number {view['number']}."


@invariant
def same_requests_same_data(node: Any) -> None:
    if node.server.applied >= 0:
        position = (node.server.view["number"], node.server.applied)
        state = (node.store.data, node.store.sessions)
        assert states.setdefault(position, state) == state, f"{node.id} has different data at {position}."


@invariant
def successors_have_confirmed_requests(node: Any, nodes: list[Any]) -> None:
    server, number = node.server, node.server.view["number"]
    if server.applied >= 0:
        assert (number, server.applied) >= positions.get(server.name, (0, 0)), f"{node.id} went back to older data."
        positions[server.name] = (number, server.applied)
    if server.confirmed:
        confirmed[number] = server.confirmed
    latest = max([(0, 0), *confirmed.items()])
    for other in nodes:
        for member in other.coordinator.eligible:
            assert positions.get(member, (0, 0)) >= latest, f"{member} could become the primary, but lacks request {latest}."


@invariant
def the_primary_is_eligible(node: Any) -> None:
    primary = node.coordinator.view["primary"]
    assert primary is None or primary in node.coordinator.eligible, f"The primary {primary} may lack data."


@invariant
def acknowledgements_are_true(node: Any) -> None:
    for backup, count in node.server.acked.items():
        if count >= 0:
            assert positions.get(backup, (0, 0)) >= (node.server.view["number"], count), f"{backup} lacks request {count}."
