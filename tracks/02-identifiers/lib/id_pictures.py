# Pictures of IDs, their parts, and the worker IDs and leases behind them.
from lib.call_pictures import is_ok, waterfall
from lib.drawing import Run
from lib.replica_pictures import running
from lib.run_queries import of_type, response_to, running_and_crashed

EPOCH = 1_704_067_200_000  # 2024-01-01
START = 1_772_366_400_000  # The wall clock at the start of a run, as `IdClient` sets it.
LEASE_MS = 3000


def issued(run: Run, count: int, id_type: type) -> list[tuple[dict, list]]:
    """Those of the last `count` operations that returned IDs of this type, each with its IDs."""
    found = []
    for op in run.operations[-count:]:
        ids = op["response"].get("ids", [op["response"].get("id")]) if is_ok(op) else []
        if isinstance(ids, list) and ids and isinstance(ids[0], id_type):
            found.append((op, ids))
    return found


def with_loss_note(run: Run, picture: dict) -> dict:
    """Adds a note to a picture of `issued` IDs if a node has recently issued others that no client got."""
    lost = [message["body"] for message in run.messages[-400:] if message["lost"]]
    if any(["id" in body or "ids" in body for body in lost]):
        return {**picture, "note": "IDs in lost responses are left out."}
    return picture


def timestamp(id: int) -> int:
    """The time in a Snowflake ID, in ms since the start of the run."""
    return (id >> 22) + EPOCH - START


def accepted_writes(run: Run) -> list[dict]:
    """The last `cas` requests that the store has accepted."""
    return [request for request in of_type(run, "cas")[-200:] if response_to(request).get("type") == "cas_ok"]


def mark_overlaps(bars: list[dict]) -> None:
    """Gives the tone `bad` to ranges that share a number."""
    for place, bar in enumerate(bars):
        for other in bars[:place]:
            if bar["from"] <= other["to"] and other["from"] <= bar["to"]:
                bar["tone"] = other["tone"] = "bad"


def last_ids(run: Run) -> dict:
    """Draws the last IDs of each node, or its duplicates if it has any."""
    own: dict = {name: [] for name in running_and_crashed(run)}
    counts: dict = {}
    for op, ids in issued(run, 24, str):
        own.setdefault(op["node"], []).extend(ids[-400:])
        for id in ids[-400:]:
            counts[id] = counts.get(id, 0) + 1
    rows = {}
    for name, ids in own.items():
        shown = ([id for id in ids if counts[id] > 1] or ids)[-3:]
        rows[name] = [
            {"label": id if len(id) <= 12 else "…" + id[-11:], "tone": "bad" if counts[id] > 1 else None} for id in shown
        ]
    picture = {"kind": "cells", "title": "Last IDs of each node", "rows": rows}
    return with_loss_note(run, picture)


def bits(run: Run) -> dict:
    """Draws the three parts of the last Snowflake IDs, as numbers and as bits."""
    found = sorted(issued(run, 30, int) + issued(run, 30, str), key=lambda entry: entry[0]["start"])
    numbers = [int(ids[0]) for _, ids in found if str(ids[0]).isdigit()]
    nodes = [op["node"] for op, ids in found if str(ids[0]).isdigit()]
    rows, notes = {}, {}
    for place in range(max(0, len(numbers) - 4), len(numbers)):
        id, name = numbers[place], f"ID {place + 1}"
        tone = "bad" if numbers.count(id) > 1 else None
        notes[name] = nodes[place]
        rows[name] = {
            "time, 41 bits": {"label": str(id >> 22), "note": f"…{id >> 22 & 255:08b}", "tone": tone},
            "worker, 10 bits": {"label": id >> 12 & 1023, "note": f"{id >> 12 & 1023:010b}", "tone": tone},
            "sequence, 12 bits": {"label": id & 4095, "note": f"{id & 4095:012b}", "tone": tone},
        }
    return {"kind": "table", "title": "The parts of each ID", "rows": rows, "notes": notes, "changes": False}


def sequence_numbers(run: Run) -> dict:
    """Draws which request has used which sequence numbers of each millisecond."""
    used: dict = {}
    for place, (_, ids) in enumerate(issued(run, 20, int)):
        name, previous = "ABCDEFGHIJKLMNOPQRST"[place], -2
        for id in ids:
            bars = used.setdefault(timestamp(id), [])
            if id == previous + 1 and id & 4095:
                bars[-1]["to"] = id & 4095
            else:
                bars.append({"label": name, "color": name, "from": id & 4095, "to": id & 4095})
            previous = id
    rows = {}
    for ms in sorted(used)[-5:]:
        bars = used[ms][-8:]
        mark_overlaps(bars)
        for bar in bars:
            bar["label"] += f": {bar['from']}" if bar["from"] == bar["to"] else f": {bar['from']}–{bar['to']}"
        rows[f"{ms} ms"] = bars
    picture = waterfall("Sequence numbers of the requests A, B, …", rows, span=[0, 4096], unit="")
    return with_loss_note(run, picture)


def high_water_mark(run: Run) -> dict:
    """Draws the timestamp of n1's last ID, and the mark that it must stay below."""
    values = {}
    for op, ids in issued(run, 20, int):
        if op["node"] == "n1":
            values["last timestamp"] = timestamp(ids[0])
    mark = run.nodes.get("n1", {}).get("reserved_until")
    if mark:
        values["mark"] = mark - START
    picture = {"kind": "chart", "title": "Timestamps of n1", "values": values, "unit": "ms"}
    return with_loss_note(run, picture)


