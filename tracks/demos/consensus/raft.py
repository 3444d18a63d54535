"""Raft: elect a leader, and replicate its log.

Try a majority of 2 in count_vote() and advance_commit(), and
split the network. Can both sides commit a write now?
"""
timeout = 0
former_role: str | None = None  # shown until a new term is saved


async def receive(handler: Callable, msg: dict) -> None:
    global former_role
    former_role = role
    observe_term(msg["body"]["term"])
    await persist_vote()
    former_role = None
    await handler(msg)


def reset_timer() -> None:
    global timeout, deadline
    timeout = random.randint(TIMEOUT_MIN_MS, TIMEOUT_MAX_MS)
    deadline = now() + timeout


def on_elected() -> None:
    for peer in node.peers:
        next_index[peer] = last_index() + 1
        match_index[peer] = 0
    if commit_index < last_index():
        propose(None)  # This no-op commits the entries of earlier terms.


@node.view
def view() -> dict:
    return {
        **raft_view(),
        "role": former_role or role,
        "store": store,
        "votes": [] if role == "follower" else sorted(votes),
        "deadline": None if role == "leader" else deadline,
        "timeout": None if role == "leader" else timeout,
    }
