async def start_pre_vote() -> None:
    global role, leader_id, pre_votes
    pre_votes = {node.id}
    role, leader_id = "pre-candidate", None
    reset_timer()
    request_pre_votes()


def grant_pre_vote(next_term: int) -> bool:
    if role == "leader" or now() - heard_leader_at < TIMEOUT_MIN_MS:
        return False
    return next_term > current_term


async def count_pre_vote(voter: str, next_term: int) -> None:
    if role != "pre-candidate" or next_term != current_term + 1:
        return
    pre_votes.add(voter)
    if len(pre_votes) > len(node.ids) // 2:
        await start_election()
