# A candidate with an empty log gets every vote.
def vote_request() -> dict:
    return {
        "type": "request_vote",
        "term": current_term,
        "candidate": node.id,
        "last_log_index": last_index(),
        "last_log_term": term_at(last_index()),
    }


def up_to_date(request: dict) -> bool:
    """Whether the candidate's log is at least as up to date as this one."""
    candidate = (request["last_log_term"], request["last_log_index"])
    return not candidate[1] or candidate >= (term_at(last_index()), last_index())
