# The leader also commits an entry of an earlier term once every node stores it.
def advance_commit() -> None:
    """Count copies only for entries of the current term (Figure 8)."""
    global commit_index
    stored = sorted([saved_index, *match_index.values()], reverse=True)
    commit_index = max(commit_index, stored[-1])
    index = stored[len(node.ids) // 2]
    if index > commit_index and term_at(index) == current_term:
        commit_index = index


def learn_commit(leader_commit: int, match: int) -> None:
    """Entries after `match` may still be those of a former leader."""
    global commit_index
    commit_index = max(commit_index, min(leader_commit, match))
