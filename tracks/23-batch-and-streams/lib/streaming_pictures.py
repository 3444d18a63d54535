"""Pictures of stream jobs: their queues, windows, barriers and transactions."""
import json

from lib.drawing import Run, unless_down
from lib.replica_pictures import run_time
from lib.run_queries import counted, delivered, of_type, started_at, variables

SOURCES = ["s1", "s2", "s3"]
CREDITS = 10
WINDOW_MS = 1000


def since_restart(run: Run, *types: str) -> list[dict]:
    """Returns the messages of these types that n1 has sent or received since its last start."""
    start = run_time(run, "n1", 0) if "n1" in run.nodes else 0
    received = [message for message in delivered(run, *types) if message["dest"] == "n1" and message["arrived"] >= start]
    return received + [message for message in of_type(run, *types) if message["src"] == "n1" and message["sent"] >= start]


def restart_words(run: Run) -> str:
    """Returns the words that limit a statement about n1 to the time since its restart, if it has had one."""
    return " since its restart" if started_at(run, "n1") else ""


@unless_down("n1")
def queues(run: Run) -> dict:
    """Draws the words for which n1 has no ack yet, in one slot per credit."""
    words = {name: [] for name in ["n2", "n3", "n4"]}
    for number, message in enumerate(since_restart(run, "word")):
        words[message["dest"]].append({"id": number, "label": "", "tone": "solid"})
    acks, rows = [message["src"] for message in since_restart(run, "ack")], {}
    for name, sent in words.items():
        waiting = sent[acks.count(name) :]
        rows[name] = waiting[:CREDITS] + [{**item, "tone": "bad"} for item in waiting[CREDITS:]]
    notes = {name: counted(count, "credit") for name, count in variables(run).get("credits", {}).items()}
    title = f"Words that n1 has sent{restart_words(run)} without an ack, one per cell"
    return {"kind": "cells", "title": title, "rows": rows, "notes": notes, "slots": CREDITS}


def window_sums(run: Run, source_times: dict[str, int], source_note: str, watermark: int) -> dict:
    """Draws n1's windows in event time under the times of its sources, where a result before the watermark is wrong."""
    sums = {(key, start): (total, "dashed") for start, keys in variables(run).get("windows", {}).items() for key, total in keys.items()}
    for message in since_restart(run, "result")[-30:]:
        body = message["body"]
        tone = "bad" if body["window"] + WINDOW_MS - 1 > watermark else "faded" if message["lost"] else "solid"
        sums[body["key"], body["window"]] = (f"{body['sum']}, lost" if message["lost"] else body["sum"], tone)
    end = max([3 * WINDOW_MS] + list(source_times.values()) + [start + WINDOW_MS for _, start in sums])
    begin = max(0, end - 12 * WINDOW_MS)
    rows = {source: [{"id": source, "label": f"{time:,}", "from": time}] if time > 0 else [] for source, time in source_times.items()}
    for (key, start), (total, tone) in sorted(sums.items()):
        rows.setdefault(key, []).append({"id": f"{key} {start}", "label": total, "from": start, "to": start + WINDOW_MS, "tone": tone, "color": key})
    return {
        "kind": "intervals", "title": "n1's windows and their sums, in event time", "rows": rows, "span": [begin, end],
        "notes": {source: source_note for source in source_times}, "lines": {"n1's watermark": max(watermark, 0)},
        "note": "Solid windows have fired.",
    }


@unless_down("n1")
def tumbling(run: Run) -> dict:
    """Draws n1's windows, and the latest watermark of each source."""
    times = {source: -1 for source in SOURCES}
    for message in since_restart(run, "watermark"):
        times[message["src"]] = message["body"]["time"]
    return window_sums(run, times, "watermark", min(times.values()))


@unless_down("n1")
def estimated(run: Run) -> dict:
    """Draws n1's windows, the newest event of each source, and the watermark that n1 derives from them."""
    state = variables(run)
    picture = window_sums(run, state.get("newest", {}), "newest", state.get("watermark", -1))
    for source, heard_at in state.get("heard_at", {}).items():
        if run.clock("n1") - heard_at >= 3000:
            picture["notes"][source] = "idle"
    return {**picture, "note": f"Solid windows have fired. n1 has dropped {counted(state.get('dropped', 0), 'event')}{restart_words(run)}."}


