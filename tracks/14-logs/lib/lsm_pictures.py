# Pictures of a store on disk: its write-ahead log, and the tables of an LSM tree.
import hashlib

from lib.call_pictures import bar, from_json, is_ok, lines_of, loss, numbered, operations, records_of, result, state_of, waterfall
from lib.drawing import Run, unless_down
from lib.run_queries import of_type, started_at, variables


def log_and_data(run: Run, records: list, note: str = "") -> list[dict]:
    """Draws the items of the log above the values in memory."""
    values = [{"id": key, "label": key, "note": value} for key, value in state_of(run, "n1").get("data", {}).items()]
    note = note if records else "The log is empty."
    notes = {"data": "n1 is down"} if "n1" in run.crashed else {}
    return [
        {"kind": "logs", "title": "Log on disk", "rows": {"wal": records}, "unit": "line", "note": note},
        {"kind": "cells", "title": "Values in memory", "rows": {"data": values}, "notes": notes, "slots": 3},
    ]


def write_ahead_log(run: Run) -> list[dict]:
    """Draws the log, in which a record is faded once a later one has replaced it."""
    records, items = [from_json(line) for line in lines_of(run.files("n1").get("wal", b""))], []
    last = {str(record[0]): index for index, record in enumerate(records) if isinstance(record, list)}
    for index, record in enumerate(records):
        if isinstance(record, list):
            items.append({"label": record[0], "note": record[-1], "tone": None if last[str(record[0])] == index else "faded"})
        else:
            items.append({"label": "unreadable", "tone": "bad"})
    return log_and_data(run, items)


def checksums(run: Run) -> list[dict]:
    """Draws each line of the log with its checksum, and whether that still matches."""
    items = []
    for line in lines_of(run.files("n1").get("wal", b"")):
        has_checksum = not line.startswith("[")
        text = line[9:] if has_checksum else line
        record = from_json(text)
        if not isinstance(record, list):
            items.append({"label": "unreadable", "note": f"{len(line)} bytes", "tone": "bad"})
        elif has_checksum and hashlib.sha256(text.encode()).hexdigest()[:8] != line[:8]:
            items.append({"label": f"{record[0]} {record[-1]}", "note": "mismatch", "tone": "bad"})
        else:
            items.append({"label": f"{record[0]} {record[-1]}", "note": line[:8] if has_checksum else "no checksum"})
    state = state_of(run, "n1").get("state")
    return log_and_data(run, items, "The store refuses all requests." if state == "damaged" else "")


def layers(run: Run) -> dict:
    """Draws the places that a get searches, from the newest to the oldest, and fades the entries that newer ones hide."""
    state, files = state_of(run, "n1"), run.files("n1")
    sources = {"memtable": state.get("memtable", {})}
    if state.get("frozen"):
        sources["frozen"] = state["frozen"]
    installed = [table["name"] for table in state.get("tables") or from_json(files.get("manifest", b"[]").decode()) or []]
    others = [name for name in sorted(files) if name.startswith("table-") and name not in installed]
    for name in installed + others:
        sources[name] = {key: value for key, value in records_of(files.get(name, b""))}
    rows, notes, seen = {}, {}, set()
    for name, entries in sources.items():
        rows[name], notes[name] = {}, "on disk" if name in installed else "in memory"
        if name in others:
            notes[name] = "being written" if "n1" in run.nodes and name > max(installed, default="") else "not in use"
        for key, value in entries.items():
            tone = "dashed" if name in others else "faded" if key in seen else "marked" if value is None else "solid"
            rows[name][key] = {"label": "†" if value is None else value, "tone": tone}
        seen.update(entries)
    note = "† is a tombstone." if any([None in entries.values() for entries in sources.values()]) else ""
    picture = {"kind": "table", "title": "Entries, in the order in which a get searches", "rows": rows, "notes": notes}
    return {**picture, "columns": sorted(seen), "note": note}


@unless_down("n1")
def blocks(run: Run) -> dict | str:
    """Draws each table's sparse index, and the block to which the latest get leads."""
    keys, rows = [op["request"]["key"] for op in operations(run, "get", 1)], {}
    for table in state_of(run, "n1").get("tables", []):
        index = table["index"]
        wanted = len([block for block in index if keys and block[0] <= keys[0]]) - 1
        rows[table["name"]] = []
        for number, (first, position, length) in enumerate(index):
            tone = "bad" if length > 512 else "solid" if number == wanted else None
            rows[table["name"]].append({"label": first, "note": f"{position}+{length}", "tone": tone})
    if not rows:
        return "The store has no table yet."
    note = f"The latest get is for {keys[0]}." if keys else ""
    return {"kind": "cells", "title": "Blocks: first key, position + length in bytes", "rows": rows, "note": note}


@unless_down("n1")
def filter_bits(run: Run) -> dict | str:
    """Draws the beginning of the newest table's filter."""
    for table in state_of(run, "n1").get("tables", [])[:1]:
        bits, rows = table["filter"], {}
        for start in range(0, min(len(bits), 50), 10):
            row = [{"id": at, "label": bit, "tone": "solid" if bit else None} for at, bit in enumerate(bits[start:start + 10], start)]
            rows[f"bits {start}–{start + len(row) - 1}"] = row
        note = f"{sum(bits)} of {len(bits)} bits are set."
        return {"kind": "cells", "title": f"Bloom filter of {table['name']}", "rows": rows, "note": note}
    return "The store has no table yet."


