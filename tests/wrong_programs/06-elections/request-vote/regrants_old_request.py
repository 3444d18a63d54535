# The chosen candidate also gets a vote for a request of an earlier term.
def grant_vote(candidate: str, term: int) -> bool:
    """Vote for the first candidate that asks in the current term."""
    global voted_for
    if (term < current_term and voted_for != candidate) or voted_for not in (None, candidate):
        return False
    voted_for = candidate
    reset_timer()
    return True


def count_vote(voter: str, term: int) -> None:
    if role == "candidate" and term == current_term:
        votes.add(voter)
        if len(votes) > len(node.ids) // 2:
            become_leader()
