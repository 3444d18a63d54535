"""The picture of the project dynamo-store: the puts and gets of one key, with the values that each put had seen."""
from typing import Any

from lib.drawing import Run
from lib.operation_log import Field, Finding, OperationLog, is_ok, kind_of, list_field, precedes
from lib.project_pictures import Traffic, history, picture_of
from lib.run_queries import running_and_crashed

VALUES_MAX = 4
NODES = 5
# The scenarios that measure the disks put values of this length, and those that measure repairs put values of that.
DISK_CHARACTERS = 2000
REPAIR_CHARACTERS = 200
FORMS = {
    "put": [],
    "get": [
        list_field("values", "a list of texts", lambda value: isinstance(value, str)),
        Field("context", "any value", lambda value, _: True),
    ],
}

traffic = Traffic()


def name_of(value: str) -> str:
    """Returns a value without its padding."""
    return value.split(" ")[0][:10]


def listed(values: list[str]) -> str:
    more = [f"{len(values) - VALUES_MAX} more"] if len(values) > VALUES_MAX else []
    return "[" + ", ".join([name_of(value) for value in values[:VALUES_MAX]] + more) + "]"


def same_key(op: dict) -> list[dict]:
    return [other for other in log.started if other["request"]["key"] == op["request"]["key"]]


def possible_sources(put: dict, related: list[dict]) -> list[list[str]]:
    """Returns the values of each get that can have given a put its context. A wrong program may repeat a context."""
    if "sources" not in put:
        context = put["request"]["context"]
        gets = [op for op in related if kind_of(op) == "get" and precedes(op, put) and is_ok(op)]
        found = [op["response"]["values"] for op in gets if op["response"]["context"] == context]
        put["sources"] = found + [[]] if context is None or not found else found
    return put["sources"]


def judge(run: Run, op: dict) -> Finding | None:
    if kind_of(op) != "get" or not is_ok(op):
        return None
    related = same_key(op)
    puts = {other["request"]["value"]: other for other in related if kind_of(other) == "put" and not precedes(op, other)}
    values = op["response"]["values"]
    for value in values:
        if value not in puts:
            return Finding(f"No client has put {name_of(value)} to this key.", [])
        if values.count(value) > 1:
            return Finding(f"The get lists {name_of(value)} more than once.", [puts[value]])
    # From stage 4 on, a get may be out of date after a fault or a join.
    is_sure = log.last_fault(run) is None and len(run.nodes) <= NODES
    sources = {value: possible_sources(put, related) for value, put in puts.items()}
    maybe_seen = {value for lists in sources.values() for seen in lists for value in seen}
    for value, put in reversed([(value, put) for value, put in puts.items() if is_ok(put) and precedes(put, op)]):
        if value not in values and value not in maybe_seen:
            return Finding(f"{name_of(value)} is missing, although no put had seen it.", [put], is_sure)
        for old in [old for old in values if all([old in seen for seen in sources[value]])]:
            text = f"{name_of(old)} is still there, although the put of {name_of(value)} had seen it."
            return Finding(text, [put, puts[old]], is_sure)
    return find_vanished(op, puts, sources)


def find_vanished(get: dict, puts: dict[str, dict], sources: dict[str, list]) -> Finding | None:
    """Finds a confirmed value from which no chain of puts leads to a value of this get."""
    explained = set(get["response"]["values"])
    for value in reversed(list(puts)):
        if value in explained:
            explained.update([old for seen in sources[value] for old in seen])
    for value, put in reversed(list(puts.items())):
        if value not in explained and is_ok(put) and precedes(put, get):
            return Finding(f"{name_of(value)} is missing, and so is every value that replaced it.", [put], False)
    return None


def texts(op: dict) -> list[str]:
    if kind_of(op) == "get":
        return ["get", listed(op["response"]["values"]) if is_ok(op) else ""]
    sources = possible_sources(op, same_key(op))
    is_clear = all([sorted(seen) == sorted(sources[0]) for seen in sources])
    seen = f", has seen {listed(sources[0])}" if is_clear else ""
    return [f"put {name_of(op['request']['value'])}{seen}", "ok"]


def disk_chart(run: Run) -> dict:
    sizes = {name: sum([len(content) for content in run.files(name).values()]) for name in running_and_crashed(run)}
    total = sum([len(op["request"]["value"]) for op in log.ended if kind_of(op) == "put" and is_ok(op)])
    note = f"Together, the disks hold {sum(sizes.values()) / max(1, total):.1f} times the size of the values."
    chart = {"kind": "chart", "title": "Bytes on each disk", "bars": sizes, "unit": "bytes", "changes": False}
    return {**chart, "lines": {"all values": total}, "note": note}


def draw(run: Run, op: dict) -> dict:
    size = len(log.started[0]["request"].get("value", "")) if is_ok(op) and not op["finding"] else 0
    if size == DISK_CHARACTERS:
        return disk_chart(run)
    if size == REPAIR_CHARACTERS:
        return traffic.chart(run, in_bytes=True)
    return history(run, f"Requests for the key {op['request']['key']}", op, same_key(op), texts)


log = OperationLog(FORMS, judge)


def siblings(run: Run) -> Any:
    """Draws the last requests for a key, and marks a get that lacks a value or has a replaced one."""
    return picture_of(run, log, draw)
