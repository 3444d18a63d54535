"""Smooth weighted round robin, as in nginx."""
from collections import defaultdict

# Every current weight starts at 0.
current_weights: dict[str, float] = defaultdict(int)


def pick_weighted(weights: dict[str, float]) -> str | None:
    active = [server for server in weights if weights[server] > 0]
    if not active:
        return None
    for server in active:
        current_weights[server] += weights[server]
    best = max(active, key=lambda server: current_weights[server])
    current_weights[best] -= sum(weights.values())
    return best
