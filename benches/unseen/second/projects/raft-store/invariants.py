from sim import invariant, raft_invariants

raft_invariants(
    term=lambda n: n.term,
    is_leader=lambda n: n.role == "leader",
    vote=lambda n: n.voted_for,
    log=lambda n: n.entries,
    first_index=lambda n: n.base + 1,
    entry_term=lambda entry: entry["term"],
    commit=lambda n: n.commit,
    match=lambda n: n.match_index,
)

states = {}
sent_votes = {}
sent_acks = {}


@invariant
def same_entries_give_the_same_state(node):
    state = (node.values, node.sessions)
    assert states.setdefault(node.commit, state) == state, f"{node.id} has another state at index {node.commit}."


@invariant
def sent_promises_stay(node, sent):
    for msg in sent:
        body = msg["body"]
        if body["type"] == "vote":
            sent_votes[node.id] = (body["term"], msg["dest"])
        elif body["type"] == "appended" and body["ok"]:
            sent_acks[node.id] = max(sent_acks.get(node.id, (0, 0)), (body["term"], body["index"]))
    if node.has_sent and node.id in sent_votes:
        vote = sent_votes[node.id]
        assert node.term > vote[0] or (node.term, node.voted_for) == vote, f"{node.id} forgot its vote {vote}."
    if node.has_sent and node.id in sent_acks:
        ack = sent_acks[node.id]
        assert (node.term, node.base + len(node.entries)) >= ack, f"{node.id} forgot its acknowledgement {ack}."
