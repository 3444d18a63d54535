"""The pictures of both projects on transactions: the steps of the transactions that share keys, in columns by key.

A value has the colour of the transaction that wrote it, so a read shows whose writes it has seen.
"""
from typing import Any

from lib.drawing import Run
from lib.operation_log import Field, Finding, OperationLog, is_ok, is_whole, may_take_effect, precedes
from lib.project_pictures import (
    around, at, brief_failure_of, deliveries, note_of, picture_of, row_name, start_notes, table, waiting_note,
)
from lib.transaction_passes import final_read, interrupted, interrupted_appends

KEYS_MAX = 3
STEPS_MAX = 3
NUMBERS_MAX = 3
# A committed append must be visible after this time, and a write must have reached all nodes after that.
VISIBLE_MS = 200
REPLICATION_MS = 5000
COLORS = ["blue", "green", "purple", "teal", "pink"]


class TxnIndex:
    """The transactions that use each key, and the one that has written each value."""

    def __init__(self) -> None:
        self.seen = 0
        self.users: dict[int, list[dict]] = {}
        self.writers: dict[tuple, dict] = {}

    def update(self, log: OperationLog) -> None:
        for op in log.started[self.seen:]:
            op["writes"] = {}
            for kind, key, value in op["request"]["txn"]:
                if kind != "r":
                    self.writers[key, value] = op
                    op["writes"].setdefault(key, []).append(value)
            for key in keys_of(op):
                self.users.setdefault(key, []).append(op)
        self.seen = len(log.started)

    def earlier_writers(self, op: dict, key: int) -> list[dict]:
        return [other for other in self.users[key] if key in other["writes"] and is_ok(other) and precedes(other, op)]


index = TxnIndex()


def keys_of(op: dict) -> list[int]:
    return list({step[1]: None for step in op["request"]["txn"]})


def steps_field(fits_read: Any) -> Field:
    def fits_step(step: list, result: Any) -> bool:
        if not isinstance(result, list) or len(result) != 3 or result[:2] != step[:2]:
            return False
        return result[2] == step[2] or (step[0] == "r" and fits_read(result[2]))

    def fits(results: Any, request: dict) -> bool:
        is_whole_list = isinstance(results, list) and len(results) == len(request["txn"])
        return is_whole_list and all([fits_step(step, result) for step, result in zip(request["txn"], results)])

    return Field("txn", "all steps, with reads filled in", fits)


def outside_reads(op: dict) -> dict[int, Any]:
    """Returns what a committed transaction has read from each key before it wrote that key."""
    first_steps: dict[int, list] = {}
    for step in op["response"]["txn"]:
        first_steps.setdefault(step[1], step)
    return {key: value for kind, key, value in first_steps.values() if kind == "r"}


def judge_registers(run: Run, op: dict) -> Finding | None:
    index.update(register_log)
    if not is_ok(op):
        return None
    own: dict[int, int] = {}
    for count, (kind, key, value) in enumerate(op["response"]["txn"], 1):
        if kind == "w":
            own[key] = value
        elif key in own and value != own[key]:
            op["steps_shown"] = count
            return Finding(f"#{op['number']} has written {own[key]} to key {key}, and then misses it.", [], subject=[key])
    reads = outside_reads(op)
    findings = [judge_read(run, op, key, value) for key, value in reads.items()]
    return next((finding for finding in findings if finding), None) or find_mixture(op, reads) or find_rift(op, reads)


def judge_read(run: Run, op: dict, key: int, value: int | None) -> Finding | None:
    writer = index.writers.get((key, value))
    if value is not None and (writer is None or writer is op):
        return Finding(f"No other transaction has written {value} to key {key}.", [], subject=[key])
    earlier = index.earlier_writers(op, key)
    is_alone = all([other["client"] == op["client"] for other in index.users[key]])
    if is_alone and earlier and len(run.nodes) == 1 and value != earlier[-1]["writes"][key][-1]:
        return Finding(f"The last write to key {key} was {earlier[-1]['writes'][key][-1]}.", earlier[-1:], subject=[key])
    if writer and value != writer["writes"][key][-1]:
        # The first two stages allow such a read.
        return Finding(f"#{writer['number']} has overwritten {value} within its own steps.", [writer], False, [key])
    if value is None and earlier and earlier[0]["end"] + REPLICATION_MS <= op["start"] + 1:
        text = f"{op['node']} lacks key {key}, written at {at(earlier[0]['end'])}."
        text += deliveries(run, op["node"], earlier[0]["start"])
        return Finding(text, earlier[:1], register_log.last_fault(run) is None, [key])
    return None


