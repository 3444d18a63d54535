"""The pictures of the stores with `read`, `write` and `cas`: the history of a key, and the owners of shards."""
import json
from typing import Any

from lib.drawing import Run
from lib.leader_pictures import with_leaders
from lib.operation_log import Field, Finding, OperationLog, is_ok, kind_of, list_field, may_take_effect, precedes
from lib.operation_queries import error_code
from lib.project_pictures import ROWS_MAX, Traffic, failure_of, history, picture_of, short

VALUE_MAX = 12
SHARDS = 12
NO_SUCH_KEY = 20
PRECONDITION_FAILED = 22
# No JSON text equals this one, which stands for the state of a key that nobody has written.
ABSENT = "no value"
FORMS = {
    "read": [Field("value", "the key's value", lambda value, _: True)], "write": [], "cas": [], "join": [], "leave": [],
    "query": [list_field("owners", "a list of 12 groups", lambda owner: isinstance(owner, str))],
}


class KeyIndex:
    """The operations on each key, and the attempts of each numbered request."""

    def __init__(self) -> None:
        self.seen = 0
        self.by_key: dict[str, list[dict]] = {}
        self.attempts: dict[tuple, list[dict]] = {}

    def on_key_of(self, op: dict) -> list[dict]:
        for other in log.started[self.seen:]:
            request = other["request"]
            self.by_key.setdefault(json.dumps(request.get("key")), []).append(other)
            attempts = self.attempts.setdefault((request.get("client"), request["seq"]), []) if "seq" in request else []
            other["earlier_attempts"] = list(attempts)
            attempts.append(other)
        self.seen = len(log.started)
        return self.by_key[json.dumps(op["request"].get("key"))]


def is_served(op: dict) -> bool:
    return is_ok(op) or error_code(op) in (NO_SUCH_KEY, PRECONDITION_FAILED)


def value_after(op: dict) -> str:
    """Returns the JSON of the value that the key holds right after an operation, if that succeeds."""
    request = op["request"]
    return json.dumps(op["response"]["value"] if kind_of(op) == "read" else request.get("value", request.get("to")))


def first_result(op: dict) -> dict | None:
    """Returns the attempt that was served before this retry began."""
    return next((other for other in op["earlier_attempts"] if is_served(other) and precedes(other, op)), None)


def may_change(op: dict) -> bool:
    if kind_of(op) == "read" or first_result(op):
        return False
    # Error 11 speaks for only one copy of a numbered request, and the network may have made another.
    return may_take_effect(op) or ("seq" in op["request"] and not is_served(op))


def possible_values(op: dict, same_key: list[dict]) -> tuple[set[str], dict | None]:
    """Returns the values that the key can hold during an operation, and the last operation that proved a value."""
    proofs = [other for other in same_key if precedes(other, op) and is_ok(other) and not other["earlier_attempts"]]
    last = proofs[-1] if proofs else None
    values = {value_after(last) if last else ABSENT}
    for other in same_key:
        if other is op or not may_change(other) or precedes(op, other):
            continue
        if last is None or not is_ok(other) or not precedes(other, last):
            values.add(value_after(other))
    return values, last


def is_possible(op: dict, values: set[str]) -> bool:
    if error_code(op) == NO_SUCH_KEY:
        return ABSENT in values
    if kind_of(op) == "read":
        return not is_ok(op) or value_after(op) in values
    if kind_of(op) == "write":
        return True
    wanted = json.dumps(op["request"]["from"])
    return wanted in values if is_ok(op) else bool(values - {wanted, ABSENT})


def judge(run: Run, op: dict) -> Finding | None:
    same_key = index.on_key_of(op)
    if "key" not in op["request"] or not is_served(op):
        return None
    if op["earlier_attempts"]:
        return judge_retry(op)
    values, last = possible_values(op, same_key)
    if is_possible(op, values):
        return None
    sources = []
    if kind_of(op) == "read" and is_ok(op):
        changes = [other for other in same_key if kind_of(other) != "read" and not precedes(op, other)]
        sources = [other for other in changes if value_after(other) == value_after(op)][-2:]
    if values == {ABSENT}:
        return Finding(f"No client has given the key a value before #{op['number']}.", sources)
    held = " or ".join([value if value == ABSENT else short(json.loads(value), VALUE_MAX) for value in sorted(values)[:3]])
    more = ", or one of a few others" if len(values) > 3 else ""
    return Finding(f"At #{op['number']}, the key must hold {held}{more}.", ([last] if last else []) + sources)