def claims(run: Run) -> dict:
    """Draws the owner of each worker ID in the store, beside the nodes that use it."""
    rows: dict = {}
    for write in accepted_writes(run):
        rows[str(write["body"].get("key"))] = {"owner in lin-kv": str(write["body"].get("to"))}
    users: dict = {}
    for name, state in running_and_crashed(run).items():
        if state.get("worker") is not None:
            users.setdefault(f"worker/{state['worker']}", []).append(name)
    for key, names in users.items():
        label = " ".join(names) if len(names) <= 3 else f"{len(names)} nodes"
        rows.setdefault(key, {})["used by"] = {"label": label, "tone": "bad" if len(names) > 1 else "solid"}
        if len(names) == 1 and names[0] in run.crashed:
            rows[key]["used by"].update({"note": "until its crash", "tone": "faded"})
    rows = {key: rows[key] for key in sorted(rows)}
    return {"kind": "table", "title": "Worker IDs", "rows": rows, "columns": ["owner in lin-kv", "used by"]}


def leases(run: Run) -> dict:
    """Draws each lease from its first write until 3,000 ms after its last one."""
    rows: dict = {"worker/0": [], "worker/1": []}
    for write in accepted_writes(run):
        bars = rows.setdefault(str(write["body"].get("key")), [])
        if not bars or bars[-1]["label"] != write["src"] or bars[-1]["to"] < write["sent"]:
            bars.append({"label": write["src"], "color": write["src"], "from": write["sent"]})
        bars[-1]["to"] = write["sent"] + LEASE_MS
    for bars in rows.values():
        mark_overlaps(bars)
    holders = [f"{name} is down." for name in sorted(run.crashed)]
    holders += [f"{name} waits." for name, state in running(run).items() if state.get("worker") is None]
    return waterfall("Leases", rows, note=" ".join(holders), lines={"last event": run.now})


def reserved_time(run: Run) -> dict:
    """Draws the timestamps that each holder has used for a worker ID, and the mark that it has stored."""
    used: dict = {}
    for op, ids in issued(run, 150, int):
        bars, ms = used.setdefault(f"worker/{ids[0] >> 12 & 1023}", []), timestamp(ids[0])
        if not bars or bars[-1]["color"] != op["node"] or ms < bars[-1]["to"]:
            bars.append({"label": "used", "color": op["node"], "tone": "solid", "from": ms})
        bars[-1]["to"] = ms
    marks = {}
    for write in accepted_writes(run):
        record = write["body"].get("to")
        if isinstance(record, dict) and isinstance(record.get("reserved_until"), int):
            marks[f"{write['body'].get('key')} at {write['src']}"] = record["reserved_until"] - START
    rows: dict = {}
    for key in sorted(used):
        mark_overlaps(used[key][-6:])
        for bar in used[key][-6:]:
            rows.setdefault(f"{key} at {bar['color']}", []).append(bar)
    for name, bars in rows.items():
        last = bars[-1]
        if name in marks and marks[name] > last["to"]:
            bars.append({"label": "reserved", "color": last["color"], "tone": "dashed", "from": last["to"], "to": marks[name]})
    picture = waterfall("Timestamps in IDs", rows)
    return with_loss_note(run, picture)


def uuids(run: Run) -> dict:
    """Draws the parts of n1's last UUIDs, and marks those that are smaller than the one before."""
    ids = [id for op, batch in issued(run, 20, str) if op["node"] == "n1" for id in batch]
    rows = {}
    for place in range(max(0, len(ids) - 5), len(ids)):
        digits = ids[place].replace("-", "")
        tone = "bad" if place > 0 and ids[place] <= ids[place - 1] else None
        time = {"label": digits[:12], "tone": tone}
        rows[f"UUID {place + 1}"] = {"time": time, "version": digits[12:13], "counter": digits[13:16], "rest": digits[16:22] + "…"}
    picture = {"kind": "table", "title": "Last UUIDs of n1", "rows": rows, "changes": False}
    return with_loss_note(run, picture)


def blocks(run: Run) -> dict:
    """Draws how many numbers each node has issued from each of the last blocks."""
    states = running_and_crashed(run)
    counts: dict = {name: {hi: 0 for hi in state.get("blocks", [])} for name, state in states.items()}
    for op, ids in issued(run, 40, int):
        for id in ids:
            counts[op["node"]][id // 100] = counts[op["node"]].get(id // 100, 0) + 1
    taken = [hi for own in counts.values() for hi in own]
    columns = {hi: f"{100 * hi}–{100 * hi + 99}" for hi in sorted(set(taken))[-5:]}
    rows: dict = {name: {} for name in counts}
    for name, own in counts.items():
        for hi in [hi for hi in columns if hi in own]:
            is_held = name in run.nodes and hi in states[name].get("blocks", [])
            tone = "bad" if taken.count(hi) > 1 else None if is_held else "faded"
            rows[name][columns[hi]] = {"label": f"{own[hi]} used", "tone": tone}
    picture = {"kind": "table", "title": "Blocks of numbers", "rows": rows, "columns": list(columns.values())}
    return with_loss_note(run, picture)
