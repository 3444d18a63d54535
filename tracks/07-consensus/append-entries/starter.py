def append_request(peer: str) -> dict:
    """Return a request with the entries that `peer` seems to lack."""
    return {
        "type": "append_entries",
        "term": current_term,
        "leader": node.id,
        "leader_commit": commit_index,
        # Fill in these three.
        "prev_log_index": 0,
        "prev_log_term": 0,
        "entries": [],
    }


def accept_entries(request: dict) -> bool:
    """Store the entries if they fit. Return whether you accept them."""
    return accept_leader(request["leader"], request["term"])