def filter_tests(run: Run) -> list:
    """Draws the newest filter, and the bits that the solution tests for a stored key and for an absent one."""
    rows, notes = {}, {}
    for table in state_of(run, "n1").get("tables", [])[:1]:
        for key in ["tea", "user-0"]:
            digest, bits = hashlib.sha256(key.encode()).hexdigest(), table["filter"]
            positions = [int(digest[8 * i:8 * i + 8], 16) % len(bits) for i in range(7)]
            rows[key] = [{"label": bits[at], "note": f"bit {at}", "tone": "solid" if bits[at] else "marked"} for at in positions]
            notes[key] = "read" if all([bits[at] for at in positions]) else "skip"
    tests = {"kind": "cells", "title": "The seven bits of two keys", "rows": rows, "notes": notes, "changes": False}
    return [filter_bits(run), tests]


def groups(run: Run) -> dict:
    """Draws each put until its confirmation. Puts that are confirmed together have the same colour."""
    alike: dict = {}
    for number, op in numbered(run, "put", 50):
        alike.setdefault((op["start"], op["end"], loss(run, op)), []).append((number, op))
    rows = {}
    for puts in list(alike.values())[-8:]:
        (first, op), last = puts[0], puts[-1][0]
        label = "waits" if op["end"] is None else f"{op['end'] - op['start']:.0f} ms" if is_ok(op) else "failed"
        item = bar(run, op, label, "bad" if label == "failed" else None)
        rows[f"put {first}" if first == last else f"puts {first}–{last}"] = [{**item, "color": op["end"]} if is_ok(op) else item]
    return waterfall("Puts, until their sync has ended", rows)


def loss_window(run: Run) -> dict:
    """Draws the puts in the log with their waiting times, of which a power failure would erase the dashed ones."""
    state, puts = state_of(run, "n1"), {op["request"]["key"]: op for op in operations(run, "put", 40)}
    keys, policy = [record[0] for record in records_of(run.files("n1").get("wal", b""))], variables(run).get("policy", "everysec")
    synced = 0 if policy == "no" else len(keys) - len(state.get("unsynced", []))
    rows: dict = {"log": [], "held back": []}
    start = started_at(run, "n1")
    received = [put["body"]["key"] for put in of_type(run, "put")[-40:] if put["arrived"] is not None and put["arrived"] >= start]
    for key, op in puts.items():
        item = {"id": key, "label": f"{op['start']:,.0f} ms"}
        if key in keys:
            waited = op["end"] - op["start"] if is_ok(op) else None
            note = (loss(run, op) or "waits") if waited is None else f"waited {waited:.0f}" if waited else "at once"
            is_over = waited is not None or loss(run, op) is not None
            is_synced = keys.index(key) < synced and is_over
            rows["log"].append({**item, "note": note, "tone": "solid" if is_synced else "dashed"})
        elif op["end"] is None and state and key in received:
            rows["held back"].append({**item, "note": "waits", "tone": "marked"})
    note = "Solid records are synced. A power failure would erase the dashed ones."
    return {"kind": "cells", "title": f"Puts by time of arrival, with the policy {policy}", "rows": rows, "slots": 1, "note": note}


def key_ranges(run: Run) -> dict:
    """Draws the key range of each table by level. An overlap below level 0 is wrong."""
    tables = from_json(run.files("n1").get("manifest", b"[]").decode()) or []
    rows = {}
    for level in range(3):
        own, rows[f"level {level}"] = [table for table in tables if table["level"] == level], []
        for table in own:
            first, last = table["first"], table["last"]
            overlaps = len([other for other in own if other["first"] <= last and first <= other["last"]]) > 1
            item = {"id": table["name"], "label": f"{first}-{last}", "from": first, "to": last}
            rows[f"level {level}"].append({**item, "tone": "bad" if level and overlaps else None})
    lines = {f"get {op['request']['key']}": op["request"]["key"] for op in run.operations[-1:] if op["request"]["type"] == "get"}
    return {"kind": "ranges", "title": "Key ranges of the tables", "rows": rows, "lines": lines}


def next_compaction(run: Run) -> dict:
    """Draws the key ranges, and marks the tables that a compaction of level 0 has to take."""
    picture = key_ranges(run)
    upper, lower = picture["rows"]["level 0"], picture["rows"]["level 1"]
    first, last = min([item["from"] for item in upper], default=""), max([item["to"] for item in upper], default="")
    for item in upper + [item for item in lower if item["from"] <= last and first <= item["to"]]:
        item["tone"] = "marked"
    return {**picture, "changes": False}


@unless_down("n1")
def page_costs(run: Run) -> dict | str:
    """Draws the measured cost of each operation in both stores, or the cost of the workload that n1 last chose for."""
    for op in [op for op in operations(run, "choose", 2) if is_ok(op)][-1:]:
        mix, bars = op["request"]["mix"], {}
        for store, costs in op["request"]["costs"].items():
            pages = round(sum([share * costs[kind] for kind, share in mix.items()]), 2)
            bars[store] = {"value": pages, "tone": "solid" if store == result(op, "store") else None}
        note = f"n1 chose {result(op, 'store')}."
        return {"kind": "chart", "title": "Pages per operation of this workload", "bars": bars, "note": note}
    costs, bars = state_of(run, "n1").get("costs", {}), {}
    for kind in ["put", "get", "scan"]:
        for store in costs:
            if kind in costs[store]:
                bars[f"{store} {kind}"] = {"value": round(costs[store][kind], 2), "color": store}
    if not bars:
        return "n1 hasn't finished a measurement."
    return {"kind": "chart", "title": "Measured pages per operation", "bars": bars, "unit": "pages"}
