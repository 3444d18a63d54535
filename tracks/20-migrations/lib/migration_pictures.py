"""Pictures of data and servers in the middle of a migration."""
from lib.drawing import Run
from lib.replica_pictures import run_time
from lib.run_queries import counted, delivered, has_crashed_since, last_body, of_type, response_to, running_and_crashed, started_at, variables

STORES = ["old-store", "new-store"]
PHASE_COLORS = {"dual": "blue", "hold": "orange", "hold-new": "purple", "new": "green"}
MAX_AGE_MS = 1000


def call_bar(run: Run, request: dict, label: object = "") -> dict:
    """Returns a bar from a request until its response, which is dashed while there is none, and faded after a loss or a crash."""
    reply = request["reply"]
    end = (reply["arrived"] or reply["sent"]) if reply else run.now
    id = f"{request['src']} {request['dest']} {request['body'].get('msg_id')} {request['sent']}"
    if request["lost"] or (reply and reply["lost"]):
        loss = "response lost" if reply else "lost"
        return {"id": id, "label": f"{label}, {loss}" if label else loss, "from": request["sent"], "to": (reply or request)["sent"], "tone": "faded"}
    if not reply and has_crashed_since(run, request["dest"], request["arrived"]):
        text = f"{label}, no response" if label else "no response"
        return {"id": id, "label": text, "from": request["sent"], "to": request["arrived"], "tone": "faded"}
    return {"id": id, "label": label, "from": request["sent"], "to": end, "tone": None if reply else "dashed"}


def applied_migrations(run: Run) -> dict:
    """Draws the result of each server's attempt at each migration, with a second application in red."""
    rows: dict = {name: {} for name in running_and_crashed(run)}
    applied = []
    for request in delivered(run, "transaction"):
        number, result = request["body"]["migration"], response_to(request).get("result", "lost")
        if number is not None:
            item = {"label": "again", "tone": "bad"} if number in applied else {"label": "applied", "tone": "solid"}
            rows[request["src"]][number] = item if result == "ok" else rows[request["src"]].get(number, {"label": result, "tone": "faded"})
            applied += [number] if result == "ok" else []
    notes = {name: state.get("state", "") for name, state in sorted(run.nodes.items())}
    return {"kind": "table", "title": "Migrations 1 to 5", "rows": rows, "columns": [1, 2, 3, 4, 5], "notes": notes}


def two_columns(run: Run) -> dict:
    """Draws both columns of the table as the database's responses show them, with a `full_name` that differs dashed."""
    table: list[dict] = []
    for request in delivered(run, "select", "update")[-30:]:
        response = response_to(request)
        if "rows" in response:
            table = [dict(row) for row in response["rows"]]
        elif table and response.get("type") == "update_ok":
            table[request["body"]["id"]].update(request["body"]["set"])
    rows = {}
    for row in table:
        cells = {"name": row["name"]} if "name" in row else {}
        if "full_name" in row:
            cells["full_name"] = {"label": row["full_name"] or "empty", "tone": None if row["full_name"] == row.get("name", row["full_name"]) else "dashed"}
        rows[f"row {row['id']}"] = cells
    phases = ", ".join(f'{name} in "{state.get("current_phase")}"' for name, state in sorted(run.nodes.items()))
    return {"kind": "table", "title": f"Users, with {phases or 'no running server'}", "rows": rows, "columns": ["name", "full_name"]}


def batches(run: Run) -> list[dict]:
    """Draws the rows that each batch has converted, and how long the batches made the customer wait."""
    commits, rows, done = delivered(run, "commit"), {"rows": []}, set()
    for request in [request for request in commits if response_to(request).get("applied") and request["body"]["prices"]]:
        ids = {id for id, _ in request["body"]["prices"]}
        label, tone = ("again", "bad") if ids & done else (len(ids), "solid")
        rows["rows"].append({"id": request["sent"], "label": label, "from": min(ids), "to": max(ids), "tone": tone})
        done |= ids
    checkpoints = [request["body"]["set"] for request in commits if response_to(request).get("applied") and request["body"]["set"]]
    lines = {"checkpoint": checkpoints[-1]} if checkpoints else {}
    calls = {"commits": [call_bar(run, request) for request in commits[-8:]], "reads": [call_bar(run, read) for read in of_type(run, "read")[-8:]]}
    return [
        {"kind": "intervals", "title": "Converted batches with their sizes, by ID", "rows": rows, "unit": "", "span": [0, 720], "lines": lines},
        {"kind": "intervals", "title": "A customer's read waits for each commit", "rows": calls},
    ]


