# Every new term restarts the timer.
def observe_term(term: int) -> None:
    """A higher term makes every node a follower (section 5.1)."""
    global current_term, voted_for, role, leader_id
    if term > current_term:
        reset_timer()
        votes.clear()
        current_term, voted_for = term, None
        role, leader_id = "follower", None


def become_candidate() -> None:
    global current_term, voted_for, role, leader_id, votes
    current_term += 1
    role, leader_id = "candidate", None
    voted_for = node.id
    votes = {node.id}
    reset_timer()
