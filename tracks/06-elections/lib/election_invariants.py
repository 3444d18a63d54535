# The invariants of Raft's elections, over the variables of the given code.
from typing import Any

from sim import invariant, raft_invariants

raft_invariants(term=lambda n: n.current_term, is_leader=lambda n: n.role == "leader", vote=lambda n: n.voted_for)

leaders: dict[int, str] = {}  # by term
promises: dict[str, tuple] = {}  # by node: the term and the candidate of the last vote that it has sent


@invariant
def only_the_leader_sends_heartbeats(node: Any, sent: list) -> None:
    if node.role == "leader":
        leaders[node.current_term] = node.id
    for msg in sent:
        if msg["body"]["type"] == "append_entries":
            term = msg["body"]["term"]
            assert leaders.get(term) == node.id, f"{node.id} sent a heartbeat of term {term}, which it hasn't won."


@invariant
def a_sent_vote_stays(node: Any, sent: list) -> None:
    term, candidate = promises.get(node.id, (0, None))
    is_kept = not node.has_sent or node.current_term > term or (node.current_term, node.voted_for) == (term, candidate)
    assert is_kept, f"{node.id} had voted for {candidate} in term {term}. Now it has term {node.current_term} and the vote {node.voted_for}."
    for msg in sent:
        if msg["body"]["type"] == "request_vote":
            promises[node.id] = (msg["body"]["term"], node.id)
        elif msg["body"]["type"] == "request_vote_response" and msg["body"]["granted"]:
            promises[node.id] = (msg["body"]["term"], msg["dest"])
