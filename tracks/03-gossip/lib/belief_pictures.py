# Pictures of what each node believes: about the other members, and about replicated data.
from lib.call_pictures import is_ok, timeline
from lib.drawing import Run, message_type
from lib.replica_pictures import running
from lib.run_queries import down, of_type, recent_operations, running_and_crashed, with_replies


def suspicions(run: Run) -> dict | str:
    """Draws who suspects each node that is down or suspected, and marks suspicions of a running node."""
    rows = {}
    for name in running_and_crashed(run):
        accusers = [other for other, state in running(run).items() if name in state.get("suspects", [])]
        if accusers or name in run.crashed:
            rows[name] = [{"label": other, "tone": "solid" if name in run.crashed else "bad"} for other in accusers]
    if not rows:
        return "All nodes are up, and none is suspected."
    notes = {name: "is down" if name in run.crashed else "is up" for name in rows}
    return {"kind": "cells", "title": "Nodes, and who suspects them", "rows": rows, "notes": notes, "slots": len(run.nodes)}


def indirect_ping(run: Run) -> dict | str:
    """Draws the last ping that got no response, and the way over one of the helpers."""
    asked = of_type(run, "ping_req")
    if not asked:
        return "No node has asked a helper yet."
    request = asked[-1]
    names = [request["src"], request["dest"], request["body"].get("target")]
    pings = [ping for ping in of_type(run, "ping")[-75:] if ping["dest"] == names[2]]
    direct = [ping for ping in pings if ping["src"] == names[0] and ping["sent"] <= request["sent"]][-1:]
    indirect = [ping for ping in pings if ping["src"] == names[1] and ping["sent"] == request["arrived"]]
    return timeline(run, "An indirect ping", with_replies(direct + [request] + indirect), message_type, names)


def claim(member: dict) -> dict:
    """An entry of a membership list."""
    tone = {"suspect": "dashed", "dead": "solid"}.get(member["state"])
    return {"label": f"{member['state']}, {member['incarnation']}", "tone": tone}


def membership(run: Run) -> dict:
    """Draws the membership list of each running node, with incarnation numbers."""
    rows = {
        name: {other: claim(member) for other, member in state.get("members", {}).items()} for name, state in running(run).items()
    }
    note = "".join([f"{name} is down. " for name in sorted(run.crashed)]) + "Each state has its incarnation number."
    return {"kind": "table", "title": "Each row is one server's membership list", "rows": rows, "note": note}


def tokens(run: Run) -> dict:
    """Draws each token at each server, and marks tokens that are valid where they were removed."""
    revoked = [(op["node"], op["request"]["element"]) for op in recent_operations(run, ["remove"]) if is_ok(op)]
    rows, known = {}, set()
    for name, state in running_and_crashed(run).items():
        row = {token: {"label": "valid", "tone": "bad" if (name, token) in revoked else None} for token in state.get("added", [])}
        row.update({token: {"label": "tombstone", "tone": "solid"} for token in state.get("removed", [])})
        rows[name] = {f"token {token}": cell for token, cell in row.items()}
        known.update(list(row))
    return {
        "kind": "table",
        "title": "Tokens at each server",
        "rows": rows,
        "columns": [f"token {token}" for token in sorted(known)],
        "notes": down(run),
    }


def settings(run: Run) -> dict:
    """Draws each node's entries with their timestamps, and the last change that a client made."""
    rows: dict = {}
    for name, state in running_and_crashed(run).items():
        rows[name] = {}
        for key, (ms, author, value) in list(state.get("table", {}).items())[-3:]:
            note = f"{int(ms) % 60000 / 1000:.3f} s, {author}"
            rows[name][key] = {"label": "tombstone" if value is None else value, "note": note, "color": author}
    note, columns = "", {key for row in rows.values() for key in row}
    for op in [op for op in recent_operations(run, ["put", "remove"]) if is_ok(op)][-1:]:
        body = op["request"]
        change = f"{body['key']} = {body['value']}" if body["type"] == "put" else f"remove {body['key']}"
        note = f"Last confirmed change: {change}, at {op['node']}."
        columns.add(body["key"])
    title = "Values and their timestamps"
    return {"kind": "table", "title": title, "rows": rows, "columns": sorted(columns), "note": note, "notes": down(run)}


def versions(run: Run) -> dict | str:
    """Draws the last writes of a key, with an arrow from each value to the writes of clients that had read it."""
    ops = [op for op in recent_operations(run, ["get", "put"], 200) if is_ok(op) or op["request"]["type"] == "put"]
    puts = [op for op in ops if op["request"]["type"] == "put" and is_ok(op)]
    if not puts:
        return "No write is confirmed yet."
    key = puts[-1]["request"]["key"]
    read: dict = {}
    writes, replaced = [], []
    for op in [op for op in ops if op["request"]["key"] == key]:
        if op["request"]["type"] == "get":
            read[op["client"]] = op["response"]["values"]
        elif not is_ok(op):
            # A write can replace the values that its client had read, even if its response never arrives.
            replaced += read.get(op["client"], [])
        else:
            writes.append((op["request"]["value"], op["node"], read.get(op["client"], [])))
    stored = [version for state in running_and_crashed(run).values() for version in state.get("table", {}).get(key, [])]
    kept = [(version["value"], version["node"]) for version in stored]
    nodes, edges = [], []
    for value, name, _ in writes[-6:]:
        later = [f"{other} {at}" for other, at, seen in writes[-6:] if value in seen]
        edges += [[f"{value} {name}", id] for id in later]
        tone = "faded" if later else "solid" if (value, name) in kept else "bad"
        if tone == "bad" and value in replaced:
            tone = "faded"
        nodes.append({"id": f"{value} {name}", "label": value, "note": "lost" if tone == "bad" else f"at {name}", "tone": tone})
    note = "An arrow leads to a write whose client had read the value."
    return {"kind": "graph", "title": f"Last writes of {key}", "nodes": nodes, "edges": edges, "note": note, "changes": False}
