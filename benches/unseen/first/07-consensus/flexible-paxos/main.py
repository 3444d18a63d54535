def can_commit(names: set[str]) -> bool:
    east, west = ZONES
    if 2 * len(names & west) > len(west):
        return True
    names = names & east
    return 2 * len(names) > len(east)


def can_lead(names: set[str]) -> bool:
    for zone in ZONES:
        needed = (len(zone) + 1) // 2
        if len(names & zone) < needed:
            return False
    return True