def find_mixture(op: dict, reads: dict[int, Any]) -> Finding | None:
    """Finds a read of only a part of a transaction's writes. Whether a stage allows that depends on its level."""
    for key, value in reads.items():
        writer = index.writers.get((key, value))
        if writer is None:
            continue
        for other_key in [other_key for other_key in writer["writes"] if other_key in reads]:
            other = index.writers.get((other_key, reads[other_key]))
            if other is None or (other is not writer and (key in other["writes"] or precedes(other, writer))):
                source = f"from #{other['number']}" if other else "empty"
                text = f"{op['node']} has key {key} from #{writer['number']}, but key {other_key} {source}."
                return Finding(text, [writer, other] if other else [writer], False, [key, other_key])
    return None


def find_rift(op: dict, reads: dict[int, Any]) -> Finding | None:
    """Finds a key that has been at rest for a while, but has another value on another node, or an overwritten one."""
    for key, value in reads.items():
        writers = [other for other in index.users[key] if key in other["writes"]]
        if not writers or writers[-1]["start"] + REPLICATION_MS > op["start"]:
            continue
        writer = index.writers.get((key, value))
        for other in index.users[key][-3:]:
            theirs = outside_reads(other).get(key, value) if is_ok(other) and other["start"] >= op["start"] else value
            if theirs != value:
                causes = [found for found in [other, writer, index.writers.get((key, theirs))] if found]
                return Finding(f"{other['node']} and {op['node']} disagree about key {key}.", causes, False, [key])
    return None


def judge_lists(run: Run, op: dict) -> Finding | None:
    index.update(list_log)
    if not is_ok(op):
        return None
    own: dict[int, list] = {}
    lists: dict[int, list] = {}
    for count, (kind, key, value) in enumerate(op["response"]["txn"], 1):
        if kind == "append":
            own.setdefault(key, []).append(value)
            continue
        lists[key] = value or []
        if [number for number in lists[key] if number in op["writes"].get(key, [])] != own.get(key, []):
            op["steps_shown"] = count
            text = f"At this read of key {key}, #{op['number']} has itself appended {own.get(key, 'nothing')}."
            return Finding(text, [], subject=[key])
    findings = [judge_list(op, key, lists) for key in lists]
    return next((finding for finding in findings if finding), None) or find_write_skew(op, lists)


def judge_list(op: dict, key: int, lists: dict[int, list]) -> Finding | None:
    numbers = lists[key]
    for number in numbers:
        writer = index.writers.get((key, number))
        if writer is None or not may_take_effect(writer):
            text = f"Key {key} has {number}, which no committed transaction has appended."
            return Finding(text, [writer] if writer else [], subject=[key])
        if numbers.count(number) > 1:
            return Finding(f"Key {key} has {number} more than once.", [writer], subject=[key])
        for other_key, others in writer["writes"].items() if writer is not op else []:
            if other_key in lists and others[0] not in lists[other_key]:
                text = f"The append of #{writer['number']} to key {key} is there, but not that to key {other_key}."
                return Finding(text, [writer], subject=[other_key, key])
    for writer in index.earlier_writers(op, key):
        if writer["writes"][key][-1] not in numbers:
            text = f"Key {key} lacks {writer['writes'][key][-1]}, which #{writer['number']} has committed."
            return Finding(text, [writer], writer["end"] + VISIBLE_MS <= op["start"], [key])
    return None


