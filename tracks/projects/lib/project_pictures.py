"""The parts that the pictures of all projects share: histories, malformed responses, missing ones, and traffic."""
import json
from typing import Any, Callable

from lib.drawing import Run, message_type, sequence
from lib.operation_log import STORM_MESSAGES, STORM_MS, OperationLog, is_ok, kind_of, precedes
from lib.operation_queries import error_code, has_succeeded
from lib.run_queries import counted, has_crashed_since, running_and_crashed, started_at

ROWS_MAX = 5
ARROWS_MAX = 8
TEXT_MAX = 28
CELL_MAX = 30
ENVELOPE = ("type", "msg_id", "in_reply_to")
MEANINGS = {
    0: "timeout", 10: "not supported", 11: "unavailable", 12: "malformed", 13: "crash", 14: "abort",
    20: "no such key", 22: "precondition", 30: "conflict",
}


def short(value: Any, length: int = TEXT_MAX) -> str:
    """Returns a value as JSON. A long one keeps both ends, because a counter can be at either."""
    text = json.dumps(value)
    return text if len(text) <= length else f"{text[:length // 2 - 1]}…{text[-(length // 2):]}"


def at(ms: float) -> str:
    return f"{ms:,.0f} ms"


def brief_failure_of(op: dict) -> str:
    """Returns a text such as "error 11", which fits a cell, for an operation without a usable response."""
    if op["end"] is None:
        return "waits"
    if op["response"] is None:
        return "no response"
    if op["is_malformed"]:
        return "malformed"
    return f"error {error_code(op)}"


def failure_of(op: dict) -> str:
    """Returns the same with the meaning of an error's code, such as "error 11 (unavailable)"."""
    text = brief_failure_of(op)
    has_code = op["end"] is not None and op["response"] is not None and not op["is_malformed"]
    code = error_code(op) if has_code else None
    return f"{text} ({MEANINGS[code]})" if code is not None and code in MEANINGS else text


def picture_of(run: Run, log: OperationLog, draw: Callable[[Run, dict], Any], must_respond: bool = False) -> Any:
    """Draws the data around the log's focus, unless the nodes haven't even given a usable response."""
    log.update(run)
    op = log.focus()
    if log.storm_number is not None:
        return storm(run, log.storm_number)
    if op is None:
        return "No request has ended yet."
    if op["is_malformed"]:
        return malformed_response(log, op)
    if is_unserved(op) and not has_crashed_since(run, op["node"], op["start"]):
        if must_respond or (log.last_fault(run) is None and messages_since(run, op)):
            return unserved_request(run, op)
    return draw(run, op)


def is_unserved(op: dict) -> bool:
    """Returns whether an operation has ended with no response, or with an error that says nothing about the data."""
    return op["response"] is None or (not has_succeeded(op) and error_code(op) in (0, 10, 12, 13))


def malformed_response(log: OperationLog, op: dict) -> dict:
    """Draws each field of a response beside the form that the brief gives."""
    expected = {"type": "error", "code": "a whole number"}
    if has_succeeded(op):
        expected = {"type": f"{kind_of(op)}_ok", **{field.name: field.expected for field in log.forms[kind_of(op)]}}
    response = op["response"]
    wrong = log.wrong_fields(op)
    rows = {}
    for name in list(expected) + [name for name in response if name not in expected and name not in ENVELOPE]:
        found = short(response[name], CELL_MAX) if name in response else "missing"
        rows[name] = [{"label": found, "tone": "bad" if name in wrong else None}, expected.get(name)]
    title = f"The response of {op['node']} to {op['client']}'s {kind_of(op)}"
    request = described(op["request"], 160)
    notes = [f"The request was {request}."] if request != kind_of(op) else []
    cut_off = [name for name in wrong if len(json.dumps(response.get(name))) > CELL_MAX]
    note = " ".join(notes + [f"The response has {short(response[name], 90)}." for name in cut_off[:1]])
    return {**table(title, ["sent", "expected"], rows), "note": note}


