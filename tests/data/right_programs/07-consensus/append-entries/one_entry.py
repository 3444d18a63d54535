# Each request holds only one entry.
def append_request(peer: str) -> dict:
    prev_index = next_index[peer] - 1
    return {
        "type": "append_entries",
        "term": current_term,
        "leader": node.id,
        "prev_log_index": prev_index,
        "prev_log_term": term_at(prev_index),
        "entries": entries_from(prev_index + 1)[:1],
        "leader_commit": commit_index,
    }


def accept_entries(request: dict) -> bool:
    if not accept_leader(request["leader"], request["term"]):
        return False
    if not has_entry(request["prev_log_index"], request["prev_log_term"]):
        return False
    store_entries(request["prev_log_index"] + 1, request["entries"])
    return True
