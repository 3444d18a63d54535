def send_entries(peer: str) -> None:
    if peer in probing:
        return
    while len(inflight[peer]) < MAX_INFLIGHT and next_index[peer] <= last_index():
        request = append_request(peer)
        next_index[peer] += len(request["entries"])
        inflight[peer].append(next_index[peer] - 1)
        send(peer, request)


def on_success(peer: str, match: int) -> None:
    if match + 1 >= next_index[peer]:
        probing.discard(peer)
    match_index[peer] = max(match_index[peer], match)
    next_index[peer] = max(next_index[peer], match + 1)
    inflight[peer] = [end for end in inflight[peer] if end > match]


def on_refusal(peer: str, refused: int, conflict_index: int) -> None:
    if refused <= match_index[peer]:
        return
    if peer in probing and refused != next_index[peer] - 1:
        return
    probing.add(peer)
    inflight[peer] = []
    next_index[peer] = max(conflict_index, match_index[peer] + 1)
    send_request(peer)
