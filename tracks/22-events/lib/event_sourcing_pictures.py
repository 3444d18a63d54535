"""Pictures of event streams, and of the models that nodes compute from them."""
import json

from lib.drawing import Run, sequence, unless_down
from lib.replica_pictures import run_time
from lib.run_queries import counted, delivered, has_crashed_since, last_body, last_exchange, lines_of, of_type, response_to, variables

SIGNS = {"Deposited": 1, "Withdrawn": -1, "FeeCharged": -1}
SERVICES = ["stock", "payment", "shipping"]
EXPECTED_NAMES = {-1: "NO_STREAM", -2: "ANY", -4: "STREAM_EXISTS"}


def event_log(run: Run) -> list[dict]:
    """Returns the events of all streams, in the order of their positions."""
    stored: dict[int, dict] = {}
    for message in of_type(run, "append"):
        body, response = message["body"], response_to(message)
        if "position" in response and response["position"] not in stored:
            for back, event in enumerate(reversed(body["events"])):
                place = {"stream": body["stream"], "revision": response["revision"] - back, "position": response["position"] - back}
                stored[place["position"]] = {**event, **place}
    return [stored[position] for position in sorted(stored)]


def open_requests(run: Run, kind: str) -> list[dict]:
    """Returns the recent requests of this type on which a node still works. A crash ends that work."""
    waiting = [request for request in delivered(run, kind)[-20:] if not request["reply"] and request["dest"] in run.nodes]
    return [request for request in waiting if request["arrived"] >= run_time(run, request["dest"], 0)]


def stream_of(run: Run, name: str) -> list[dict]:
    """Returns the events of one stream."""
    return [event for event in event_log(run) if event["stream"] == name]


def stream_with_totals(name: str, events: list[dict], total_name: str, totals: list) -> dict:
    """Draws the end of a stream, with an item under each event for the state after it."""
    items = [
        {"label": event["type"], "note": event["data"].get("amount", event["data"].get("count", event["data"].get("order"))), "color": event["type"]}
        for event in events[-5:]
    ]
    rows = {"event": items, total_name: totals[-5:]}
    return {"kind": "logs", "title": f"The stream {name}", "rows": rows, "first": max(len(events) - 5, 0), "unit": "revision"}


def balances_after(events: list[dict]) -> list[int]:
    """Returns the balance after each event."""
    balances = [0]
    for event in events:
        balances.append(balances[-1] + SIGNS.get(event["type"], 0) * event["data"].get("amount", 0))
    return balances[1:]


def replay(run: Run) -> dict:
    """Draws an account's events with the balance after each, and the balance that a node reported last."""
    request, response = last_exchange(run, "balance")
    name, until = request.get("account", "account-1"), request.get("until")
    events = stream_of(run, name)[: None if until is None else until + 1]
    balances, note = balances_after(events), None
    # A later append makes the response old, but not wrong.
    latest = of_type(run, "append")[-1:] + of_type(run, "balance")[-1:]
    if request and latest[-1]["reply"] and latest[0]["sent"] <= latest[-1]["sent"]:
        is_right = response.get("balance") == ([0] + balances)[-1]
        note = {"label": f"A node reports the balance {response.get('balance')}.", "tone": None if is_right else "bad"}
    return {**stream_with_totals(name, events, "balance", balances), "note": note}


def account(run: Run) -> dict:
    """Draws the account of the latest append, where a balance below 0 is wrong."""
    name = last_body(run, "append").get("stream", "account-1")
    events = stream_of(run, name)
    balances = [{"label": balance, "tone": "bad" if balance < 0 else None} for balance in balances_after(events)]
    request, response = last_exchange(run, "append")
    return {**stream_with_totals(name, events, "balance", balances), "note": pending_note(run) or conflict_note(request, response)}