def described(body: dict, length: int = TEXT_MAX) -> str:
    """Returns the type of a message with its fields, or only the type if they don't fit."""
    kind = message_type({"body": body})
    fields = ", ".join([f"{name} {short(value, length)}" for name, value in body.items() if name not in ENVELOPE])
    return f"{kind}: {fields}" if fields and len(kind + fields) <= length and body.get("type") != "error" else kind


def arrows_of(run: Run, messages: list[dict], title: str, note: Any) -> dict:
    picture = sequence(run, messages, lambda message: described(message["body"]), title)
    return {**picture, "note": note, "changes": False}


def messages_since(run: Run, op: dict) -> list[dict]:
    """Returns the first messages that a request's node has since exchanged within the cluster, or sent to the client."""
    later = run.messages[op["request_number"] + 1:op["request_number"] + 400]
    inner = [message for message in inner_messages(run, later) if op["node"] in (message["src"], message["dest"])]
    outer = [message for message in later if (message["src"], message["dest"]) == (op["node"], op["client"])]
    return inner[:ARROWS_MAX - 2] + outer[:1]


def unserved_request(run: Run, op: dict) -> dict:
    """Draws a request that its node hasn't served, with the `messages_since`."""
    name = op["node"]
    own = messages_since(run, op)
    shown = run.messages[op["request_number"]:op["request_number"] + 1] + own
    result = f"{op['client']} got {failure_of(op)} after {at(op['end'] - op['start'])}."
    rest = "" if own else f" {name} has sent nothing to {op['client']} or to another node."
    title = f"The messages of {name} since {op['client']}'s {kind_of(op)}"
    return arrows_of(run, shown, title, {"label": result + rest, "tone": "marked"})


def inner_messages(run: Run, messages: list[dict]) -> list[dict]:
    """Returns those of the messages that no client has sent or gets."""
    names = {*run.nodes, *run.services, *run.crashed}
    return [message for message in messages if message["src"] in names and message["dest"] in names]


def message_sample(run: Run, messages: list[dict], note: str) -> dict:
    """Draws the last of these messages that have reached a node or were lost."""
    over = [message for message in inner_messages(run, messages) if message["arrived"] is not None or message["lost"]]
    return arrows_of(run, over[-ARROWS_MAX:], "Messages between the nodes", {"label": note, "tone": "marked"})


def storm(run: Run, number: int) -> dict:
    """Draws the messages between one pair of nodes, shortly before the message with this number."""
    inner = inner_messages(run, run.messages[number - STORM_MESSAGES:number])
    pair = [{message["src"], message["dest"]} for message in inner if message["src"] != message["dest"]][:1]
    own = [message for message in inner if {message["src"], message["dest"]} in pair]
    note = f"The nodes have sent over {STORM_MESSAGES:,} messages within {STORM_MS} ms. These two have exchanged {len(own):,}."
    return message_sample(run, own[:ARROWS_MAX], note)


def since(run: Run, start: float) -> list[dict]:
    """Returns the messages between nodes and services that were sent from this time on."""
    low = 0
    high = len(run.messages)
    while low < high:
        middle = (low + high) // 2
        if run.messages[middle]["sent"] < start:
            low = middle + 1
        else:
            high = middle
    return inner_messages(run, run.messages[low:])


def deliveries(run: Run, name: str, start: float) -> str:
    """Returns a sentence about the messages that other nodes have sent to this one from this time on."""
    sent = [message for message in since(run, start) if message["dest"] == name and message["src"] not in run.services]
    if len(running_and_crashed(run)) < 2:
        return ""
    if not sent:
        return f" No node has sent a message to {name} since."
    lost = len([message for message in sent if message["lost"]])
    return f" Since then, nodes have sent {counted(len(sent), 'message')} to {name} ({lost} lost)."


