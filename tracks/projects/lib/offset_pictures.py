"""The pictures of the project kafka-log: one key's messages by offset, as sends and polls have reported them."""
import json
from typing import Any

from lib.drawing import Run
from lib.kafka_log_passes import confirmed_and_polled
from lib.operation_log import Field, Finding, OperationLog, is_ok, is_whole, kind_of, may_take_effect, precedes
from lib.project_pictures import Traffic, at, failure_of, history, note_of, picture_of, short, waiting_note

OFFSETS_MAX = 4
POLL_LAG_MS = 1000
# Only the scenarios that count messages send more requests than this, and only those that count bytes longer messages.
BUSY_REQUESTS = 100
LARGE_CHARACTERS = 1000


def is_offset(value: Any) -> bool:
    return is_whole(value) and value >= 0


def are_pairs(pairs: Any) -> bool:
    return isinstance(pairs, list) and all([isinstance(pair, list) and len(pair) == 2 and is_offset(pair[0]) for pair in pairs])


def dict_field(name: str, expected: str, fits_item: Any) -> Field:
    return Field(name, expected, lambda value, _: isinstance(value, dict) and all([fits_item(item) for item in value.values()]))


FORMS = {
    "send": [Field("offset", "a whole number from 0 on", lambda value, _: is_offset(value))],
    "poll": [dict_field("msgs", "{key: [[offset, msg], …]}", are_pairs)],
    "commit_offsets": [],
    "list_committed_offsets": [dict_field("offsets", "{key: offset}", is_offset)],
}


class KeyLog:
    """The first operation that has reported each offset of a key, and the first offset of each message."""

    def __init__(self) -> None:
        self.reports: dict[int, tuple[Any, dict]] = {}
        self.offsets: dict[str, int] = {}
        self.sends: list[dict] = []
        self.polls: dict[str, dict] = {}

    def report(self, op: dict, key: str, offset: int, message: Any) -> Finding | None:
        known, first = self.reports.setdefault(offset, (message, op))
        if known != message:
            sends = [send for send in self.sends if send is not op and send["request"]["msg"] == message]
            text = f"Offset {offset} holds both {label(known)} and {label(message)}."
            return Finding(text, [first, *sends[:1]], subject=(key, offset))
        other = self.offsets.setdefault(json.dumps(message), offset) if first is op else offset
        if other != offset:
            text = f"The message {label(message)} is at offset {other} and at offset {offset}."
            return Finding(text, [self.reports[other][1]], subject=(key, offset))
        return None


key_logs: dict[str, KeyLog] = {}
traffic = Traffic()


def label(message: Any) -> str:
    return short(message, 10)


def log_of(key: str) -> KeyLog:
    if key not in key_logs:
        key_logs[key] = KeyLog()
    return key_logs[key]


def judge(run: Run, op: dict) -> Finding | None:
    if not is_ok(op) or kind_of(op) == "commit_offsets":
        return None
    if kind_of(op) == "send":
        return judge_send(op)
    if kind_of(op) == "poll":
        findings = [judge_poll(run, op, key) for key in op["request"]["offsets"]]
    else:
        findings = [judge_list(op, key) for key in op["request"]["keys"]]
    found = sorted([finding for finding in findings if finding], key=lambda finding: finding.tone != "bad")
    return found[0] if found else None


def judge_send(op: dict) -> Finding | None:
    key = op["request"]["key"]
    offset = op["response"]["offset"]
    known = log_of(key)
    earlier = [send for send in known.sends[-20:] if send["client"] == op["client"] and precedes(send, op)]
    known.sends.append(op)
    finding = known.report(op, key, offset, op["request"]["msg"])
    if not finding and earlier and earlier[-1]["response"]["offset"] > offset:
        text = f"{op['client']} got offset {offset} after offset {earlier[-1]['response']['offset']}."
        return Finding(text, earlier[-1:], subject=(key, offset))
    return finding


def judge_poll(run: Run, op: dict, key: str) -> Finding | None:
    known = log_of(key)
    pairs = op["response"]["msgs"].get(key, [])
    offsets = [offset for offset, _ in pairs]
    first = op["request"]["offsets"][key]
    if pairs:
        known.polls[op["node"]] = op
    for finding in [known.report(op, key, offset, message) for offset, message in pairs]:
        if finding:
            return finding
    if offsets != sorted(set(offsets)) or (offsets and offsets[0] < first):
        return Finding(f"A poll from offset {first} has returned the offsets {short(offsets)}.", [], subject=(key, offsets[0]))
    for offset in sorted([offset for offset in known.reports if offset >= first and offset not in offsets]):
        source = known.reports[offset][1]
        if offsets and offset < offsets[-1]:
            return Finding(f"A poll from offset {first} has skipped offset {offset}.", [source], subject=(key, offset))
        if not offsets and source["end"] + POLL_LAG_MS <= op["start"]:
            text = f"A poll from offset {first} is empty, but {source['node']} had offset {offset} at {at(source['end'])}."
            return Finding(text, [source], log.last_fault(run) is None, (key, offset))
    return None


def commits_of(key: str) -> list[dict]:
    return [op for op in log.started if kind_of(op) == "commit_offsets" and key in op["request"]["offsets"]]


