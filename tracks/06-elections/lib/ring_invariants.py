# The rules of the Chang-Roberts algorithm, on a ring whose nodes can crash.
from typing import Any

from sim import invariant

RING = ["n1", "n4", "n2", "n3", "n5"]
# `deliver` gives up after 50 ms.
DELIVER_MS, SLACK_MS = 50, 10

# All have a node's name and its number of restarts as their keys.
duties: dict[tuple, dict] = {}  # when it must send each (type, name, receiver), by the attempt or message that demands it
passed: dict[tuple, str] = {}  # the highest candidate that it has sent since the last announcement
announced: dict[tuple, tuple] = {}  # a winner that it doesn't name yet, and when it got that announcement


def successors(name: str) -> list[str]:
    place = RING.index(name) + 1
    return RING[place:] + RING[:place]


def on_ring(messages: list) -> list[tuple]:
    found = [msg for msg in messages if msg["body"]["type"] in ("election", "elected")]
    return [(msg["body"]["type"], msg["body"]["name"], msg) for msg in found]


@invariant
def a_name_goes_no_further_than_it_may(node: Any, sent: list) -> None:
    order = successors(node.id)
    for kind, name, msg in on_ring(sent):
        assert kind == "elected" or name >= node.id, f"{node.id} passed on the lower candidate {name}."
        assert order.index(msg["dest"]) <= order.index(name), f"{node.id} sent {kind} {name} to {msg['dest']}, beyond {name}'s place."


@invariant
def a_sender_takes_part(node: Any, sent: list) -> None:
    for kind, name, msg in on_ring(sent):
        if kind == "election" and msg["dest"] == successors(node.id)[0]:
            assert node.participant, f"{node.id} has sent the candidate {name} on, but is no participant."


@invariant
def a_lower_candidate_is_challenged(node: Any, received: list) -> None:
    for kind, name, _ in on_ring(received):
        assert kind == "elected" or name >= node.id or node.participant, f"{node.id} got the lower candidate {name}, but takes no part."


@invariant
def names_the_announced_winner(node: Any, received: list, now: float) -> None:
    key = (node.id, node.restarts)
    for kind, name, _ in on_ring(received):
        announced.pop(key, None)
        if kind == "elected" and name > node.id:
            announced[key] = (name, now)
    name, since = announced.get(key, (node.leader_id, now))
    if node.leader_id == name:
        announced.pop(key, None)
    else:
        # A program may pass the announcement on first.
        assert now - since <= len(RING) * DELIVER_MS, f"{node.id} got elected {name} at {since:,.0f} ms, but names {node.leader_id}."


@invariant
def messages_reach_the_next_running_node(node: Any, received: list, sent: list, now: float) -> None:
    key, order = (node.id, node.restarts), successors(node.id)
    owed = duties.setdefault(key, {})
    for due, (kind, name, dest) in owed.values():
        # The winner needn't get its own announcement back.
        assert now <= due + SLACK_MS or (kind, name) == ("elected", dest), f"{node.id} had to send {kind} {name} to {dest} at {due:,.0f} ms, but didn't."
    for msg in received:
        owed.pop(msg["body"].get("in_reply_to"), None)
    for kind, name, _ in on_ring(received):
        if kind == "elected":
            passed.pop(key, None)
        # A program may drop a candidate if it has sent on a better one.
        if name != node.id and (kind == "elected" or name >= passed.get(key, node.id)):
            owed[kind, name] = (now, (kind, name, order[0]))
    for kind, name, msg in on_ring(sent):
        for reason in [reason for reason, (_, duty) in owed.items() if duty == (kind, name, msg["dest"])]:
            del owed[reason]
        if kind == "election":
            passed[key] = max(name, passed.get(key, ""))
        following = successors(msg["dest"])[0]
        # A node that is alone needn't send a message to itself.
        if msg["dest"] != name and node.id not in (msg["dest"], following):
            owed[msg["body"].get("msg_id")] = (now + DELIVER_MS, (kind, name, following))
