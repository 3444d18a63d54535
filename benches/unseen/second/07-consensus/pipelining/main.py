def send_entries(peer: str) -> None:
    if peer in probing:
        return
    while next_index[peer] <= last_index() and len(inflight[peer]) < MAX_INFLIGHT:
        request = append_request(peer)
        send(peer, request)
        next_index[peer] += len(request["entries"])
        inflight[peer].append(next_index[peer] - 1)


def on_success(peer: str, match: int) -> None:
    match_index[peer] = max(match_index[peer], match)
    inflight[peer] = [last for last in inflight[peer] if last > match]
    if match >= next_index[peer] - 1:
        next_index[peer] = match + 1
        probing.discard(peer)


def on_refusal(peer: str, refused: int, conflict_index: int) -> None:
    if refused <= match_index[peer]:
        return
    if peer in probing and refused != next_index[peer] - 1:
        return
    next_index[peer] = max(conflict_index, match_index[peer] + 1)
    inflight[peer] = []
    probing.add(peer)
    send_request(peer)