def pending_note(run: Run) -> str | None:
    """Describes the nodes' latest appends that have no response yet."""
    pending = [message for message in of_type(run, "append")[-2:] if message["src"][0] == "n" and not message["reply"] and not message["lost"]]
    parts = []
    for message in pending:
        if any([has_crashed_since(run, message[end], message["sent"]) for end in ("src", "dest")]):
            continue
        body, expected = message["body"], message["body"].get("expected", -2)
        parts += [f"{message['src']} appends {event['type']}, expected {EXPECTED_NAMES.get(expected, expected)}." for event in body["events"][:1]]
    return " ".join(parts) or None


def conflict_note(request: dict, response: dict) -> str | None:
    """Returns a sentence about an append if the store refused it."""
    expected = EXPECTED_NAMES.get(request.get("expected", -2), f"revision {request.get('expected')}")
    return f"Conflict: an append expected {expected}, but found {response.get('actual')}." if response.get("code") == 22 else None


def store_label(message: dict) -> dict:
    """Returns the item for a request to the store, or for its response."""
    body = message["body"]
    if body["type"] == "append":
        return {"label": f"append, expected {body.get('expected')}"}
    if body["type"] == "read_stream_ok":
        return {"label": f"balance {([0] + balances_after(body['events']))[-1]}"}
    return {"label": "conflict", "color": "red"} if body["type"] == "error" else {"label": "ok", "color": "green"}


def racing_appends(run: Run) -> dict:
    """Draws what the nodes load from the store, and their appends."""
    recent = [message for message in run.messages[-40:] if "store" in (message["src"], message["dest"]) and "c" not in (message["src"][0], message["dest"][0])]
    chosen = [message for message in recent if message["body"]["type"] != "read_stream" and message["body"].get("events") != []]
    picture = sequence(run, chosen, store_label, "Two withdrawals of 80")
    return {**picture, "rows": {"n1": [], "store": [], "n2": []}}


def streams(run: Run) -> dict:
    """Draws the store's streams, and the revision that each batch expected."""
    state, rows, first, commit = variables(run), {}, {}, {}
    appends = [message for message in delivered(run, "append")[-60:] if message["body"]["events"]]
    expected = {message["body"]["events"][0]["id"]: message["body"].get("expected", -2) for message in appends}
    for name, events in state.get("streams", {}).items():
        rows[name], first[name] = [], max(len(events) - 20, 0)
        commit[name] = len([event for event in events if event["position"] <= state.get("durable", 0)]) - 1
        for event in events[-20:]:
            wanted = expected.get(event["id"])
            item = {"label": event["id"], "note": None if wanted is None else EXPECTED_NAMES.get(wanted, f"expected {wanted}")}
            is_stale = wanted is not None and wanted >= -1 and wanted != event["revision"] - 1
            rows[name].append({**item, "tone": "bad"} if is_stale else item)
    request, response = last_exchange(run, "append")
    is_synced = all([commit[name] + 1 == first[name] + len(rows[name]) for name in rows])
    unsynced = "Dashed events aren't synced yet." if "n1" in run.nodes else "Dashed events weren't synced before the crash."
    note = conflict_note(request, response) or (None if is_synced else unsynced)
    return {"kind": "logs", "title": "Events by stream", "rows": rows, "first": first, "commit": commit, "unit": "revision", "note": note}


def progress(title: str, positions: dict[str, int]) -> dict:
    """Draws how far into the log each row reaches."""
    rows = {name: [{"id": name, "label": f"up to {end}", "from": 0, "to": end, "color": name}] if end else [] for name, end in positions.items()}
    return {"kind": "intervals", "title": title, "rows": rows, "unit": "events"}


def projection(run: Run) -> dict:
    """Draws the positions of the read model and its checkpoint, and compares its totals with the log."""
    state, log = run.nodes.get("n1", {}), event_log(run)
    position, total = state.get("position", 0), sum(state.get("totals", {}).values())
    right = sum([event["data"]["amount"] for event in log[:position] if event["type"] == "Deposited"])
    note = {"label": f"Sum of the totals: {total:,}. Deposits up to position {position}: {right:,}.", "tone": None if total == right else "bad"}
    positions = {"log": len(log), "read model": position, "checkpoint": variables(run).get("checkpoint", 0)}
    return {**progress("Positions in the log", positions), "note": note if state else "n1 is down."}


