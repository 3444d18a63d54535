"""Leader election: the timer, votes and heartbeats (section 5.2)."""
import random

from sim import node, now, sleep

HEARTBEAT_MS = 50
TIMEOUT_MIN_MS, TIMEOUT_MAX_MS = 150, 300

deadline = 0  # when the election timeout ends, measured with now()


def reset_timer() -> None:
    global deadline
    deadline = now() + random.randint(TIMEOUT_MIN_MS, TIMEOUT_MAX_MS)


@node.start
async def run_timer() -> None:
    reset_timer()
    while True:
        # A reset can move the deadline closer, so never sleep for longer
        # than the shortest timeout. A sleep under 0.001 ms would take no time.
        left = min(deadline - now(), TIMEOUT_MIN_MS)
        await sleep(max(left, 0.001) if left > 0 else TIMEOUT_MIN_MS)
        await in_turn(check_timer)


async def check_timer() -> None:
    if role != "leader" and now() >= deadline:
        await start_election()


@node.on("timeout_now")
async def on_timeout_now(msg: dict) -> None:
    """An operator can choose the next candidate."""
    await in_turn(start_election)


async def start_election() -> None:
    become_candidate()
    reset_timer()
    await persist_vote()
    request_votes()


def grant_vote(candidate: str, term: int) -> bool:
    """Vote for the first candidate that asks in the current term."""
    global voted_for
    if term < current_term or voted_for not in (None, candidate):
        return False
    voted_for = candidate
    reset_timer()
    return True


@raft_message("request_vote_response")
async def on_vote_response(msg: dict) -> None:
    if msg["body"]["granted"]:
        count_vote(msg["src"], msg["body"]["term"])


def count_vote(voter: str, term: int) -> None:
    if role == "candidate" and term == current_term:
        votes.add(voter)
        if len(votes) > len(node.ids) // 2:
            become_leader()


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
    role, leader_id = "follower", leader
    reset_timer()
    return True
