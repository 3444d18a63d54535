# One timer sends the heartbeats of all terms.
from sim import every


def beat() -> None:
    for peer in node.peers if role == "leader" else []:
        send_request(peer)


every(HEARTBEAT_MS, beat)


async def lead(term: int) -> None:
    """Send heartbeats as long as this node leads `term`."""
    beat()


def accept_leader(leader: str, term: int) -> bool:
    """Follow the sender of a request, unless its term is over."""
    global role, leader_id
    if term < current_term:
        return False
    role, leader_id = "follower", leader
    reset_timer()
    return True
