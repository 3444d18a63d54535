def score(key: str, name: str, weight: float) -> float:
    """Return this node's score for this key. The highest score wins."""
    return 0


def replicas(key: str, weights: dict[str, float], count: int) -> list[str]:
    """Return up to `count` names from `weights`, the highest score
    first.
    """
    names = sorted(weights)
    first = stable_hash(key) % len(names)
    return (names[first:] + names[:first])[:count]