def judge_list(op: dict, key: str) -> Finding | None:
    """A broker may keep either of two commits, so a listed offset is wrong only if it is below every recent one."""
    commits = [other for other in commits_of(key) if may_take_effect(other) and not precedes(op, other)]
    listed = op["response"]["offsets"].get(key)
    if listed is not None and listed not in [other["request"]["offsets"][key] for other in commits]:
        return Finding(f"No client has committed offset {listed} of {key}.", commits[-1:], False, (key, None))
    confirmed = [other for other in commits if is_ok(other) and precedes(other, op)]
    if not confirmed:
        return None
    last = confirmed[-1]
    recent = [other["request"]["offsets"][key] for other in commits if not is_ok(other) or not precedes(other, last)]
    if listed is not None and listed >= min(recent):
        return None
    text = f"{last['node']} had confirmed the commit of offset {last['request']['offsets'][key]} before this list."
    return Finding(text, [last], subject=(key, None))


def draw_commits(run: Run, op: dict, key: str) -> dict:
    def texts(other: dict) -> list[str]:
        if kind_of(other) == "commit_offsets":
            return [f"commit offset {other['request']['offsets'][key]}", "ok"]
        listed = other["response"]["offsets"] if is_ok(other) else {}
        return ["list offsets", f"offset {listed[key]}" if key in listed else f"no {key}"]

    lists = [other for other in log.started if key in other["request"].get("keys", [])]
    related = sorted(commits_of(key) + lists, key=lambda other: other["number"])
    return history(run, f"The committed offset of the key {key}", op, related, texts)


def rows_of(op: dict, key: str) -> dict[str, dict[int, dict]]:
    """Returns the cells by offset: a row for the sends of each broker, and one for its last poll."""
    known = log_of(key)
    finding = op["finding"]
    suspects = [op, *finding.causes]
    rows: dict[str, dict[int, dict]] = {}
    sends = known.sends[-20:]
    for send in sends + [other for other in suspects if kind_of(other) == "send"]:
        offset = send["response"]["offset"]
        cell = {"label": label(send["request"]["msg"]), "note": at(send["end"]), "number": send["number"]}
        name = f"sends to {send['node']}"
        is_taken = rows.get(name, {}).get(offset, cell)["number"] != send["number"]
        rows.setdefault(f"more {name}" if is_taken else name, {})[offset] = {**cell, "tone": tone_of(send, op, offset)}
    polls = {**known.polls, **{other["node"]: other for other in reversed(suspects) if kind_of(other) == "poll"}}
    for name, poll in polls.items():
        cells = {}
        for offset, message in poll["response"]["msgs"].get(key, []):
            cells[offset] = {"label": label(message), "tone": tone_of(poll, op, offset)}
        if poll is op:
            cells.setdefault(finding.subject[1], {"label": "missing", "tone": finding.tone})
        rows[f"poll of {name} from {poll['request']['offsets'][key]}"] = cells
    return rows


def tone_of(reporter: dict, op: dict, offset: int) -> str | None:
    finding = op["finding"]
    if reporter is op and offset == finding.subject[1]:
        return finding.tone
    is_cause = any([reporter is cause for cause in finding.causes])
    return "solid" if is_cause and (kind_of(reporter) == "send" or offset == finding.subject[1]) else None


def draw_offsets(run: Run, op: dict, key: str) -> dict:
    rows = rows_of(op, key)
    offsets = sorted({offset for cells in rows.values() for offset in cells})
    toned = {offset for cells in rows.values() for offset, cell in cells.items() if cell["tone"]}
    centre = op["finding"].subject[1]
    shown = sorted(sorted(offsets, key=lambda offset: (offset not in toned, abs(offset - centre)))[:OFFSETS_MAX])
    visible = {name: [cells.get(offset) for offset in shown] for name, cells in rows.items()}
    return {
        "kind": "cells", "title": f"The messages of the key {key}", "heads": [f"offset {offset}" for offset in shown],
        "rows": {name: cells for name, cells in visible.items() if any(cells)},
        "note": note_of(run, op), "changes": False,
    }


def draw(run: Run, op: dict) -> Any:
    if op["finding"]:
        key, offset = op["finding"].subject
        return draw_commits(run, op, key) if offset is None else draw_offsets(run, op, key)
    picture = {**confirmed_and_polled(run), "changes": False}
    if is_ok(op):
        return picture
    outcome = f"{op['client']}'s {kind_of(op)} on {op['node']} got {failure_of(op)}."
    return {**picture, "note": f"{outcome} {waiting_note(run, op) or ''}".strip()}


log = OperationLog(FORMS, judge)


def offsets(run: Run) -> Any:
    """Draws the offsets of one key, and marks a message that is lost, doubled or in another's place."""
    return picture_of(run, log, draw)


def offsets_or_traffic(run: Run) -> Any:
    """Draws the traffic in the scenarios that have a budget for it, unless a response is wrong or missing."""

    def choose(run: Run, op: dict) -> Any:
        is_large = any([len(str(other["request"].get("msg"))) > LARGE_CHARACTERS for other in log.started[:5]])
        is_measured = log.last_fault(run) is None and (is_large or len(log.started) > BUSY_REQUESTS)
        return traffic.chart(run, is_large) if is_measured and is_ok(op) and not op["finding"] else draw(run, op)

    return picture_of(run, log, choose)