def judge_retry(op: dict) -> Finding | None:
    first = first_result(op)
    request = op["request"]
    is_outdated = any([client == request.get("client") and seq > request["seq"] for client, seq in index.attempts])
    if first is None or is_outdated or error_code(first) == error_code(op):
        return None
    return Finding(f"#{op['number']} is a retry of #{first['number']}, but has another result.", [first])


def texts(op: dict) -> list[str]:
    request = op["request"]
    kind = kind_of(op)
    if kind == "read":
        return ["read", short(op["response"]["value"], VALUE_MAX) if is_ok(op) else ""]
    if kind in ("join", "leave"):
        return [f"{kind} {request['group']}", "ok"]
    change = short(request.get("value", request.get("to")), VALUE_MAX)
    words = f"write {change}" if kind == "write" else f"cas {short(request['from'], VALUE_MAX)} to {change}"
    if op.get("earlier_attempts"):
        return [f"retry: {words}", "ok"]
    return [f"{words}, seq {request['seq']}" if "seq" in request else words, "ok"]


def draw_key(run: Run, op: dict) -> dict:
    moves = [other for other in index.by_key.get("null", []) if kind_of(other) != "query"]
    related = sorted(index.on_key_of(op)[-40:] + moves[-1:], key=lambda other: other["number"])
    return history(run, f"Requests for the key {short(op['request']['key'])}", op, related, texts)


def draw_owners(run: Run, op: dict) -> dict:
    """Draws the owners that a node has named, and those of nodes that disagree, below those before the last change."""
    ended = [other for other in index.on_key_of(op) if other["end"] is not None]
    changes = [other for other in ended if kind_of(other) != "query"]
    queries = [other for other in ended if kind_of(other) == "query" and is_ok(other)]
    if kind_of(op) != "query" or not is_ok(op):
        return history(run, "Changes of the members", op, changes, change_texts)
    older = [other for other in queries if changes and precedes(other, changes[-1])]
    before = older[-1]["response"]["owners"] if older else None
    groups = {other["request"]["group"] for other in changes if older and not precedes(other, older[-1])}
    owners = op["response"]["owners"]
    rows = {"before": owner_cells(before, None, groups)} if before else {}
    for query in queries[len(older):][1 - ROWS_MAX:]:
        if query["node"] == op["node"] or query["response"]["owners"] != owners:
            rows[query["node"]] = owner_cells(query["response"]["owners"], before, groups)
    note = ", ".join([f"{group} has {owners.count(group)}" for group in sorted(set(owners))[:ROWS_MAX]])
    title = f"The owner of each shard after {texts(changes[-1])[0]}" if changes else "The owner of each shard"
    moved = " Solid and marked shards have moved." if before else ""
    picture = {"kind": "cells", "title": title, "rows": rows, "changes": False}
    return {**picture, "note": f"As {op['node']} sees it, {note or 'no group has any'}.{moved}"}


def change_texts(op: dict) -> list[str]:
    return ["query", failure_of(op)] if kind_of(op) == "query" else texts(op)


def owner_cells(owners: list[str], before: list[str] | None, groups: set[str]) -> list[dict]:
    """Marks a shard that has moved although neither of its owners is one of the `groups` that have joined or left."""
    cells = [{"label": f"{shard} {owner}", "color": owner} for shard, owner in enumerate(owners[:SHARDS])]
    for cell, old, new in zip(cells, before or [], owners):
        if old != new:
            cell["tone"] = "solid" if groups & {old, new} else "marked"
    return cells


def draw(run: Run, op: dict) -> dict:
    return draw_key(run, op) if "key" in op["request"] else draw_owners(run, op)


index = KeyIndex()
traffic = Traffic()
log = OperationLog(FORMS, judge)


def keys(run: Run) -> Any:
    """Draws the last requests for a key, and marks a response that no order of them explains."""
    return picture_of(run, log, draw)


def keys_or_leaders(run: Run) -> Any:
    """Draws the same, or the leaders that the nodes name while clients send nothing else."""
    return with_leaders(run, log, keys(run))


def keys_or_traffic(run: Run) -> Any:
    """Draws the traffic, which has a budget, unless a response is wrong or missing."""
    return picture_of(run, log, lambda run, op: draw(run, op) if op["finding"] or not is_served(op) else traffic.chart(run))
