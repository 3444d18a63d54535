def on_elected() -> None:
    """Prepare this term, so that inherited entries get committed."""
    for peer in node.peers:
        next_index.setdefault(peer, 1)
        match_index.setdefault(peer, 0)
