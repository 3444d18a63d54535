def build_ring(nodes: list[str]) -> list[tuple[int, str]]:
    """Return a sorted list of (point, name), with several points per
    node.
    """
    return list(enumerate(sorted(nodes)))


def owner(ring: list[tuple[int, str]], key: str) -> str:
    """Return the name of the node that owns `key` on this ring."""
    _, name = ring[stable_hash(key) % len(ring)]
    return name
