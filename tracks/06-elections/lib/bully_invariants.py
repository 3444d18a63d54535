# The rules of the bully algorithm. A program may end a round early once its result is certain.
from typing import Any

from sim import invariant

NODES = ["n1", "n2", "n3", "n4", "n5"]
ALIVE_MS, COORDINATOR_MS = 100, 300
# A program that polls its flags can be this late.
SLACK_MS = 50

# Both have a node's name and its number of restarts as their keys.
rounds: dict[tuple, dict] = {}  # its latest round
challenges: dict[tuple, float] = {}  # since when it owes an election


def peers(messages: list, kind: str, end: str) -> list[str]:
    return sorted([msg[end] for msg in messages if msg["body"]["type"] == kind])


@invariant
def a_lower_node_gets_alive_at_once(node: Any, received: list, sent: list) -> None:
    for sender in peers(received, "election", "src"):
        assert sender in peers(sent, "alive", "dest"), f"{node.id} got election from {sender}, and sent it no alive."


@invariant
def follows_a_higher_node(node: Any, received: list) -> None:
    for sender in peers(received, "coordinator", "src"):
        assert sender < node.id or node.leader_id == sender, f"{sender} announced itself, but {node.id} names {node.leader_id}."


@invariant
def takes_over_from_a_lower_node(node: Any, received: list, sent: list, now: float) -> None:
    key = (node.id, node.restarts)
    since = challenges.get(key, now)
    assert now - since <= SLACK_MS, f"{node.id} got election or coordinator from a lower node at {since:,.0f} ms, and started no election."
    if any(sender < node.id for kind in ["election", "coordinator"] for sender in peers(received, kind, "src")):
        challenges[key] = since
    if node.electing or peers(sent, "election", "dest") or peers(sent, "coordinator", "dest"):
        challenges.pop(key, None)


@invariant
def rounds_follow_the_rules(node: Any, received: list, sent: list, now: float) -> None:
    higher = [name for name in NODES if name > node.id]
    latest = rounds.setdefault((node.id, node.restarts), {"at": now, "alive_at": None, "winner": "nobody"})
    age_ms, story = now - latest["at"], f"{node.id}'s last round began at {latest['at']:,.0f} ms."
    longest = ALIVE_MS + SLACK_MS + (COORDINATOR_MS if latest["alive_at"] else 0)
    assert latest["winner"] or age_ms <= longest, f"{story} It has neither won nor begun another one."
    if peers(received, "alive", "src") and not latest["alive_at"]:
        latest["alive_at"] = now
    for sender in peers(received, "coordinator", "src"):
        latest["winner"] = sender if sender in higher else latest["winner"]
    if (told := peers(sent, "coordinator", "dest")) and higher and latest["winner"] != node.id:
        assert not latest["alive_at"] and not latest["winner"], f"{story} It announced itself, although it had heard a higher node."
        assert age_ms >= ALIVE_MS - 1, f"{story} It announced itself after only {age_ms:.0f} ms."
        assert {*told, node.leader_id} == set(NODES), f"{node.id} won, but names {node.leader_id} and told {told} (expected: all peers)."
        latest["winner"] = node.id
    if asked := peers(sent, "election", "dest"):
        assert asked == higher, f"{node.id} sent election to {asked} (expected: {higher})."
        is_over = latest["alive_at"] and now - latest["alive_at"] >= COORDINATOR_MS - 1
        assert latest["winner"] or is_over, f"{story} It began another one too early, or should have won."
        latest.update({"at": now, "alive_at": None, "winner": None})
    is_idle = higher and now - latest["at"] > ALIVE_MS + COORDINATOR_MS + SLACK_MS
    assert not (is_idle and node.electing), f"{story} It is over, but `electing` is still set."
