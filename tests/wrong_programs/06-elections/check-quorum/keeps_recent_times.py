# A peer that responded in the last term gets no new 300 ms.
def start_watching() -> None:
    for peer in [p for p in node.peers if now() - responded_at.get(p, -999) >= QUORUM_MS]:
        responded_at[peer] = now()


def record_response(peer: str, term: int) -> None:
    if term == current_term:
        responded_at[peer] = now()


def check_quorum() -> None:
    global role, leader_id
    active = [at for at in responded_at.values() if now() - at < QUORUM_MS]
    if len(active) + 1 <= len(node.ids) // 2:
        role, leader_id = "follower", None
        reset_timer()
