"""Pictures of MapReduce jobs: their pairs, partitions, tasks and output files."""
import json

from lib.drawing import Run, unless_down
from lib.run_queries import counted, delivered, of_type, response_to, started_at, variables


def word_counts(run: Run) -> dict:
    """Draws the pairs that each worker has returned for the latest job, and the job's result."""

    def items(pairs: list) -> list[dict]:
        return [{"label": word, "note": value, "color": word, "tone": None if word.isalpha() and word.islower() else "bad"} for word, value in pairs]

    rows = {}
    for job in delivered(run, "run")[-1:]:
        for message in delivered(run, "map")[-20:]:
            if message["sent"] >= job["sent"]:
                rows.setdefault(message["dest"], []).extend(items(response_to(message).get("pairs", [])))
        rows = dict(sorted(rows.items()))
        rows["n1"] = items(list(response_to(job).get("result", {}).items()))
    notes = {name: "reduce" if name == "n1" else "map" for name in rows}
    return {"kind": "cells", "title": "Pairs of a word and a number", "rows": rows, "notes": notes}


def runs(run: Run) -> dict:
    """Draws the keys in each mapper's runs, where a key that an earlier mapper put elsewhere is wrong."""
    rows, notes, places = {}, {}, {}
    for message in [message for message in of_type(run, "split") if message["body"]["pairs"] and message["arrived"] is not None][-4:]:
        task = message["body"]["task"]
        rows[task], notes[task] = {}, f"on {message['dest']}"
        for number, pairs in enumerate(json.loads(run.files(message["dest"]).get(task, b"[]").decode())):
            keys = list({pair[0]: True for pair in pairs})
            is_split = any([places.setdefault(key, number) != number for key in keys])
            label = " ".join(keys) if len(" ".join(keys)) <= 20 else counted(len(keys), "key")
            item = {"label": label, "note": counted(len(pairs), "pair"), "color": number, "tone": "bad" if is_split else None}
            rows[task][f"partition {number}"] = item if pairs else None
    return {"kind": "table", "title": "The keys in each mapper's runs", "rows": rows, "notes": notes}


@unless_down("n1")
def task_states(run: Run) -> dict:
    """Draws the coordinator's tasks with their states and workers."""
    rows = {"map": [], "reduce": []}
    note: dict | None = None
    for task in variables(run).get("tasks", []):
        phase, number = task["name"].split("-")
        look = {"idle": {"tone": "dashed"}, "completed": {"tone": "solid", "color": "green"}}.get(task["state"], {"color": "orange"})
        # Workers that the scenario plays are clients, and are never among the nodes.
        if task["state"] not in ("idle", "completed") and str(task["worker"]).startswith("n") and task["worker"] not in run.nodes:
            look, note = {"tone": "marked"}, {"label": f"{task['worker']} is down, but {task['name']} is still in progress.", "tone": "marked"}
        rows[phase].append({"id": task["name"], "label": number, "note": "idle" if task["state"] == "idle" else task["worker"], **look})
    return {"kind": "cells", "title": "Tasks and workers (solid: completed)", "rows": rows, "note": note}


def file_label(path: str) -> str:
    """Returns the name of a file. A long one keeps its end, where the task and the attempt are."""
    name = path.split("/")[-1]
    return name if len(name) <= len("part-r-00000-1") else f"…{name[-12:]}"


def tasks_and_files(run: Run) -> list[dict | str]:
    """Draws the tasks, and the number of lines in the output files and the temporary files."""
    lines = {}
    for message in delivered(run, "append", "rename"):
        body = message["body"]
        if body["type"] == "append":
            lines[body["name"]] = lines.get(body["name"], 0) + body["text"].count("\n")
        elif body["name"] in lines:
            lines[body["to"]] = lines.pop(body["name"])
    rows = {"temporary": [], "output": []}
    for name, count in sorted(lines.items()):
        is_hidden = name.startswith("_")
        item = {"id": name, "label": file_label(name), "note": counted(count, "line"), "tone": "dashed" if is_hidden else None}
        rows["temporary" if is_hidden else "output"].append(item)
    files = {"kind": "cells", "title": "Shared files", "rows": rows}
    return [task_states(run), files] if lines else [task_states(run)]


def partition_sizes(run: Run) -> dict:
    """Draws how many records each reducer has got, and the split points between them."""
    bars = {name: state.get("size", 0) for name, state in sorted(run.nodes.items()) if name != "n1"}
    points = "  ".join([json.dumps(point) for point in variables(run).get("points", [])])
    missing = "none since n1's restart" if started_at(run, "n1") else "none yet"
    note = f"Split points: {points or missing}" if "n1" in run.nodes else None
    return {"kind": "chart", "title": "Records per reducer", "bars": bars, "note": note}