@unless_down("n1")
def rebuild(run: Run) -> dict:
    """Draws the positions of the live model, and of the model that a rebuild fills."""
    live, calls = variables(run).get("live", {}), delivered(run, "rebuild")[-1:]
    positions = {"log": len(event_log(run)), "live model": live.get("position", 0)}
    notes = {"live model": f"version {live.get('version', 1)}"}
    if calls and calls[0] in open_requests(run, "rebuild"):
        reads = [read for read in of_type(run, "read_all")[-20:] if "max_count" in read["body"] and read["sent"] >= calls[0]["sent"]]
        positions["new model"] = reads[-1]["body"]["after"] if reads else 0
        notes["new model"] = f"version {calls[0]['body']['version']}"
    is_reset = live.get("version", 1) > 1 and not positions["live model"] and positions["log"] > 0
    note = {"label": "The live model is empty, so reports miss all events.", "tone": "bad"} if is_reset else None
    return {**progress("Positions in the log", positions), "notes": notes, "note": note}


def lagging_models(run: Run) -> dict:
    """Draws the events that each read model includes, and the positions for which queries wait."""
    log, queries = event_log(run), open_requests(run, "query")
    start, rows, notes, note = max(len(log) - 6, 0), {}, {}, None
    items = [{"label": f"+{event['data'].get('amount')}", "note": event["stream"], "color": event["stream"]} for event in log[start:]]
    for name, state in sorted(run.nodes.items()):
        rows[name] = items[: max(state.get("position", 0) - start, 0)]
        waiting = [query["body"].get("min_position", 0) for query in queries if query["dest"] == name and run.now - query["sent"] < 1200]
        if waiting and max(waiting) > state.get("position", 0):
            notes[name] = f"waits for {max(waiting)}"
    request, response = last_exchange(run, "query")
    if "position" in response:
        needed, position, balance = request.get("min_position", 0), response["position"], response.get("balance")
        right = ([0] + balances_after([event for event in log[:position] if event["stream"] == request["account"]]))[-1]
        label = f"A query of {request['account']} for position {needed} returned the balance {balance} at position {position}."
        label += "" if balance == right else f" The balance there is {right}."
        note = {"label": label, "tone": "bad" if position < needed or balance != right else None}
    rows = {"store": items, **rows}
    return {"kind": "logs", "title": "Deposits in the store and in read models", "rows": rows, "notes": notes, "first": start + 1, "unit": "position", "note": note}


def sagas(run: Run) -> dict:
    """Draws the last event of each order, and what each service has done for it."""
    types, rows = {}, {}
    for event in event_log(run):
        types.setdefault(event["stream"], []).append(event["type"])
    for name, history in list(types.items())[-5:]:
        is_wrong = "Completed" in history and "Cancelling" in history
        rows[name] = {"last event": {"label": history[-1], "tone": "bad" if is_wrong else None}}
    for message in [message for message in of_type(run, "do", "undo") if not message["lost"]]:
        row, result = rows.get(message["body"].get("order"), {}), response_to(message).get("type")
        if result is None:
            row.setdefault(message["dest"], {"label": "unknown", "tone": "dashed"})
        elif result == "do_ok":
            is_left = row.get("last event", {}).get("label") == "Cancelled"
            row[message["dest"]] = {"label": "done", "color": "green", "tone": "bad" if is_left else None}
        else:
            row[message["dest"]] = {"label": "undone", "color": "purple"} if result == "undo_ok" else {"label": "refused", "color": "orange"}
    return {"kind": "table", "title": "Orders and their steps", "rows": rows, "columns": ["last event"] + SERVICES, "note": pending_note(run)}


