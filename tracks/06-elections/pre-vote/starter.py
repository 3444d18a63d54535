async def start_pre_vote() -> None:
    """Begin a new round of pre-votes, without raising the term."""
    global role, leader_id, pre_votes
    await start_election()


def grant_pre_vote(next_term: int) -> bool:
    """Would this node support an election in `next_term`?

    Change nothing.
    """
    return True


async def count_pre_vote(voter: str, next_term: int) -> None:
    """A pre-candidate starts its election once a majority agrees."""