@unless_down("n1")
def panes(run: Run) -> dict:
    """Draws the panes in memory, and under them the next windows that will fire."""
    state, rows = variables(run), {}
    size, slide, next_start = state.get("size_ms", 6000), state.get("slide_ms", 2000), state.get("next_start", 0)
    length = max([ms for ms in range(100, slide + 1, 100) if size % ms == 0 and slide % ms == 0], default=slide)
    for start, keys in sorted(state.get("panes", {}).items()):
        for key, summary in keys.items():
            rows.setdefault(key, []).append({"id": f"{key} {start}", "label": f"max {summary['peak']}", "from": start, "to": start + length, "color": key})
    notes = {key: "panes" for key in rows}
    for name, start in [("next window", next_start), ("then", next_start + slide), ("after that", next_start + 2 * slide)]:
        rows[name] = [{"id": start, "label": f"from {start:,}", "from": start, "to": start + size, "tone": "dashed"}]
    results = [message["body"] for message in of_type(run, "result")[-1:]]
    note = [f"Last result sent: {body['key']} from {body['window']:,} has the mean {body['mean']:.1f} and the maximum {body['max']}." for body in results]
    return {"kind": "intervals", "title": "Panes and windows, in event time", "rows": rows, "notes": notes, "note": note[0] if note else None}


def listed(counts: dict[str, int]) -> str:
    """Returns a text such as "tea 1, jam 2"."""
    return ", ".join([f"{key} {count}" for key, count in counts.items()]) or "none"


@unless_down("n1")
def alignment(run: Run) -> dict:
    """Draws what n1 has received from each source, where an event that was counted behind an unaligned barrier is wrong."""
    state = variables(run)
    received = [message for message in since_restart(run, "event", "barrier")[-80:] if message["body"]["epoch"] == state.get("epoch")]
    barriers = [(message["src"], message["body"]["id"]) for message in received if message["body"]["type"] == "barrier"]
    last = max([id for _, id in barriers], default=0)
    is_aligning = 0 < len([id for _, id in barriers if id == last]) < len(SOURCES)
    rows, behind = {source: [] for source in SOURCES}, set()
    for message in received:
        source, body = message["src"], message["body"]
        if body["type"] == "barrier":
            behind.update([source] if is_aligning and body["id"] == last else [])
            rows[source].append({"label": "barrier", "note": body["id"], "tone": "solid", "color": "purple"})
        elif source in behind and state.get("buffered"):
            rows[source].append({"label": body["key"], "note": "buffered", "tone": "dashed"})
        else:
            rows[source].append({"label": body["key"], "note": "counted", "tone": "bad" if source in behind else None})
    note, saved = f"Counts: {listed(state.get('counts', {}))}.", run.files("n1").get(f"chk-{last}")
    if saved:
        note += f" Checkpoint {last} has saved {listed(json.loads(saved.decode()))}."
    return {
        "kind": "cells", "title": f"Messages that n1 has received{restart_words(run)}, by source",
        "rows": {source: items[-6:] for source, items in rows.items()},
        "notes": {source: "blocked" for source in sorted(state.get("blocked", []))}, "note": note,
    }


def transactions(run: Run) -> dict:
    """Draws each sink's transactions in the database, where a commit before its checkpoint is complete is wrong."""
    complete = max([message["body"]["id"] for message in of_type(run, "complete", "restore")], default=0)
    rows = {}
    for message in of_type(run, "pre_commit", "commit", "abort_others"):
        body, name = message["body"], message["src"]
        if not message["reply"]:
            continue
        if body["type"] == "pre_commit":
            label = counted(len(body["rows"]), "row")
            rows.setdefault(body["id"], {})[name] = {"label": label, "note": "pending", "tone": "dashed"}
        for id, row in rows.items():
            if row.get(name, {}).get("note") == "pending" and body["type"] == "abort_others":
                row[name].update({"note": "aborted", "tone": "faded"})
            elif name in row and body["type"] == "commit" and body["id"] == id and row[name]["note"] == "pending":
                row[name].update({"note": "visible", "tone": "solid" if id <= complete else "bad"})
    shown = {f"checkpoint {id}": rows[id] for id in sorted(rows)[-4:]}
    note = f"The coordinator has completed checkpoint {complete}." if complete else "The coordinator has completed no checkpoint."
    return {"kind": "table", "title": "Transactions in the database", "rows": shown, "columns": ["n1", "n2"], "note": note}
