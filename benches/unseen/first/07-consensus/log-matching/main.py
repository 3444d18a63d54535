def store_entries(first: int, entries: list[dict]) -> None:
    for index, entry in enumerate(entries, first):
        mine = term_at(index)
        if mine is None or mine != entry["term"]:
            remove_from(index)
            log.extend(entries[index - first:])
            return


def find_conflict(request: dict) -> int:
    prev = request["prev_log_index"]
    if prev > last_index():
        return last_index() + 1
    start = prev
    for index in range(prev, 0, -1):
        if term_at(index) != term_at(prev):
            break
        start = index
    return start


def update_progress(peer: str, response: dict) -> None:
    if not response["success"]:
        target = response["conflict_index"]
        if target > match_index[peer]:
            next_index[peer] = min(next_index[peer], target)
        return
    if response["match"] > match_index[peer]:
        match_index[peer] = response["match"]
    next_index[peer] = match_index[peer] + 1