class Traffic:
    """Counts the messages between nodes and services by their type, with the sizes of their bodies."""

    def __init__(self) -> None:
        self.seen = 0
        self.counts: dict[str, int] = {}
        self.sizes: dict[str, int] = {}

    def chart(self, run: Run, in_bytes: bool = False) -> dict:
        for message in inner_messages(run, run.messages[self.seen:]):
            kind = message_type(message)
            self.counts[kind] = self.counts.get(kind, 0) + 1
            self.sizes[kind] = self.sizes.get(kind, 0) + len(json.dumps(message["body"]))
        self.seen = len(run.messages)
        amounts = self.sizes if in_bytes else self.counts
        bars = {kind: amounts[kind] for kind in sorted(amounts, key=lambda kind: -amounts[kind])[:ROWS_MAX]}
        count = sum(self.counts.values())
        note = f"The nodes have sent {count:,} messages for {len(run.operations):,} requests of clients."
        unit = "bytes" if in_bytes else "messages"
        title = "Messages sent within the cluster, by type"
        return {"kind": "chart", "title": title, "bars": bars, "unit": unit, "note": note, "changes": False}


def table(title: str, columns: list, rows: dict) -> dict:
    return {"kind": "table", "title": title, "columns": columns, "rows": rows, "changes": False}


def is_wrong(op: dict) -> bool:
    return op["finding"] is not None and op["finding"].tone == "bad"


def note_of(run: Run, op: dict, otherwise: str | None = None) -> Any:
    """Returns the note for an operation's finding, with a restart of its node that came between it and its causes."""
    finding = op["finding"]
    if finding is None:
        return otherwise
    start = started_at(run, op["node"])
    is_between = any([cause["start"] < start <= op["start"] + 1 for cause in finding.causes])
    restart = f" {op['node']} restarted at {at(start)}." if is_between else ""
    return {"label": finding.text + restart, "tone": finding.tone}


def around(op: dict, related: list[dict], count: int = ROWS_MAX) -> list[dict]:
    """Returns an operation, the causes of its finding, and the related operations that began last before its end."""
    causes = op["finding"].causes if op["finding"] else []
    chosen = {other["number"]: other for other in [op, *causes][:count]}
    for other in reversed(related):
        if len(chosen) == count:
            break
        if not precedes(op, other):
            chosen[other["number"]] = other
    return [chosen[number] for number in sorted(chosen)]


def row_name(op: dict) -> str:
    return f"#{op['number']} to {op['node']}"


def start_notes(ops: list[dict]) -> dict[str, str]:
    """Returns the start of each operation, which stands below the name of its row."""
    return {row_name(op): at(op["start"]) for op in ops}


def history(run: Run, title: str, op: dict, related: list[dict], texts: Callable[[dict], list[str]]) -> dict:
    """Draws the operations `around` one. `texts` returns the words for a request, and for its response if it `is_ok`."""
    finding = op["finding"]
    causes = [cause["number"] for cause in finding.causes] if finding else []
    rows = {}
    shown = around(op, related)
    for other in shown:
        request, response = texts(other)
        tone = None if is_ok(other) else "dashed" if other["end"] is None else "faded"
        if other is op and finding:
            tone = finding.tone
        rows[row_name(other)] = [
            {"label": request, "tone": "solid" if other["number"] in causes else None},
            {"label": response if is_ok(other) else brief_failure_of(other), "tone": tone},
        ]
    picture = table(title, ["request", "response"], rows)
    return {**picture, "notes": start_notes(shown), "note": note_of(run, op, waiting_note(run, op))}


def waiting_note(run: Run, op: dict) -> str | None:
    """Says where the messages of a node went while it failed to serve a request."""
    if not is_unserved(op) and error_code(op) != 11:
        return None
    sent = [message for message in since(run, op["start"] - 200) if message["src"] == op["node"]]
    lost = [message for message in sent if message["lost"] or message["dest"] in run.crashed]
    if not lost:
        return None
    dest = lost[-1]["dest"]
    why = f"but {dest} is down" if dest in run.crashed else "but that message was lost"
    return f"{op['node']} sent {message_type(lost[-1])} to {dest} at {at(lost[-1]['sent'])}, {why}."
