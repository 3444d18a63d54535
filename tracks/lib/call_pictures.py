# Parts of pictures about requests between processes: who called whom, when, and with which result.
import json
from typing import Any

from lib.drawing import Run, message_type, sequence
from lib.run_queries import has_crashed_since


def calls(run: Run, kinds: list[str], recent: int = 150) -> list[dict]:
    """The requests of these types among the recent messages, in the form of `run.operations`.

    Each also has the request's `arrived`, `lost` and `lost_at`, and `response_lost`: when its response was lost, or None.
    """
    found, waiting = [], {}
    for message in run.messages[-recent:]:
        body = message["body"]
        if "in_reply_to" in body:
            call = waiting.get((message["dest"], body["in_reply_to"]))
            if call and message["arrived"] is not None:
                call.update({"response": body, "end": message["arrived"]})
            elif call and message["lost"]:
                call["response_lost"] = message["lost_at"]
        elif body.get("type") in kinds:
            call = {"client": message["src"], "node": message["dest"], "request": body, "response": None}
            call.update({"start": message["sent"], "arrived": message["arrived"], "end": None})
            call.update({"lost": message["lost"], "lost_at": message["lost_at"], "response_lost": None})
            waiting[(message["src"], body.get("msg_id"))] = call
            found.append(call)
    return found


def arrived_calls(run: Run, kinds: list[str], recent: int = 150) -> list[dict]:
    """The `calls` whose requests have arrived, in the order of arrival."""
    return sorted([call for call in calls(run, kinds, recent) if call["arrived"] is not None], key=lambda call: call["arrived"])


def unless_lost(call: dict | None, item: dict) -> dict:
    """The item for one of the `calls`, which is faded and has the note "lost" if its request is lost."""
    return {**item, "note": "lost", "tone": "faded"} if call and call["lost"] else item


def operations(run: Run, kind: str, count: int) -> list[dict]:
    """The last requests of this type from clients."""
    return [op for op in run.operations if op["request"].get("type") == kind][-count:]


def numbered(run: Run, kind: str, count: int) -> list[tuple]:
    """The last requests of this type from clients, each with its number from 1 on."""
    return list(enumerate(operations(run, kind, len(run.operations)), 1))[-count:]


def is_ok(call: dict) -> bool:
    """Whether a response has arrived that isn't an error."""
    return call["response"] is not None and call["response"].get("type") != "error"


def result(call: dict, field: str, default: Any = None) -> Any:
    """A field of the response, if there is one."""
    return (call["response"] or {}).get(field, default)


def full_response(run: Run, op: dict) -> dict | None:
    """The response to an operation, which itself keeps at most the code of an error that leaves the outcome unknown."""
    if op["end"] is not None and not is_ok(op):
        for message in run.messages[-200:]:
            if message["dest"] == op["client"] and message["arrived"] == op["end"] and message["body"].get("type") == "error":
                return message["body"]
    return op["response"]


def response_type(body: dict | None) -> str:
    """The type of a response, with the code if it is an error."""
    return "no response" if body is None else message_type({"body": body})


def end_of(run: Run, call: dict) -> float:
    """When the call ended, or the current time while it runs."""
    return run.now if call["end"] is None else call["end"]


def messages_of(run: Run, op: dict) -> tuple[dict | None, dict | None]:
    """The messages with an operation's request and its first response. Each is None unless it is among the recent ones."""
    number, response = op["request"].get("msg_id"), None
    for message in reversed(run.messages[-400:]):
        if message["sent"] < op["start"]:
            break
        if message["dest"] == op["client"] and message["body"].get("in_reply_to") == number:
            response = message
        elif message["src"] == op["client"] and message["body"].get("msg_id") == number:
            return message, response
    return None, response


def loss(run: Run, op: dict) -> str | None:
    """Why only the client waits for this operation, or None if it has a response or can still get one."""
    if op["response"] is not None:
        return None
    request, response = messages_of(run, op)
    if response:
        return "response lost" if response["lost"] else None
    if request and request["lost"]:
        return "request lost"
    has_crashed = request and has_crashed_since(run, op["node"], request["arrived"])
    return "lost in the crash" if has_crashed else None


def bar(run: Run, call: dict, label: Any, tone: str | None = None) -> dict:
    """An interval from a request to its response, which is dashed while the response is missing, and faded after a loss."""
    # Only `calls` have the field `lost`. An operation lasts as long as its client waits.
    if "lost" not in call and (reason := loss(run, call)):
        return {"label": reason, "from": call["start"], "to": end_of(run, call), "tone": "bad" if tone == "bad" else "faded"}
    if call.get("lost"):
        return {"label": f"{label} (lost)", "from": call["start"], "to": call["lost_at"], "tone": "faded"}
    if call["response"] is None and call.get("response_lost") is not None:
        return {"label": f"{label} (response lost)", "from": call["start"], "to": call["response_lost"], "tone": "faded"}
    if call["response"] is None and has_crashed_since(run, call["node"], call.get("arrived")):
        return {"label": f"{label} (no response)", "from": call["start"], "to": end_of(run, call), "tone": "faded"}
    tone = "dashed" if call["response"] is None and tone != "bad" else tone
    return {"label": label, "from": call["start"], "to": end_of(run, call), "tone": tone}


def request_bar(run: Run, op: dict, label: str, tone: str | None = None) -> dict:
    """A `bar` that gets its label and tone once the client has stopped waiting."""
    return bar(run, op, "waits") if op["end"] is None else {**bar(run, op, label), "label": label, "tone": tone}


def strip(title: str, items: list, count: int = 7) -> dict:
    """A row with the last few items of a history."""
    return {"kind": "cells", "title": f"{title}, from old to new", "rows": {"": items[-count:]}}


def waterfall(title: str, rows: dict, **fields: Any) -> dict:
    """Rows of intervals. Running requests grow at every event, so changes aren't marked."""
    return {"kind": "intervals", "title": title, "rows": rows, "changes": False, **fields}


def arrows(run: Run, title: str, names: list[str], label_of: Any, count: int = 10) -> dict:
    """A timeline of the last messages for which `label_of(body)` has a text. Idle processes in the middle get no row."""
    between = [message for message in run.messages[-6 * count:] if message["src"] in names and message["dest"] in names]
    chosen = [message for message in between if label_of(message["body"])][-count:]
    picture = sequence(run, chosen, lambda message: label_of(message["body"]), title)
    return {**picture, "rows": {name: [] for name in names if name in picture["rows"] or name in (names[0], names[-1])}}


def timeline(run: Run, title: str, messages: list[dict], label: Any, names: list[str]) -> dict:
    """A `sequence` of the messages that have arrived or are lost, whose first rows are `names`."""
    over = [message for message in messages if message["lost"] or message["arrived"] is not None]
    picture = sequence(run, over, label, title)
    return {**picture, "rows": {name: [] for name in names + list(picture["rows"])}, "changes": False}


def state_of(run: Run, name: str) -> dict:
    """The variables of a node, which are empty while it is down."""
    return run.nodes.get(name) or {}


def lines_of(content: bytes) -> list[str]:
    """The lines of a file, including an incomplete last one."""
    return [line for line in content.decode("utf-8", "replace").split("\n") if line]


def from_json(text: str) -> Any:
    """The value of a JSON text, or None if the text is damaged."""
    try:
        return json.loads(text)
    except ValueError:
        return None


def records_of(content: bytes) -> list:
    """The intact records of a file with one JSON value per line."""
    return [record for record in [from_json(line) for line in lines_of(content)] if record is not None]
