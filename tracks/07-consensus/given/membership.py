"""Only members vote, and the log says who they are (dissertation, chapter 4).

The leader sends its log to all of `node.peers`, also to the learners. A
configuration has at least two members. This file replaces `check_timer`,
`count_vote`, `advance_commit`, `apply_committed` and `view`.
"""
from sim import node, now, reply

FIRST_MEMBERS = ["n1", "n2", "n3"]
MAX_LAG = 10  # how many entries a learner may lack when it becomes a member


def configuration_at(index: int) -> list[str] | None:
    """The members that this entry names, or None for any other entry."""
    command = entry_at(index)["command"]
    return command["members"] if isinstance(command, dict) else None


def members() -> list[str]:
    for index in range(last_index(), 0, -1):
        if names := configuration_at(index):
            return names
    return FIRST_MEMBERS


def is_majority(names: set[str]) -> bool:
    voters = set(members())
    return len(names & voters) > len(voters) // 2


def may_change(add: str | None) -> bool:
    if term_at(commit_index) != current_term:
        return False
    uncommitted = range(commit_index + 1, last_index() + 1)
    if any(configuration_at(index) for index in uncommitted):
        return False
    return add is None or last_index() - match_index[add] <= MAX_LAG


@node.on("change_members")
def on_change_members(msg: dict) -> None:
    """The request has either the field `add` or the field `remove`."""
    add, remove = msg["body"].get("add"), msg["body"].get("remove")
    names = set(members()) ^ {add or remove}
    if (add and add not in names) or remove in names or len(names) < 2:
        reply(msg, {"type": "error", "code": 22})
    elif role != "leader" or not may_change(add):
        reply(msg, {"type": "error", "code": 11, "leader": leader_id})
    else:
        propose({"members": sorted(names)})
        reply(msg, {"type": "change_members_ok", "index": last_index()})


def may_campaign() -> bool:
    """Until its removal is committed, a node may be the only one that can win.

    It tries only while it knows no leader of its term.
    """
    if node.id in members():
        return True
    if leader_id is not None:
        return False
    changes = [i for i in range(1, last_index() + 1) if configuration_at(i)]
    if not changes or changes[-1] <= commit_index:
        return False
    before = configuration_at(changes[-2]) if changes[1:] else FIRST_MEMBERS
    return node.id in before


async def check_timer() -> None:
    if role != "leader" and now() >= deadline and may_campaign():
        await start_election()


def count_vote(voter: str, term: int) -> None:
    if role == "candidate" and term == current_term:
        votes.add(voter)
        if is_majority(set(votes)):
            become_leader()


def advance_commit() -> None:
    global commit_index
    stored = {**match_index, node.id: saved_index}
    for index in sorted(set(stored.values())):
        if index > commit_index and term_at(index) == current_term:
            if is_majority({name for name in stored if stored[name] >= index}):
                commit_index = index


def apply_committed() -> None:
    """A leader steps down once its own removal is committed."""
    global last_applied, role
    while last_applied < commit_index:
        last_applied += 1
        entry, names = entry_at(last_applied), configuration_at(last_applied)
        if names and node.id not in names + list(members()):
            role = "follower"
        elif not names and entry["command"] is not None:
            on_applied(last_applied, entry["term"], apply(entry["command"]))


@node.view
def view() -> dict:
    return {**raft_view(), "balance": balance, "members": sorted(members())}
