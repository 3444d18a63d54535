# Pictures of counters in a shared store, and of the replicas of CRDTs.
from lib.call_pictures import is_ok, response_type, timeline
from lib.drawing import Run, unless_down
from lib.replica_pictures import running, started_at
from lib.run_queries import down, of_type, recent_operations, response_to, running_and_crashed, variables, with_replies


def store_label(message: dict) -> str:
    """A short form of a request to a key-value store, or of its response."""

    def number(name: str) -> object:
        value = message["body"].get(name)
        return value.get("sum") if isinstance(value, dict) else value

    kind = message["body"].get("type")
    if kind == "cas":
        return f"cas {number('from')}→{number('to')}"
    if kind == "write":
        return f"write {number('value')}" if message["body"].get("key") in ["total", "pages"] else "barrier"
    return str(number("value")) if kind == "read_ok" else "ok" if kind in ["cas_ok", "write_ok"] else response_type(message["body"])


def store_requests(run: Run) -> dict:
    """Draws the last requests of the nodes to the store."""
    states = running_and_crashed(run)
    requests = [request for request in of_type(run, "read", "write", "cas")[-40:] if request["src"] in states][-6:]
    names = sorted({request["src"] for request in requests})
    # The store stands between the first two nodes, so that their arrows don't cross.
    names = names[:1] + [request["dest"] for request in requests[:1]] + names[1:]
    return timeline(run, "Requests to the store", with_replies(requests), store_label, names)


def votes(run: Run) -> dict:
    """Draws how many votes were acknowledged, and what the last read returned."""
    ops = [op for op in recent_operations(run, ["add", "read"], 200) if is_ok(op) and op["node"] != "seq-kv"]
    adds = [op for op in ops if op["request"]["type"] == "add"]
    rows = {}
    for op in [op for op in ops if op["request"]["type"] == "read"][-5:]:
        least = sum([add["request"]["delta"] for add in adds if add["end"] <= op["start"]])
        value = op["response"].get("value")
        fresh = isinstance(value, int) and value >= least
        result = {"label": str(value), "note": "" if fresh else "stale", "tone": "solid" if fresh else "bad"}
        rows[f"{op['node']} at {op['start']:,.0f} ms"] = {"acknowledged before": least, "read returns": result}
    return {"kind": "table", "title": "Last reads of the votes", "rows": rows, "columns": ["acknowledged before", "read returns"]}


def entries(run: Run) -> dict:
    """Draws the entries of each replica of a G-Counter or PN-Counter, with the node's own entries filled."""
    rows, columns = {}, set()
    for name, state in running_and_crashed(run).items():
        row, total = {}, 0
        for variable, prefix, sign in [("counts", "entry ", 1), ("plus", "+", 1), ("minus", "−", -1)]:
            for owner, count in state.get(variable, {}).items():
                row[f"{prefix}{owner}"] = {"label": count, "tone": "solid" if owner == name else None}
                total += sign * count
        columns.update(list(row))
        rows[name] = {**row, "value": total}
    added = sum([op["request"]["delta"] for op in recent_operations(run, ["add"], len(run.operations)) if is_ok(op)])
    note = f"A node's own entries are filled. The confirmed adds make {added}."
    return {
        "kind": "table",
        "title": "Each row is one replica",
        "rows": rows,
        "columns": sorted(columns) + ["value"],
        "note": note,
        "notes": down(run),
    }


def numbers(run: Run) -> dict:
    """Draws the number of each node over time."""
    values = {name: min(state.get("number", 0), 10**9) for name, state in running(run).items()}
    chosen = next((state["chosen"] for state in running_and_crashed(run).values() if state.get("chosen")), None)
    return {
        "kind": "chart",
        "title": "The number at each node",
        "values": values,
        "note": f"Merge function: {chosen or 'none yet'}",
    }


def tags(run: Run) -> dict:
    """Draws up to five tags of an OR-Set at each replica, each with its element or its tombstone."""
    states = running_and_crashed(run)
    known = {tag for state in states.values() for tag in list(state.get("adds", {}))[-20:] + list(state.get("removed", []))}
    columns = {f"tag {str(tag)[:4]}": tag for tag in sorted(known, key=str)[:5]}
    rows: dict = {name: {} for name in states}
    for name, state in states.items():
        for column, tag in columns.items():
            element, is_removed = state.get("adds", {}).get(tag), tag in state.get("removed", [])
            if element is not None:
                label = " × ".join([str(part) for part in element]) if isinstance(element, (list, tuple)) else str(element)
                rows[name][column] = {"label": label, "tone": "bad" if is_removed else None}
            elif is_removed:
                rows[name][column] = {"label": "tombstone", "tone": "faded"}
    note: object = ""
    for op in recent_operations(run, ["add", "remove", "put_in", "take_out"], 30)[-1:]:
        body = op["request"]
        note = f"Last request: {body['type']} {body.get('element', body.get('item'))}, at {op['node']}."
        kept = states.get(op["node"], {}).get("adds", {}).values()
        if body["type"] == "remove" and is_ok(op) and body.get("element") in list(kept):
            note = {"label": f"{op['node']} has confirmed the remove of {body['element']}, and has a tag for it.", "tone": "marked"}
    title = "Tags at each replica"
    return {"kind": "table", "title": title, "rows": rows, "columns": list(columns), "note": note, "notes": down(run)}


