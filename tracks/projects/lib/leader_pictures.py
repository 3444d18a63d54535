"""The picture of an election in a project: the leaders that each node has named, one after the other."""
from typing import Any

from lib.drawing import Run, message_type
from lib.operation_log import Field, Finding, OperationLog, is_ok, is_whole
from lib.project_pictures import ROWS_MAX, at, malformed_response, message_sample, note_of, since, unserved_request
from lib.run_queries import running_and_crashed

CELLS_MAX = 5
# The requests for data give way to the election after this time without any.
IDLE_MS = 3000
# The rules give an election 5 s, and a usual one is over long before this time.
LEADERLESS_MS = 2000
FORMS = {"leader": [Field("leader", "a node's name or null", lambda value, _: value is None or isinstance(value, str))]}

changes: dict[str, list[dict]] = {}
first_claims: dict[int, dict] = {}


def belief(op: dict) -> tuple:
    leader = op["response"]["leader"]
    return leader, op["response"].get("term") if leader else None


def judge(run: Run, op: dict) -> Finding | None:
    if not is_ok(op):
        return None
    known = changes.setdefault(op["node"], [])
    if known and belief(known[-1]) == belief(op):
        return None
    known.append(op)
    leader, term = belief(op)
    if leader is not None and not is_whole(term):
        return Finding(f"{op['node']} names a leader, but its term isn't a whole number.", [])
    first = first_claims.setdefault(term, op) if leader == op["node"] else op
    if first["node"] == op["node"]:
        return None
    return Finding(f"Both {first['node']} and {op['node']} name themselves in term {term}.", [first])


def belief_cell(op: dict, suspects: list[int]) -> dict:
    leader, term = belief(op)
    if leader is None:
        return {"label": "none", "note": at(op["end"]), "tone": "faded", "id": op["number"]}
    tone = "bad" if op["number"] in suspects else "solid" if leader == op["node"] else None
    return {"label": leader, "note": f"term {term}", "color": leader, "tone": tone, "id": op["number"]}


def traffic_note(run: Run) -> str:
    kinds = [message_type(message) for message in since(run, run.now - 1000)]
    counts = [f"{kinds.count(kind)} {kind}" for kind in sorted(set(kinds), key=lambda kind: (-kinds.count(kind), kind))]
    return f"Messages sent in the last second: {', '.join(counts[:3]) or 'none'}."


def draw_leaders(run: Run, op: dict) -> dict:
    named = [known[-1] for known in changes.values()]
    is_leaderless = all([belief(last)[0] is None and last["end"] < run.now - LEADERLESS_MS for last in named])
    if named and is_leaderless and since(run, run.now - LEADERLESS_MS):
        note = f"No node has named a leader since {at(max([last['end'] for last in named]))}."
        return message_sample(run, since(run, run.now - LEADERLESS_MS), note)
    suspects = [op, *op["finding"].causes] if op["finding"] else []
    involved = [other["node"] for other in suspects]
    numbers = [other["number"] for other in suspects]
    names = list(running_and_crashed(run))
    shown = sorted(names, key=lambda name: name not in involved)[:ROWS_MAX - 1 if suspects else len(names)]
    rows = {}
    for name in [name for name in names if name in shown]:
        rows[name] = [belief_cell(other, numbers) for other in changes.get(name, [])[-CELLS_MAX:]]
    picture = {"kind": "cells", "title": "The leaders that each node has named, from old to new", "rows": rows}
    notes = {name: "down" for name in run.crashed}
    return {**picture, "notes": notes, "note": note_of(run, op, traffic_note(run)), "changes": False}


leader_log = OperationLog(FORMS, judge)


def with_leaders(run: Run, data_log: OperationLog, data_picture: Any) -> Any:
    """Returns the picture of the data while clients use it, and otherwise that of the election."""
    leader_log.update(run)
    op = leader_log.focus()
    if op is None:
        return data_picture
    if op["is_malformed"]:
        return malformed_response(leader_log, op)
    if not is_ok(op) and leader_log.last_fault(run) is None:
        return unserved_request(run, op)
    is_used = bool(data_log.open) or any([last["end"] > op["end"] - IDLE_MS for last in data_log.ended[-1:]])
    return data_picture if is_used and not op["finding"] else draw_leaders(run, op)
