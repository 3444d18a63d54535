# The invariants of Paxos and of Multi-Paxos, over the variables of the given code.
from typing import Any

from sim import invariant

promises: dict[str, list] = {}  # by acceptor: the highest ballot that it has granted in a message
acceptors: dict[tuple, set] = {}  # by ballot
proposed: dict[tuple, Any] = {}  # by ballot
commands: dict[int, Any] = {}  # by slot


@invariant
def a_sent_promise_stays(node: Any, sent: list) -> None:
    granted = [msg["body"]["ballot"] for msg in sent if msg["body"]["type"] in ("promise", "accepted")]
    highest = promises[node.id] = max([promises.get(node.id, []), *granted])
    assert not node.has_sent or node.promised >= highest, f"{node.id} has granted the ballot {highest}, but `promised` is {node.promised}."


@invariant
def higher_ballots_keep_a_chosen_value(node: Any, nodes: list, crashed: list, sent: list) -> None:
    for body in [msg["body"] for msg in sent]:
        if body["type"] == "accept":
            proposed[tuple(body["ballot"])] = body["value"]
        elif body["type"] == "accepted":
            acceptors.setdefault(tuple(body["ballot"]), set()).add(node.id)
    for first in sorted([ballot for ballot, names in acceptors.items() if 2 * len(names) > len(nodes + crashed)])[:1]:
        for ballot, value in proposed.items():
            assert ballot < first or value == proposed[first], f"Ballot {first} has chosen {proposed[first]}, but {ballot} proposes {value}."


@invariant
def one_command_per_slot(node: Any) -> None:
    for slot, command in node.chosen.items():
        first = commands.setdefault(slot, command)
        assert command == first, f"Slot {slot} had the chosen command {first}, but {node.id} has {command}."


@invariant
def runs_the_slots_in_order(node: Any) -> None:
    expected = [commands[slot] for slot in range(1, node.last_applied + 1) if commands.get(slot) is not None]
    assert node.applied == expected, f"{node.id} has run {node.applied}, but its first {node.last_applied} slots hold {expected}."
    assert node.last_applied + 1 not in node.chosen, f"{node.id} hasn't applied slot {node.last_applied + 1}, although no gap blocks it."
