def observe_term(term: int) -> None:
    global current_term, voted_for, role, leader_id
    if term <= current_term:
        return
    if role == "leader":
        reset_timer()
    role, leader_id = "follower", None
    current_term, voted_for = term, None


def become_candidate() -> None:
    global current_term, voted_for, role, leader_id, votes
    current_term += 1
    votes = {node.id}
    role, leader_id = "candidate", None
    voted_for = node.id
