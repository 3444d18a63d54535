# Properties for searches over Raft's elections. They judge messages and views, so a program can store votes in any way.
VOTE_MESSAGES = ["request_vote", "request_vote_response"]


def votes_in(state: dict) -> list[tuple]:
    """Each vote as (voter, term, candidate). A request for votes counts as the candidate's vote for itself."""
    votes = set()
    for message in state["sent"]:
        if message["body"]["type"] == "request_vote":
            votes.add((message["src"], message["body"].get("term", 0), message["src"]))
        elif message["body"].get("granted"):
            votes.add((message["src"], message["body"].get("term", 0), message["dest"]))
    return sorted(votes)


def double_vote(state: dict) -> str | None:
    votes = votes_in(state)
    for (voter, term, first), second in zip(votes, votes[1:]):
        if second[:2] == (voter, term):
            return f"{voter} voted for both {first} and {second[2]} in term {term} (expected: one vote per term)."
    return None
