def members() -> list[str]:
    for index in range(last_index(), 0, -1):
        if names := configuration_at(index):
            return names
    return FIRST_MEMBERS


def is_majority(names: set[str]) -> bool:
    voters = set(members())
    return len(names & voters) > len(voters) // 2


def may_change(add: str | None) -> bool:
    if term_at(commit_index) != current_term:
        return False
    for index in range(commit_index + 1, last_index() + 1):
        if configuration_at(index):
            return False
    return add is None or last_index() - match_index[add] <= MAX_LAG
