# A node that names no leader grants at once.
async def start_pre_vote() -> None:
    global role, leader_id, pre_votes
    role, leader_id = "pre-candidate", None
    pre_votes = {node.id}
    reset_timer()
    request_pre_votes()


def grant_pre_vote(next_term: int) -> bool:
    if role == "leader" or (leader_id and now() - heard_leader_at < TIMEOUT_MIN_MS):
        return False
    return next_term > current_term


async def count_pre_vote(voter: str, next_term: int) -> None:
    if role == "pre-candidate" and next_term == current_term + 1:
        pre_votes.add(voter)
        if len(pre_votes) > len(node.ids) // 2:
            await start_election()
