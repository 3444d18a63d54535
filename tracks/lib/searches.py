# Properties for searches over all orders. A `problem` takes the state, and returns a failure message or None.
from typing import Any

from lib.requests import request_name
from sim import search


def never(name: str, problem: Any) -> None:
    """No state may have this problem."""
    search.always(name, lambda state: problem(state) is None, problem)


def never_at_rest(name: str, problem: Any) -> None:
    """A cluster at rest may not have this problem."""
    search.eventually(name, lambda state: problem(state) is None, problem)


def requests(state: dict, *types: str) -> list[dict]:
    """The operations of these types that have begun, the oldest first."""
    return [op for op in state["ops"] if op["request"]["type"] in types]


def successes(state: dict, *types: str) -> list[dict]:
    """The operations of these types that got a response without an error."""
    return [op for op in requests(state, *types) if op["ok"]]


def precedes(first: dict, second: dict) -> bool:
    """Whether `first` got its response before `second` began."""
    return first["ended"] is not None and first["ended"] < second["invoked"]


def name_of(op: dict) -> str:
    """Who sent what to whom: "c1's add (delta 5) to n2"."""
    return f"{op['client']}'s {request_name(op['request'])} to {op['node']}"


def unanswered(state: dict) -> str | None:
    """The problem that a request has no response."""
    for op in state["ops"]:
        if op["response"] is None:
            return f"{name_of(op)} got no response, and nothing is left to happen (expected: a response)."
    return None


def wrong_sum(subject: str, value: Any, start: int, certain: list[int], possible: list[int]) -> str | None:
    """The problem that `value` isn't `start`, plus all `certain` deltas, plus any of the `possible` ones."""
    sums = {start + sum(certain)}
    for delta in possible:
        sums = sums | {total + delta for total in sums}
    if value in sorted(sums):
        return None
    expected = " or ".join([str(total) for total in sorted(sums)])
    counted = " and ".join([f"{delta:+}" for delta in certain])
    because = f", which includes the acknowledged {counted}" if certain else ""
    return f"{subject} {value} (expected: {expected}{because})."


def miscounted_read(state: dict, start: int, total_of: Any, type: str = "read") -> str | None:
    """The problem that a read misses an earlier `add`, or counts one twice. `total_of` takes the read's response."""
    for read in successes(state, type):
        adds = [op for op in requests(state, "add") if op["invoked"] < read["ended"]]
        certain = [op["request"]["delta"] for op in adds if op["ok"] and precedes(op, read)]
        possible = [op["request"]["delta"] for op in adds if not (op["ok"] and precedes(op, read))]
        subject = f"{read['client']} read from {read['node']} that the total is"
        problem = wrong_sum(subject, total_of(read["response"]), start, certain, possible)
        if problem:
            return problem
    return None
