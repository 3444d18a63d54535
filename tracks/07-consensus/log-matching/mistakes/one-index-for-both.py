# fails: no-resend
# why: Your leader derives `match_index` from `next_index`, so a refusal changes what counts as acknowledged. Change `match_index` only after a success, and keep `next_index` above it.
def update_progress(peer: str, response: dict) -> None:
    if response["success"]:
        next_index[peer] = max(next_index[peer], response["match"] + 1)
    else:
        next_index[peer] = max(1, response["conflict_index"])
    match_index[peer] = next_index[peer] - 1
