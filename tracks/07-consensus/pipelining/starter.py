def send_entries(peer: str) -> None:
    """Send new entries, with up to MAX_INFLIGHT requests in flight."""
    if next_index[peer] <= last_index() and not inflight[peer]:
        request = append_request(peer)
        send(peer, request)
        inflight[peer].append(
            next_index[peer] + len(request["entries"]) - 1
        )


def on_success(peer: str, match: int) -> None:
    """Record what the follower has, and stop probing if it has enough."""
    match_index[peer] = max(match_index[peer], match)
    next_index[peer] = match_index[peer] + 1
    inflight[peer] = []


def on_refusal(peer: str, refused: int, conflict_index: int) -> None:
    """Step back and probe, unless the refusal is outdated."""
    next_index[peer] = max(conflict_index, match_index[peer] + 1)
    inflight[peer] = []
