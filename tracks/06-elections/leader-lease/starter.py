def make_promise() -> None:
    """On a follower: support no election for the next PROMISE_MS."""
    global promised_until


@node.start
def recover_promise() -> None:
    """Keep a promise that this node may have made just before a crash."""


def may_vote() -> bool:
    """Has this node's promise ended?"""
    return True


def record_promise(peer: str, sent_at: int) -> None:
    """On the leader: `peer` has accepted the heartbeat sent at
    `sent_at`.
    """


def holds_lease() -> bool:
    """Is it certain that no other node leads now? Change nothing."""
    return role == "leader"
