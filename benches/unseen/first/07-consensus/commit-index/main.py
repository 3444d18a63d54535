def advance_commit() -> None:
    global commit_index
    stored = [saved_index] + [match_index[peer] for peer in node.peers]
    for index in stored:
        copies = len([other for other in stored if other >= index])
        if 2 * copies > len(node.ids) and term_at(index) == current_term:
            commit_index = max(commit_index, index)


def learn_commit(leader_commit: int, match: int) -> None:
    global commit_index
    proven = min(leader_commit, match)
    if proven > commit_index:
        commit_index = proven
