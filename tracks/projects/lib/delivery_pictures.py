"""The pictures of the project broadcast: which values each node has returned in its last read."""
from typing import Any

from lib.drawing import Run
from lib.operation_log import Finding, OperationLog, is_ok, is_whole, kind_of, list_field, precedes
from lib.project_pictures import ROWS_MAX, Traffic, at, note_of, picture_of, since, table
from lib.run_queries import running_and_crashed

COLUMNS_MAX = 4
# The column of senders takes the room of the values from this place on.
SENDERS_PLACE = 2
ONE_NODE_MS = 1000
CALM_MS = 5000
RECOVERY_MS = 10_000
LATENCY_MAX_MS = 600
FORMS = {"topology": [], "broadcast": [], "read": [list_field("messages", "a list of whole numbers", is_whole)]}

confirmed: dict[int, dict] = {}
last_reads: dict[str, dict] = {}
traffic = Traffic()


def values_of(read: dict) -> list[int]:
    return read["response"]["messages"]


def judge(run: Run, op: dict) -> Finding | None:
    if not is_ok(op) or kind_of(op) == "topology":
        return None
    if kind_of(op) == "broadcast":
        confirmed[op["request"]["message"]] = op
        return None
    earlier = last_reads.get(op["node"])
    last_reads[op["node"]] = op
    return find_surplus(op) or find_vanished(op, earlier) or find_missing(run, op)


def find_surplus(read: dict) -> Finding | None:
    values = values_of(read)
    if len(set(values)) < len(values):
        value = next(value for value in values if values.count(value) > 1)
        return Finding(f"{read['node']} lists {value} more than once.", [], subject=value)
    unconfirmed = set(values) - set(confirmed)
    if unconfirmed:
        unconfirmed -= {op["request"].get("message") for op in log.started}
    for value in unconfirmed:
        return Finding(f"{read['node']} lists {value}, which no client has broadcast.", [], subject=value)
    return None


def find_vanished(read: dict, earlier: dict | None) -> Finding | None:
    if earlier is None or not precedes(earlier, read):
        return None
    for value in sorted(set(values_of(earlier)) - set(values_of(read))):
        text = f"{read['node']} returned {value} at {at(earlier['end'])}, and no longer at {at(read['end'])}."
        return Finding(text + topology_between(earlier, read), [earlier], subject=value)
    return None


def topology_between(earlier: dict, read: dict) -> str:
    between = log.started[earlier["number"]:read["number"]]
    times = [op["start"] for op in between if kind_of(op) == "topology" and op["node"] == read["node"]]
    return f" It got the topology again at {at(times[-1])}." if times else ""


def find_missing(run: Run, read: dict) -> Finding | None:
    """A value may take its time, so a miss counts only once it is late for the strictest stage."""
    lacking = [confirmed[value] for value in sorted(set(confirmed) - set(values_of(read)))]
    late = [op for op in lacking if op["end"] + LATENCY_MAX_MS <= read["start"]]
    if not late:
        return None
    within = ONE_NODE_MS if len(run.nodes) == 1 else CALM_MS if log.last_loss is None else RECOVERY_MS
    last_broadcast = max([op["end"] for op in confirmed.values()])
    value = late[0]["request"]["message"]
    text = f"{read['node']} lacks {value}, which {late[0]['node']} confirmed at {at(late[0]['end'])}."
    text += topology_between(late[0], read) if late[0]["node"] == read["node"] and len(late) > 1 else ""
    return Finding(text, late[:1], log.is_settled(run, read, last_broadcast, within), value)


def value_cell(name: str, value: int, op: dict) -> dict | None:
    read = op if op["node"] == name and op["finding"] else last_reads.get(name)
    source = confirmed.get(value)
    count = values_of(read).count(value) if read else 0
    is_asked = read is not None and source is not None and precedes(source, read)
    if not count and not is_asked:
        return {"label": "not read", "tone": "faded"}
    cell = {"label": "missing", "tone": "dashed"}
    if count:
        cell = {"label": "has it" if count == 1 else f"{count} times", "tone": "solid"}
    finding = op["finding"]
    is_alike = finding and read and not count and value == finding.subject and read["start"] >= op["start"]
    is_subject = finding and read is op and value == finding.subject
    return {**cell, "tone": finding.tone} if is_subject or is_alike else cell


def draw_reads(run: Run, op: dict) -> dict:
    finding = op["finding"]
    values = list(confirmed)[-COLUMNS_MAX:]
    if finding:
        values = [finding.subject] + [value for value in values if value != finding.subject][1 - COLUMNS_MAX:]
    involved = [other["node"] for other in [op, *finding.causes]] if finding else []
    names = list(running_and_crashed(run))
    shown = sorted(names, key=lambda name: name not in involved)[:ROWS_MAX]
    rows = {name: [value_cell(name, value, op) for value in values] for name in names if name in shown}
    columns = [f"{value} via {confirmed[value]['node']}" if value in confirmed else str(value) for value in values]
    if finding and finding.causes and kind_of(finding.causes[0]) == "broadcast" and len(names) > 1:
        messages = since(run, finding.causes[0]["start"])
        rows = {name: [*cells[:SENDERS_PLACE], senders_of(name, messages)] for name, cells in rows.items()}
        columns = [*columns[:SENDERS_PLACE], "messages since then from"]
    return {**table("The values in the last read of each node", columns, rows), "note": note_of(run, op)}


def senders_of(name: str, messages: list[dict]) -> str:
    """Returns a text such as "n1, n4 (3 lost)"."""
    own = [message for message in messages if message["dest"] == name]
    senders = sorted({message["src"] for message in own if message["arrived"] is not None})
    lost = len([message for message in own if message["lost"]])
    listed = f"{len(senders)} nodes" if len(senders) > 4 else ", ".join(senders) or "nobody"
    return f"{listed} ({lost} lost)" if lost else listed


log = OperationLog(FORMS, judge)


def reads(run: Run) -> Any:
    """Draws the last values, and which nodes have returned them."""
    return picture_of(run, log, draw_reads, must_respond=True)


def reads_or_traffic(run: Run) -> Any:
    """Draws the traffic of a large cluster, whose budget counts, unless a read is late or wrong."""

    def draw(run: Run, op: dict) -> dict:
        return draw_reads(run, op) if op["finding"] or len(run.nodes) <= ROWS_MAX else traffic.chart(run)

    return picture_of(run, log, draw, must_respond=True)