def saga_messages(run: Run) -> dict:
    """Draws the calls of services and the appends, without the responses that confirm them."""

    def label(message: dict) -> dict:
        body = message["body"]
        if body["type"] == "append":
            return {"label": body["events"][0]["type"]}
        return {"label": body["type"], "color": "green" if body["type"] == "do" else "purple"} if "order" in body else store_label(message)

    chosen = [message for message in run.messages if message["body"]["type"] in ("do", "undo", "append", "error")][1:]
    picture = sequence(run, chosen, label, "A saga that its customer cancels")
    return {**picture, "rows": {name: [] for name in ["c1", "store", "n1"] + SERVICES}}


def shop(run: Run) -> dict:
    """Draws the stream of the item that changed last, with the free pieces after each event."""
    name = last_body(run, "append").get("stream", "lamp")
    events, free, totals = stream_of(run, name), 0, []
    for event in events:
        free += {"Stocked": event["data"].get("count", 0), "Ordered": -1, "Cancelled": 1}.get(event["type"], 0)
        totals.append({"label": free, "tone": "bad" if free < 0 else None})
    available = run.nodes.get("n3", {}).get("available", {}).get(name)
    note = f"The read side on n3 shows {'nothing' if available is None else counted(available, 'free piece')}."
    if "n3" in run.crashed:
        note = "The read side on n3 is down."
    return {**stream_with_totals(name, events, "free", totals), "note": pending_note(run) or note}


def snapshots(run: Run) -> dict:
    """Draws a stream, its snapshots by version, and the events that the latest load has read."""
    names = {event["stream"] for event in event_log(run)}
    loads = [load for load in delivered(run, "balance") if load["body"]["stream"] in names][-1:]
    name = loads[0]["body"]["stream"] if loads else "account-1"
    count, version = len(stream_of(run, name)), variables(run).get("version", 1)
    rows = {"stream": [{"id": "stream", "label": counted(count, "event"), "from": 0, "to": count}], f"version {version}": []}
    for snapshot in [json.loads(line) for line in lines_of(run, "n1", name)[-6:]]:
        point = {"label": f"at {snapshot['revision']}", "from": snapshot["revision"], "tone": "solid" if snapshot["version"] == version else "faded"}
        rows.setdefault(f"version {snapshot['version']}", []).append(point)
    notes = {row: "snapshots" for row in rows if row != "stream"}
    reads = [read for read in of_type(run, "read_stream")[-30:] if loads and read["sent"] >= loads[0]["sent"]]
    pages = [response_to(read).get("events", []) for read in reads if read["reply"] and read["reply"]["arrived"] is not None]
    read = [event["revision"] for page in pages for event in page if event["stream"] == name]
    rows["last load"] = [{"id": "load", "label": f"reads {len(read)}", "from": read[0], "to": read[-1] + 1, "color": "green"}] if read else []
    return {"kind": "intervals", "title": f"Loading {name}", "rows": rows, "notes": notes, "unit": "events"}


def versioned(event: dict) -> dict:
    """Returns the item for an event, with its version and its amounts."""
    data = event["data"]
    amounts = ", ".join([f"{field} {data[field]}" for field in ("euros", "fee", "cents") if field in data])
    version = data.get("version", 1)
    return {"label": f"{event['type']} v{version}", "note": amounts, "color": {1: "orange", 2: "purple", 3: "blue"}.get(version, "pink")}


def upcasts(run: Run) -> dict:
    """Draws the first stored events of a stream beside the events that its statement shows for them."""
    request, response = last_exchange(run, "statement")
    rows = {f"revision {event['revision']}": {"stored": versioned(event)} for event in stream_of(run, request.get("stream", "account-1"))[:4]}
    for event in response.get("events", []):
        row, item = rows.get(f"revision {event.get('revision')}", {}), versioned(event)
        row["and as" if "read as" in row else "read as"] = item if event["data"].get("version") == 3 else {**item, "tone": "bad"}
    note = "The node refused the statement." if response.get("type") == "error" else None
    return {"kind": "table", "title": "Stored events, and how the node reads them", "rows": rows, "note": note}
