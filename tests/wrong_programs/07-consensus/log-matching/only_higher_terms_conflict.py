# An entry of a lower term never replaces one of a higher term.
def store_entries(first: int, entries: list[dict]) -> None:
    """Only a conflict removes entries, because a request can be late."""
    for index, entry in enumerate(entries, first):
        if index > last_index() or term_at(index) < entry["term"]:
            remove_from(index)
            log.append(entry)


def find_conflict(request: dict) -> int:
    """Where the leader should try next. This skips a whole term at once."""
    index = request["prev_log_index"]
    if index > last_index():
        return last_index() + 1
    while index > 1 and term_at(index - 1) == term_at(index):
        index -= 1
    return index


def update_progress(peer: str, response: dict) -> None:
    """A late response must not undo what a newer one has confirmed."""
    if response["success"]:
        match_index[peer] = max(match_index[peer], response["match"])
        next_index[peer] = match_index[peer] + 1
    elif match_index[peer] < response["conflict_index"] < next_index[peer]:
        next_index[peer] = response["conflict_index"]
