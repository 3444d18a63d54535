# fails: no-resend
# why: Your leader lets a late response lower `match_index`, so it forgets what the follower has acknowledged. Keep the higher of the two values.
def update_progress(peer: str, response: dict) -> None:
    if response["success"]:
        match_index[peer] = response["match"]
        next_index[peer] = match_index[peer] + 1
    elif match_index[peer] < response["conflict_index"] < next_index[peer]:
        next_index[peer] = response["conflict_index"]
