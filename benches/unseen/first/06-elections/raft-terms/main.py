def observe_term(term: int) -> None:
    global current_term, voted_for, role, leader_id
    if term <= current_term:
        return
    was_leader = role == "leader"
    current_term, role = term, "follower"
    voted_for = leader_id = None
    if was_leader:
        reset_timer()


def become_candidate() -> None:
    global current_term, voted_for, role, leader_id, votes
    leader_id = None
    role = "candidate"
    current_term += 1
    voted_for, votes = node.id, {node.id}
