# A late success ends probing if an earlier one has confirmed the probed entry.
def send_entries(peer: str) -> None:
    if peer in probing:
        return
    for _ in range(MAX_INFLIGHT - len(inflight[peer])):
        request = append_request(peer)
        if request["entries"]:
            next_index[peer] += len(request["entries"])
            inflight[peer].insert(0, next_index[peer] - 1)
            send(peer, request)


def on_success(peer: str, match: int) -> None:
    match = match_index[peer] = max(match_index[peer], match)
    while inflight[peer] and inflight[peer][-1] <= match:
        inflight[peer].pop()
    if match + 1 >= next_index[peer]:
        next_index[peer] = match + 1
        probing.discard(peer)
    send_entries(peer)


def on_refusal(peer: str, refused: int, conflict_index: int) -> None:
    expected = peer not in probing or refused + 1 == next_index[peer]
    if expected and refused > match_index[peer]:
        inflight[peer].clear()
        probing.add(peer)
        next_index[peer] = max(conflict_index, match_index[peer] + 1)
        send_request(peer)
