"""The pictures of the project counter: the adds that each node has confirmed, beside the total that it returns."""
from typing import Any

from lib.drawing import Run
from lib.operation_log import Finding, OperationLog, is_ok, kind_of, precedes, whole_field
from lib.project_pictures import ROWS_MAX, Traffic, at, deliveries, note_of, picture_of, table
from lib.run_queries import running_and_crashed

TERMS_MAX = 7
RECOVERY_MS = 10_000
FASTEST_STAGE_MS = 2000
FORMS = {"add": [], "read": [whole_field("value")]}

confirmed: dict[str, list[dict]] = {}
last_reads: dict[str, dict] = {}
traffic = Traffic()


def sum_of(adds: list[dict]) -> int:
    return sum([op["request"]["delta"] for op in adds])


def judge(run: Run, op: dict) -> Finding | None:
    if not is_ok(op):
        return None
    if kind_of(op) == "add":
        confirmed.setdefault(op["node"], []).append(op)
        return None
    last_reads[op["node"]] = op
    adds = [other for other in log.started if kind_of(other) == "add" and not precedes(op, other)]
    return find_wrong_total(run, op, adds) or find_out_of_bounds(op, adds)


def find_wrong_total(run: Run, read: dict, adds: list[dict]) -> Finding | None:
    """An add without a response may count or not, so this knows only a range of right totals."""
    last_add = max([op["start"] for op in adds], default=0)
    if adds and read["start"] + 1 < last_add + FASTEST_STAGE_MS:
        return None
    total = sum_of([op for op in adds if is_ok(op)])
    unsure = [op["request"]["delta"] for op in adds if not is_ok(op)]
    lowest = total + sum([delta for delta in unsure if delta < 0])
    highest = total + sum([delta for delta in unsure if delta > 0])
    value = read["response"]["value"]
    if lowest <= value <= highest:
        return None
    gap = f"{lowest - value} too low" if value < lowest else f"{value - highest} too high"
    is_sure = not adds or log.is_settled(run, read, last_add, RECOVERY_MS)
    return Finding(f"{read['node']} returns {value}, which is {gap}.", adds[-1:], is_sure)


def find_out_of_bounds(read: dict, adds: list[dict]) -> Finding | None:
    if any([op["request"]["delta"] < 0 for op in adds]):
        return None
    name = read["node"]
    value = read["response"]["value"]
    if value > sum_of(adds):
        return Finding(f"{name} returns {value}, but clients have added only {sum_of(adds)}.", [])
    own = [op for op in confirmed.get(name, []) if precedes(op, read)]
    if value < sum_of(own):
        # The first two stages allow such a read.
        return Finding(f"{name} returns {value}, although it has confirmed {sum_of(own)} itself.", own[-1:], False)
    return None


def terms_of(adds: list[dict]) -> str:
    """Returns a text such as "+3 +0 (+1 +2)". Adds that overlap in time share their parentheses."""
    groups: list[list[dict]] = []
    for op in adds[-TERMS_MAX:]:
        if groups and not precedes(groups[-1][-1], op):
            groups[-1].append(op)
        else:
            groups.append([op])
    texts = [" ".join([f"{op['request']['delta']:+}" for op in group]) for group in groups]
    terms = [f"({text})" if len(group) > 1 else text for text, group in zip(texts, groups)]
    return ("… " if len(adds) > TERMS_MAX else "") + (" ".join(terms) or "none")


def read_cell(name: str, op: dict) -> dict | None:
    read = op if op["node"] == name and op["finding"] else last_reads.get(name)
    if read is None:
        return None
    return {"label": read["response"]["value"], "tone": (op["finding"] or read["finding"]).tone if read["finding"] else None}


def draw_totals(run: Run, op: dict) -> dict:
    names = list(running_and_crashed(run))
    shown = sorted(names, key=lambda name: not op["finding"] or name != op["node"])[:ROWS_MAX]
    rows: dict[str, list] = {}
    for name in [name for name in names if name in shown]:
        adds = confirmed.get(name, [])
        rows[name] = [terms_of(adds), sum_of(adds), read_cell(name, op)]
    total = sum([sum_of(adds) for adds in confirmed.values()])
    title = f"The confirmed adds of all nodes have the sum {total}"
    has_overlap = any(["(" in row[0] for row in rows.values()])
    legend = "Adds in parentheses ran at the same time." if has_overlap else ""
    note = note_of(run, op, legend)
    if op["finding"] and op["finding"].causes:
        last_add = op["finding"].causes[0]["start"]
        news = deliveries(run, op["node"], last_add)
        note["label"] += f" The last add was at {at(last_add)}.{news}" if news else f" {legend}"
    return {**table(title, ["adds confirmed here", "their sum", "last read"], rows), "note": note}


log = OperationLog(FORMS, judge)


def totals(run: Run) -> Any:
    """Draws each node's adds and its last read, and marks a read that no choice of adds explains."""
    return picture_of(run, log, draw_totals, must_respond=True)


def totals_or_traffic(run: Run) -> Any:
    """Draws the bytes that a large cluster sends, whose budget counts, unless a read is late or wrong."""

    def draw(run: Run, op: dict) -> dict:
        is_small = len(running_and_crashed(run)) <= ROWS_MAX
        return draw_totals(run, op) if op["finding"] or is_small else traffic.chart(run, in_bytes=True)

    return picture_of(run, log, draw, must_respond=True)