def store_writes(run: Run) -> list[dict]:
    """Returns the writes and deletes that a store has carried out or ignored, in that order."""
    handled = [request for request in of_type(run, "write", "delete") if request["dest"] in STORES and request["reply"]]
    return sorted(handled, key=lambda request: request["reply"]["sent"])


def both_stores(run: Run) -> dict:
    """Draws the written keys in both stores, with a difference that no intent covers in red."""
    entries: dict = {store: {} for store in STORES}
    for request in store_writes(run):
        body, version = request["body"], response_to(request)["version"]
        if body["type"] == "delete":
            entries[request["dest"]].pop(body["key"], None)
        elif body.get("version", version) == version:
            entries[request["dest"]][body["key"]] = {"label": str(body["value"]), "note": f"version {version}"}
    intents = [name.split(".")[0] for proxy in [*run.nodes, *run.crashed] for name in run.files(proxy)]
    old, new = entries["old-store"], entries["new-store"]
    for key in old:
        if new.get(key, {}).get("label") != old[key]["label"]:
            new[key] = {**new.get(key, {"label": "outdated"}), "tone": "dashed" if key in intents else "bad"}
    entries["intents"] = {key: intents.count(key) for key in intents}
    rows = {key: {name: column[key] for name, column in entries.items() if key in column} for key in sorted({*old, *new, *intents})}
    return {"kind": "table", "title": "Written keys in both stores", "rows": rows, "columns": list(entries)}


def overtaking_copies(run: Run) -> dict:
    """Draws the writes to both stores from request to response, with an ignored copy faded."""
    rows: dict = {}
    for request in store_writes(run):
        body, version = request["body"], response_to(request)["version"]
        is_ignored = body.get("version", version) != version
        label = f"{body['value']} {body.get('version', version)}" + (", ignored" if is_ignored else "")
        rows.setdefault(request["dest"], []).append({**call_bar(run, request, label), "color": body["value"], "tone": "faded" if is_ignored else None})
    return {"kind": "intervals", "title": "Writes of k1, with their versions", "rows": rows, "changes": False}


def proxy_phases(run: Run) -> dict:
    """Draws each proxy's latest phases, in red while the proxies are more than one phase apart."""
    rows: dict = {proxy: [{"label": "dual", "from": 0}] for proxy in ["n2", "n3"]}
    # A proxy begins in the phase "dual" after each start.
    switches = [(run_time(run, proxy, 0), proxy, "dual") for proxy in rows if proxy in run.nodes]
    switches += [(message["arrived"], message["dest"], message["body"]["phase"]) for message in delivered(run, "phase")]
    for at, proxy, phase in sorted(switches, key=lambda switch: switch[0]):
        if rows[proxy][-1]["label"] != phase:
            rows[proxy].append({"label": phase, "from": at})
    changes = [bar["from"] for row in rows.values() for bar in row[1:][-3:]]
    current = [at for at, phase in enumerate(PHASE_COLORS) for row in rows.values() if row[-1]["label"] == phase]
    start = max(min(changes) - 15, 0) if changes else 0
    end = max(changes) + 15 if current == [3, 3] else run.now
    for proxy, row in rows.items():
        row[-1]["tone"] = "faded" if proxy in run.crashed else "bad" if current and current[-1] - current[0] > 1 else "solid"
        for bar, until in zip(row, [bar["from"] for bar in row[1:]] + [end]):
            bar.update({"id": f"{proxy} {bar['from']}", "from": max(bar["from"], start), "to": until, "color": PHASE_COLORS.get(bar["label"])})
            if bar is not row[-1] and until - bar["from"] < (end - start) / 8:
                bar["label"] = ""
    rows = {proxy: [bar for bar in row if bar["to"] >= start] for proxy, row in rows.items()}
    repaired = [message["body"]["key"] for message in delivered(run, "write") if message["src"] == "n1"]
    note = f"Repaired keys: {', '.join(repaired) if 0 < len(repaired) < 7 else len(repaired)}"
    return {"kind": "intervals", "title": "Phase of each proxy", "rows": rows, "span": [start, end], "note": note, "changes": False}