@unless_down("n1")
def delta_buffer(run: Run) -> list:
    """Draws which of n1's last deltas each peer has acknowledged, and how much n1 has last sent to it."""
    state = run.nodes.get("n1", {})
    buffer, acked = state.get("buffer", {}), state.get("acked", {})
    numbers = sorted(buffer)[-6:]
    cells = ["add" if buffer[number].get("adds") else "remove" for number in numbers]
    sizes = {f"to {peer}": 0 for peer in acked}
    for message in run.messages[-100:]:
        if message["src"] == "n1" and message["body"].get("type") == "delta":
            sizes[f"to {message['dest']}"] = sum([len(part) for part in message["body"].get("state").values()])
    log = {"kind": "logs", "title": "Deltas of n1, filled once acknowledged", "rows": {peer: cells for peer in acked}}
    return [
        {**log, "first": min(numbers, default=1), "commit": acked, "unit": "number"},
        {"kind": "chart", "title": "Size of the last message that n1 has sent", "bars": sizes, "unit": "tags"},
    ]


def tombstones(run: Run) -> dict:
    """Draws the cards and tombstones of each node, and marks cards that are back where they were removed."""
    removals = [(op["node"], op["request"]["element"]) for op in recent_operations(run, ["remove"]) if is_ok(op)]
    rows = {}
    for name, state in running(run).items():
        cards = [
            {"label": card, "tone": "bad" if (name, card) in removals else None}
            for card in sorted(state.get("adds", {}).values())
        ]
        kept = [
            {"label": "tombstone", "note": f"no. {entry[1]} of {entry[0]}", "tone": "faded"}
            for entry in state.get("tombstones", {}).values()
        ]
        rows[name] = kept + cards
    return {"kind": "cells", "title": "Tombstones and valid cards", "rows": rows}


def characters(run: Run) -> dict:
    """Draws each node's list of characters, with the counter of each ID and a colour for its node."""
    rows, notes = {}, {}
    for name, state in running(run).items():
        rows[name] = [
            {
                "id": f"{name} {char['id']}",
                "label": char["letter"].replace(" ", "_"),
                "note": str(char["id"][0]),
                "color": char["id"][1],
                "tone": "faded" if char["deleted"] else None,
            }
            for char in state.get("chars", [])[1:]
        ]
        if state.get("waiting"):
            notes[name] = f"{len(state['waiting'])} wait"
    note = "Numbers are the counters of the IDs. Each colour is one author."
    return {"kind": "cells", "title": "Characters at each node", "rows": rows, "notes": notes, "note": note, "changes": False}


def rights(run: Run) -> dict:
    """Draws each node's rights as that node knows them, and marks a node that has sold more than it may."""
    rows = {}
    for name, state in running_and_crashed(run).items():
        granted, sold = state.get("granted", {}), state.get("sold", {}).get(name, 0)
        received, given = sum([row.get(name, 0) for row in granted.values()]), sum(granted.get(name, {}).values())
        left = 10 + received - given - sold
        rows[name] = {"share": 10, "received": received, "given": given, "sold": sold}
        rows[name]["rights"] = {"label": left, "tone": "bad" if left < 0 else "solid"}
    # A restart makes an office forget its sales, so the total comes from the responses.
    sales = [request for request in of_type(run, "buy") if response_to(request).get("type") == "buy_ok"]
    total = sum([request["body"]["count"] for request in sales])
    note = f"{total} of 30 tickets are sold."
    if any([started_at(run, name) > 0 for name in run.nodes]):
        note += " Each row is what that office knows."
    return {"kind": "table", "title": "Rights of each ticket office", "rows": rows, "note": note, "notes": down(run)}


def features(run: Run) -> dict:
    """Draws the method of each feature with each node's last response, or else the last counterexample."""
    for op in [op for op in recent_operations(run, ["test"], 2) if is_ok(op)][-1:]:
        found = op["response"].get("conflict")
        parts = {name: part for name, part in zip(["shared", "left", "right"], found)} if isinstance(found, list) else {}
        return {
            "kind": "cells",
            "title": "Last counterexample",
            "rows": parts,
            "slots": 2,
            "note": "" if parts else "None was found.",
        }
    rows: dict = {}
    accepted: dict = {}
    for op in [op for op in recent_operations(run, ["submit"]) if op["response"]]:
        feature, request = op["request"]["feature"], op["request"]["request"]
        row = rows.setdefault(feature, {})
        row["method"] = variables(run, op["node"]).get("method", {}).get(feature, "")
        row[op["node"]] = {"label": request, "note": "accepted" if is_ok(op) else response_type(op["response"]), "tone": "faded"}
        if is_ok(op):
            row[op["node"]]["tone"] = "solid"
            accepted.setdefault(feature, []).append(request)
    for feature, conflict in [
        ("seat", ["book", "book"]),
        ("vouchers", ["issue", "redeem", "redeem"]),
        ("show", ["cancel", "sell"]),
    ]:
        if accepted.get(feature) == conflict and "n1" in rows[feature] and "n2" in rows[feature]:
            rows[feature]["n1"]["tone"] = rows[feature]["n2"]["tone"] = "bad"
    return {"kind": "table", "title": "Last request for each feature", "rows": rows, "columns": ["method", "n1", "n2"]}
