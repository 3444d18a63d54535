# A candidate that accepts a heartbeat keeps its timeout.
async def lead(term: int) -> None:
    """Send heartbeats as long as this node leads `term`."""
    while role == "leader" and current_term == term:
        for peer in node.peers:
            send_request(peer)
        await sleep(HEARTBEAT_MS)


def accept_leader(leader: str, term: int) -> bool:
    """Follow the sender of a request, unless its term is over."""
    global role, leader_id
    if term < current_term:
        return False
    if role == "follower":
        reset_timer()
    role, leader_id = "follower", leader
    return True
