"""The picture of the project mapreduce: each node's calls of the runner, and the way of each key into the result."""
import json
from typing import Any

from lib.drawing import Run
from lib.operation_log import Field, OperationLog, is_ok
from lib.project_pictures import ROWS_MAX, inner_messages, malformed_response, short, table
from lib.run_queries import counted, has_crashed_since, of_type, response_to, running_and_crashed

CELL_MAX = 16
COLORS = {"map": "blue", "reduce": "green"}
# Only the job that has a budget for its shuffle has values of this length.
LARGE_CHARACTERS = 200
FORMS = {"run": [Field("result", "{key: reduced value}", lambda value, _: isinstance(value, dict))]}

log = OperationLog(FORMS, lambda run, op: None)
# The picture of each finished job's result, by the number of its request. It is None if nothing is wrong.
results: dict[int, dict | None] = {}


def input_of(call: dict) -> str:
    return str(call["body"].get("split" if call["body"]["type"] == "map" else "key"))


def runner_calls(run: Run) -> list[dict]:
    return [call for call in of_type(run, "map", "reduce") if call["dest"] == "runner"]


def in_any_order(values: list) -> list[str]:
    return sorted([json.dumps(value) for value in values])


def values_text(values: list) -> str:
    return short(values, CELL_MAX) if len(json.dumps(values)) <= CELL_MAX else counted(len(values), "value")


def key_row(mapped: list | None, reduces: list[dict], result: dict, key: str) -> list[dict]:
    """Draws a key's values after map, its calls of reduce and its result. Only the first wrong one is marked."""
    right = [call for call in reduces if in_any_order(call["body"]["values"]) == in_any_order(mapped or [])]
    used = [call for call in reduces if key in result and response_to(call)["value"] == result[key]]
    call = (used or right or reduces or [None])[-1]
    cells = [{"label": "nothing" if mapped is None else values_text(mapped)}, {"label": "no call"}, {"label": "–"}]
    if call:
        cells[1] = {"label": f"{call['src']}: {values_text(call['body']['values'])}"}
        cells[2] = {"label": short(response_to(call)["value"], CELL_MAX)}
    cells.append({"label": short(result[key], CELL_MAX) if key in result else "missing"})
    if mapped is not None and not any([call is other for other in right]):
        cells[1]["tone"] = "bad"
    elif mapped is None or not used:
        cells[3]["tone"] = "bad"
    return cells


def wrong_result(run: Run, op: dict) -> dict | None:
    """Draws the keys of a finished job, if a split is left out or a key's way into the result is broken."""
    job = op["request"]["job"]
    calls = [call for call in runner_calls(run) if call["body"].get("job") == job and call["reply"]]
    outputs = {input_of(call): response_to(call)["pairs"] for call in calls if "pairs" in response_to(call)}
    mapped: dict[str, list] = {}
    for key, value in [pair for pairs in outputs.values() for pair in pairs]:
        mapped.setdefault(key, []).append(value)
    reduces: dict[str, list] = {}
    for call in [call for call in calls if "value" in response_to(call)]:
        reduces.setdefault(input_of(call), []).append(call)
    result = op["response"]["result"]
    rows = {key: key_row(mapped.get(key), reduces.get(key, []), result, key) for key in {**mapped, **result}}
    wrong = [key for key, cells in rows.items() if any(["tone" in cell for cell in cells])]
    skipped = [split for split in op["request"]["splits"] if split not in outputs]
    if not wrong and not skipped:
        return None
    shown = wrong[:ROWS_MAX - 1] + [key for key in rows if key not in wrong]
    columns = ["map returned", "reduce got", "it returned", "result"]
    picture = table(f"The keys of the job {job}", columns, {key: rows[key] for key in shown[:ROWS_MAX]})
    note = f"No map call has finished for {short(skipped, 60)}." if skipped else f"{len(wrong)} of {len(rows)} keys are wrong."
    return {**picture, "note": {"label": note, "tone": "bad"}}


def refused_call(call: dict) -> dict:
    rows = {name: [short(value, 44)] for name, value in call["body"].items() if name != "msg_id"}
    note = {"label": f"The runner has refused it: {response_to(call).get('text')}", "tone": "bad"}
    return {**table(f"A call of {call['src']} to the runner", ["sent"], rows), "note": note}


def call_bars(run: Run, calls: list[dict]) -> dict:
    """Draws the calls of each node. The runner works on one at a time, so a bar begins when the one before it ends."""
    rows: dict[str, list] = {name: [] for name in running_and_crashed(run)}
    seen = set()
    for call in calls:
        bars = rows[call["src"]]
        if call["reply"] or not has_crashed_since(run, call["src"], call["sent"]):
            work = (call["body"]["type"], str(call["body"].get("job")), input_of(call))
            start = max(call["sent"], bars[-1]["to"]) if bars else call["sent"]
            end = call["reply"]["sent"] if call["reply"] else run.now
            tone = "marked" if work in seen else None if call["reply"] else "dashed"
            bars += [{"label": "", "from": start, "to": end, "color": COLORS[work[0]], "tone": tone}] if start < end else []
            seen.add(work)
    maps = len([call for call in calls if call["body"]["type"] == "map"])
    note = f"The nodes have sent {maps} map calls (blue) and {len(calls) - maps} reduce calls (green)."
    repeats = f" {len(calls) - len(seen)} of them repeat a call, or were lost." if len(seen) < len(calls) else ""
    picture = {"kind": "intervals", "title": "The calls of the runner on each node", "rows": rows, "changes": False}
    span = [log.started[0]["start"], max(run.now, log.started[0]["start"] + 1)]
    return {**picture, "notes": {name: "down" for name in run.crashed}, "span": span, "note": note + repeats}


class Shuffle:
    """Adds up the bodies of the messages between nodes, by their receiver."""

    def __init__(self) -> None:
        self.seen = 0
        self.sizes: dict[str, int] = {}

    def chart(self, run: Run) -> dict:
        for message in inner_messages(run, run.messages[self.seen:]):
            if "runner" not in (message["src"], message["dest"]) and message["src"] != message["dest"]:
                self.sizes[message["dest"]] = self.sizes.get(message["dest"], 0) + len(json.dumps(message["body"]))
        self.seen = len(run.messages)
        bars = {name: self.sizes.get(name, 0) for name in running_and_crashed(run)}
        return {"kind": "chart", "title": "Bytes that other nodes have sent to each node", "bars": bars, "unit": "bytes"}


shuffle = Shuffle()


def jobs(run: Run) -> Any:
    """Draws the work of each node, or the keys of a job whose result is wrong."""
    log.update(run)
    calls = runner_calls(run)
    for call in calls:
        if response_to(call).get("type") == "error":
            return refused_call(call)
    for op in reversed(log.ended):
        if op["is_malformed"]:
            return malformed_response(log, op)
        if is_ok(op) and op["number"] not in results:
            results[op["number"]] = wrong_result(run, op)
        if results.get(op["number"]):
            return results[op["number"]]
    if not log.started:
        return "No job has begun yet."
    pairs = response_to(calls[0]).get("pairs", []) if calls else []
    is_large = bool(pairs) and len(str(pairs[0][1])) == LARGE_CHARACTERS
    is_late = any([op["response"] is None for op in log.ended])
    return shuffle.chart(run) if is_large and not is_late else call_bars(run, calls)
