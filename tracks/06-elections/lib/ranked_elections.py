# Checks for elections in which the running node with the highest number must win.
from lib.raft import latest_event, state
from sim import check, now


def expect_highest(names: list[str], story: str) -> bool:
    """All of these nodes name the highest of them as their leader. `story` says what has happened before."""
    leaders = {name: state(name).get("leader") for name in names}
    expected = max(names, key=lambda name: int(name[1:]))
    found = ", ".join(f"{name} named {leader or 'nobody'}" for name, leader in leaders.items())
    reason = f"{story} At {now():,.0f} ms, {found} (expected: all name {expected} as the leader)."
    return check("highest-wins", set(leaders.values()) == {expected}, reason, latest_event())
