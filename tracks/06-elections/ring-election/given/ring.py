"""Nodes form a ring, and check their leader once per second."""
from sim import every, node, reply, rpc

RING = ["n1", "n4", "n2", "n3", "n5"]

leader_id: str | None = None
participant = False  # whether this node has sent a candidate on
was_participant = False  # the same, at the last check of the leader


def rank(name: str) -> int:
    return int(name[1:])


def successors() -> list[str]:
    """All nodes in ring order, from the next one to this node itself."""
    after_me = RING.index(node.id) + 1
    return RING[after_me:] + RING[:after_me]


async def deliver(peer: str, kind: str, name: str) -> bool:
    """Send a message. Return whether `peer` confirmed it within 50 ms."""
    try:
        await rpc(peer, {"type": kind, "name": name}, timeout=50)
        return True
    except TimeoutError:
        return False


@node.on("election")
async def receive_election(msg: dict) -> None:
    reply(msg, {"type": "election_ok"})
    await on_election(msg["body"]["name"])


@node.on("elected")
async def receive_elected(msg: dict) -> None:
    reply(msg, {"type": "elected_ok"})
    await on_elected(msg["body"]["name"])


@node.on("ping")
def on_ping(msg: dict) -> None:
    reply(msg, {"type": "ping_ok"})


@node.start
def watch_leader() -> None:
    every(1000, check_leader)


async def check_leader() -> None:
    """Start anew without a working leader, or if an election never ends."""
    global participant, was_participant
    stuck, was_participant = participant and was_participant, participant
    if stuck or not leader_id or not await deliver(leader_id, "ping", node.id):
        participant = False
        await start_election()


@node.on("timeout_now")
async def on_timeout_now(msg: dict) -> None:
    """An operator can make this node start an election."""
    await start_election()


@node.view
def view() -> dict:
    return {"leader": leader_id, "participant": participant}