def translations(run: Run) -> dict:
    """Draws the fields of the latest request that has a response, the stored record, and that response."""
    def fields(record: object) -> list[dict]:
        return [{"label": str(value), "note": name} for name, value in record.items()] if isinstance(record, dict) else []

    answered = [request for request in of_type(run, "get", "update")[-2:] if request["reply"]]
    writes = delivered(run, "write")
    if not answered:
        return {"kind": "cells", "title": "One record in two versions", "rows": {"stored": fields(writes[-1]["body"]["value"] if writes else None)}}
    request, response = answered[-1]["body"], response_to(answered[-1])
    stored = [write["body"]["value"] for write in writes[-3:] if write["arrived"] <= answered[-1]["reply"]["sent"]]
    rows = {"request": fields(request["fields"])} if "fields" in request else {}
    rows["stored"] = [{**item, "tone": "solid"} for item in fields(stored[-1] if stored else None)]
    rows["response"] = fields(response.get("record")) or [{"label": "error", "note": f"status {response['status']}" if "status" in response else None}]
    version = f"version {request['version']}" if request["version"] is not None else f"the pinned version of {request['account']}"
    return {"kind": "cells", "title": f"A client of {version}", "rows": rows}


def field_types(schema: dict) -> dict:
    """Returns the type of each field, dashed if the field has a default."""
    return {name: {"label": field["type"], "tone": "dashed" if "default" in field else None} for name, field in schema.items()}


def schemas(run: Run) -> dict:
    """Draws the schemas of the latest subject with the registry's verdicts, or the latest message that the consumer has read."""
    requests = [request for request in of_type(run, "register", "consume")[-9:] if request["reply"]]
    body, rows, notes = requests[-1]["body"] if requests else {}, {}, {}
    if "message" in body:
        result = response_to(requests[-1]).get("fields")
        rows = {"schema": field_types(body["schema"]), "message": {name: repr(value) for name, value in body["message"].items()}}
        rows["result"] = {name: {"label": repr(value), "tone": "solid"} for name, value in (result or {}).items()}
        title, notes = "The consumer reads a message", {} if result else {"result": "error"}
    else:
        for number, request in enumerate([request for request in requests if request["body"]["subject"] == body["subject"]], 1):
            rows[f"schema {number}"] = field_types(request["body"]["schema"])
            notes[f"schema {number}"] = "accepted" if "version" in response_to(request) else "refused"
        title = f"{body['subject']} in mode {body['mode']}" if body else "Schemas"
    return {"kind": "table", "title": title, "rows": rows, "notes": notes, "note": "Dashed fields have a default."}


def releases(run: Run) -> dict:
    """Draws each node's release and numbers, with a release that can't read another node's format in red."""
    states = {name: variables(run, name) for name in ["n1", "n2", "n3"]}
    newest = max([1] + [own["state"]["cluster_version"] for own in states.values() if own])
    rows = {}
    for name, own in states.items():
        rows[name] = {"release": {"label": "stopped", "tone": "faded"}}
        if own.get("release") and name in run.nodes:
            rows[name] = {column: {"label": number, "color": number} for column, number in {"release": own["release"], **own["state"]}.items()}
            rows[name]["release"]["tone"] = "bad" if own["release"] < newest else "solid"
    step = last_body(run, "validate", "fence", "activate")
    note = f'Latest step sent: "{step["type"]}" for version {step["version"]}' if step else None
    return {"kind": "table", "title": "Software and data format", "rows": rows, "columns": ["release", "min_release", "cluster_version"], "note": note}


