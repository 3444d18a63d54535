"""The pictures of the project unique-ids: the IDs that each node has issued, with repeats and steps backwards."""
import json
from typing import Any

from lib.drawing import Run
from lib.operation_log import Field, Finding, OperationLog, is_ok, is_whole, precedes
from lib.project_pictures import ROWS_MAX, at, note_of, picture_of, short
from lib.run_queries import counted, running_and_crashed, started_at

CELLS_MAX = 4
# A longer ID loses its middle. Beside a finding, where every digit counts, a row has fewer and wider cells instead.
LABEL_MAX = 12
WIDE_CELLS_MAX = 2
WIDE_LABEL_MAX = 20
CLUSTER_ORDER_MS = 1000
# Clocks that differ by more than this have jumped, and then the order in the cluster isn't required.
SKEW_MAX_MS = 100
FORMS = {"generate": [Field("id", "any value but null", lambda value, _: value is not None)]}

first_with_id: dict[str, dict] = {}
by_node: dict[str, list[dict]] = {}


def id_of(op: dict) -> Any:
    return op["response"]["id"]


def find_repeat(run: Run, op: dict) -> Finding | None:
    if not is_ok(op):
        return None
    by_node.setdefault(op["node"], []).append(op)
    first = first_with_id.setdefault(json.dumps(id_of(op)), op)
    if first is op:
        return None
    who = f"{op['node']} has issued" if first["node"] == op["node"] else f"{first['node']} and {op['node']} have issued"
    return Finding(f"{who} the ID {short(id_of(op), 40)} twice.", [first])


def find_disorder(run: Run, op: dict) -> Finding | None:
    repeat = find_repeat(run, op)
    if repeat or not is_ok(op):
        return repeat
    if not is_whole(id_of(op)) or not 0 <= id_of(op) < 2**63:
        return Finding(f"The ID {short(id_of(op), 40)} isn't a whole number of 63 bits.", [])
    own = last_before(by_node[op["node"]], op, 0)
    earlier = [last_before(issued, op, CLUSTER_ORDER_MS + 1) for issued in by_node.values()]
    comparable = [other for other in earlier if other and is_whole(id_of(other)) and has_same_time(run, other, op)]
    largest = max(comparable, key=id_of, default=None)
    for other in [own, largest]:
        if other and is_whole(id_of(other)) and id_of(other) > id_of(op):
            text = f"{op['node']} has issued a smaller ID than {other['node']} did {at(op['end'] - other['end'])} earlier."
            return Finding(text, [other], is_sure=other is own)
    return None


def has_same_time(run: Run, first: dict, second: dict) -> bool:
    return abs(run.wall_clock(first["node"]) - run.wall_clock(second["node"])) <= SKEW_MAX_MS


def last_before(issued: list[dict], op: dict, gap_ms: float) -> dict | None:
    """Returns the last of a node's operations that ended this long before another one began."""
    low = 0
    high = len(issued)
    while low < high:
        middle = (low + high) // 2
        if precedes(issued[middle], op) and issued[middle]["end"] + gap_ms <= op["start"]:
            low = middle + 1
        else:
            high = middle
    return issued[low - 1] if low else None


def label_of(op: dict, length: int) -> str:
    return short(id_of(op), length).strip('"')


def id_row(run: Run, name: str, op: dict) -> list[dict]:
    """Draws a node's last IDs up to those that a finding is about, and its restart among them."""
    finding = op["finding"]
    suspects = [other for other in [op, *finding.causes] if other["node"] == name] if finding else []
    issued = by_node.get(name, [])
    start = started_at(run, name)
    is_wide = finding is not None and len(json.dumps(id_of(op))) > LABEL_MAX
    count = WIDE_CELLS_MAX if is_wide else CELLS_MAX
    length = WIDE_LABEL_MAX if is_wide else LABEL_MAX
    numbers = [other["number"] for other in suspects]
    fillers = [other for other in issued[-40:] if other["number"] not in numbers and other["end"] <= op["end"]]
    shown = sorted(suspects + fillers[::-1][:count - len(suspects)], key=lambda other: (other["end"], other["number"]))
    cells = []
    for other in shown:
        is_suspect = any([other is suspect for suspect in suspects])
        cell = {"label": label_of(other, length), "note": at(other["end"]), "id": other["number"]}
        cells.append({**cell, "tone": finding.tone} if finding and is_suspect else cell)
    before = len([other for other in shown if other["end"] < start])
    if before:
        cells.insert(before, {"label": "restart", "note": at(start), "tone": "faded", "id": f"restart {name}"})
    return cells


def draw_ids(run: Run, op: dict) -> dict:
    involved = [other["node"] for other in [op, *op["finding"].causes]] if op["finding"] else []
    names = list(running_and_crashed(run))
    shown = sorted(names, key=lambda name: name not in involved)[:ROWS_MAX - 1]
    rows = {name: id_row(run, name, op) for name in names if name in shown}
    notes = {name: counted(len(by_node.get(name, [])), "ID") for name in rows}
    title = "IDs from each node" if len(rows) == len(names) else f"IDs from {len(rows)} of the {len(names)} nodes"
    return {"kind": "cells", "title": title, "rows": rows, "notes": notes, "note": note_of(run, op), "changes": False}


unique_log = OperationLog(FORMS, find_repeat)
sorted_log = OperationLog(FORMS, find_disorder)


def unique_ids(run: Run) -> Any:
    """Draws the last IDs of each node, and marks an ID that was issued twice."""
    return picture_of(run, unique_log, draw_ids, must_respond=True)


def sorted_ids(run: Run) -> Any:
    """Draws the same, and also marks an ID that is out of order or no number."""
    return picture_of(run, sorted_log, draw_ids, must_respond=True)