def find_write_skew(op: dict, lists: dict[int, list]) -> Finding | None:
    for key, numbers in lists.items():
        for other in index.users[key][-5:]:
            if other is op or not is_ok(other) or key not in other["writes"] or other["writes"][key][0] in numbers:
                continue
            for own_key, theirs in outside_reads(other).items():
                if own_key in op["writes"] and op["writes"][own_key][0] not in (theirs or []):
                    text = f"#{other['number']} and #{op['number']} have both committed, and each misses the other's append."
                    return Finding(text, [other], False, [key, own_key])
    return None


def step_text(step: list, has_result: bool) -> str:
    kind, _, value = step
    if kind != "r":
        return f"{'write' if kind == 'w' else 'append'} {value}"
    if not has_result:
        return "read"
    if not isinstance(value, list):
        return f"read {'null' if value is None else value}"
    shown = [str(number) for number in value[-NUMBERS_MAX:]]
    return f"read [{'…' if len(value) > NUMBERS_MAX else ''}{', '.join(shown)}]"


def key_cell(op: dict, key: int, colors: dict[int, str], count: int) -> dict | None:
    """Draws the last `count` steps of a transaction on a key, or those up to a read that misses its own writes."""
    all_steps = op["response" if is_ok(op) else "request"]["txn"]
    steps = [step for step in all_steps[:op.get("steps_shown", len(all_steps))] if step[1] == key]
    if not steps:
        return None
    value = steps[-1][2][-1] if isinstance(steps[-1][2], list) and steps[-1][2] else steps[-1][2]
    writer = op if key in op["writes"] else index.writers.get((key, value)) if is_whole(value) else None
    text = ("…, " if len(steps) > count else "") + ", ".join([step_text(step, is_ok(op)) for step in steps[-count:]])
    tone = None if is_ok(op) else "dashed" if may_take_effect(op) else "faded"
    return {"label": text, "color": colors.get(writer["number"]) if writer else None, "tone": tone}


def draw(run: Run, op: dict) -> dict:
    finding = op["finding"]
    keys = finding.subject if finding else keys_of(op)[:KEYS_MAX]
    related = {other["number"]: other for key in keys for other in index.users[key][-20:]}
    # Writers come last, so that they stay in the picture when a client repeats a read.
    ranked = sorted(related.values(), key=lambda other: (any([key in other["writes"] for key in keys]), other["number"]))
    shown = around(op, ranked)
    colors = {other["number"]: color for other, color in zip(shown, COLORS)}
    count = STEPS_MAX if len(keys) == 1 else 1
    rows = {row_name(other): [key_cell(other, key, colors, count) for key in sorted(keys)] for other in shown}
    if finding and (cell := rows[row_name(op)][sorted(keys).index(keys[0])]):
        cell["tone"] = finding.tone
    failures = {row_name(other): brief_failure_of(other) for other in shown if not is_ok(other)}
    notes = {**start_notes(shown), **failures}
    picture = table("Transactions and their steps", [f"key {key}" for key in sorted(keys)], rows)
    return {**picture, "notes": notes, "note": note_of(run, op, waiting_note(run, op))}


register_log = OperationLog({"txn": [steps_field(is_whole)]}, judge_registers)
list_log = OperationLog(
    {"txn": [steps_field(lambda value: isinstance(value, list) and all([is_whole(item) for item in value]))]}, judge_lists
)


def writes(run: Run) -> Any:
    """Draws transactions of reads and writes, and marks a read that contradicts the writes."""
    return picture_of(run, register_log, draw, must_respond=True)


def appends(run: Run) -> Any:
    """Draws transactions of reads and appends, and marks a list that contradicts the appends."""
    return picture_of(run, list_log, draw)


def interrupted_or_appends(run: Run) -> Any:
    """Draws the same, but what became of the interrupted transactions once a read has found nothing wrong."""

    def choose(run: Run, op: dict) -> dict:
        is_audit = is_ok(op) and not op["finding"] and final_read(run) and interrupted(run)
        return interrupted_appends(run) if is_audit else draw(run, op)

    return picture_of(run, list_log, choose)
