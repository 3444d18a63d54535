def advance_commit() -> None:
    global commit_index
    stored = [saved_index] + [match_index[peer] for peer in node.peers]
    majority = len(node.ids) // 2 + 1
    index = sorted(stored)[-majority]
    if index > commit_index and term_at(index) == current_term:
        commit_index = index


def learn_commit(leader_commit: int, match: int) -> None:
    global commit_index
    proven = min(leader_commit, match)
    if proven > commit_index:
        commit_index = proven