def rollback_steps(run: Run) -> dict:
    """Draws the steps of the latest rollback, and the deposits that clients make meanwhile."""
    orders = delivered(run, "roll_back")
    since = orders[-1]["sent"] if orders else 0
    requests = [request for request in of_type(run, "migrate_down", "restore", "replay", "freeze", "switch", "deposit") if request["sent"] >= since]
    times = [request["sent"] for request in requests if response_to(request).get("type") == "deposit_ok"]
    rows: dict = {"deposits": [{"id": at, "label": f"×{times.count(at)}" if times.count(at) > 1 else "", "from": at} for at in sorted(set(times))]}
    for request in requests:
        kind, bar = request["body"]["type"], call_bar(run, request, request["body"].get("version", ""))
        if kind == "restore":
            rows[kind] = [{**bar, "label": f"backup of version {bar['label']}"}]
        elif kind == "freeze" and not request["lost"]:
            switched = [other["reply"]["sent"] for other in requests if other["body"]["type"] == "switch" and other["reply"]]
            rows["frozen"] = [{**bar, "from": bar["to"], "to": max([bar["to"]] + switched) if switched else run.now, "tone": "solid"}]
        elif kind != "deposit":
            rows.setdefault(kind, []).append(bar)
    authors = [entry["author"] for request in requests if request["arrived"] is not None for entry in request["body"].get("entries", [])]
    note = f"Replayed: {counted(authors.count('client'), 'deposit')} and {counted(authors.count('migration'), 'write')} of migrations"
    title = f"Back to version {orders[-1]['body'].get('target') if orders else '…'}"
    return {"kind": "intervals", "title": title, "rows": rows, "note": note, "changes": False}


def shadow_calls(run: Run) -> list[dict]:
    """Draws the calls for the latest request, and how often each field has differed."""
    calls = of_type(run, "request")[-20:]
    latest = max([0] + [call["body"]["id"] for call in calls])
    rows: dict = {"n1": [], "primary": [], "candidate": [], "secondary": []}
    for call in [call for call in calls if call["body"]["id"] == latest]:
        bar = call_bar(run, call, f"{call['body']['method']} {call['body']['path']}" if call["dest"] == "n1" else "")
        rows[call["dest"]].append({**bar, "tone": "solid"} if call["dest"] == "n1" and bar["tone"] != "faded" else {**bar, "to": min(bar["to"], bar["from"] + 300)})
    rows = {"client waits" if name == "n1" else name: row for name, row in rows.items()}
    state = run.nodes.get("n1", {})
    keys = list({**state.get("noise", {}), **state.get("raw", {})})[-3:]
    counts = {row: {" ".join(key): state[name].get(key, 0) for key in keys} for row, name in [("candidate", "raw"), ("secondary", "noise")]}
    notes = {name: "not asked" for name, row in rows.items() if calls and not row}
    pictures = [{"kind": "intervals", "title": "The latest request", "rows": rows, "notes": notes, "changes": False}]
    title = "Differences from the primary" + (", since n1's restart" if started_at(run, "n1") else "")
    return pictures + ([{"kind": "table", "title": title, "rows": counts}] if keys else [])


def flag_copies(run: Run) -> dict:
    """Draws for how long each node's copy of the flags is usable, and what the node has returned last."""
    rows, notes = {}, {}
    for name, state in sorted(run.nodes.items()):
        start = run.now - run.clock(name) + state.get("confirmed_at", 0)
        percent = state.get("flags", {}).get("new-checkout")
        is_stale = run.now >= start + MAX_AGE_MS
        label = f"version {state.get('version')}: " + ("no flag" if percent is None else f"{percent}%") + (", stale" if is_stale else "")
        bar = {"id": name, "label": label, "from": start, "to": start + MAX_AGE_MS, "color": state.get("version"), "tone": "faded" if is_stale else None}
        rows[name] = [bar] if state.get("version") or state.get("flags") else []
    for request in of_type(run, "evaluate")[-6:]:
        results = response_to(request).get("on")
        if results and request["body"]["flag"] == "new-checkout":
            notes[request["dest"]] = ("was on" if results[0] else "was off") if len(results) == 1 else f"{results.count(True)} on"
    title = "new-checkout: how long each copy is usable"
    return {"kind": "intervals", "title": title, "rows": rows, "notes": notes, "lines": {"last event": run.now}}
