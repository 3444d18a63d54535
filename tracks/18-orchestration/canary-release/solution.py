def route(user: str, weight: int) -> str:
    """Return "new" for a fixed `weight` percent of users, else "old"."""
    bucket = int(hashlib.sha256(user.encode()).hexdigest(), 16) % 100
    return "new" if bucket < weight else "old"


def next_weight(weight: int, old: dict, new: dict) -> int:
    """Return `weight` to wait, 0 to roll back, or the next step."""
    if min(old["requests"], new["requests"]) < MIN_REQUESTS:
        return weight
    for kind in ["errors", "slow"]:
        baseline = old[kind] / old["requests"]
        if new[kind] / new["requests"] > baseline + TOLERANCE + 1e-12:
            return 0
    return STEPS[STEPS.index(weight) + 1]
