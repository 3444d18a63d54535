"""Smooth weighted round robin, as in nginx."""
from collections import defaultdict

# Every current weight starts at 0.
current_weights: dict[str, float] = defaultdict(int)
last_weight_sum: float = 0


def reset_if_shrunk(weights: dict[str, float]) -> None:
    """Reset current weights that are too large for smaller weights."""
    global last_weight_sum
    total = sum(weights.values())
    if total < last_weight_sum:
        if any(abs(value) > total for value in current_weights.values()):
            current_weights.clear()
    last_weight_sum = total


def pick_weighted(weights: dict[str, float]) -> str | None:
    active = [server for server in weights if weights[server] > 0]
    if not active:
        return None
    reset_if_shrunk(weights)
    for server in active:
        current_weights[server] += weights[server]
    best = max(active, key=lambda server: current_weights[server])
    current_weights[best] -= sum(weights.values())
    return best
