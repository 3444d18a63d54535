# Pictures of queues and logs: where each message is, and how far its consumers have come.
from lib.call_pictures import arrived_calls, arrows, bar, calls, end_of, is_ok, numbered, operations, records_of, result
from lib.call_pictures import state_of, strip, waterfall
from lib.drawing import Run, unless_down
from lib.run_queries import delivered, has_crashed_since, last_delivered, of_type, response_to, started_at


def journal(run: Run) -> list[dict]:
    """Draws the queue in memory above the journal from which a restart rebuilds it."""
    records = []
    for record in records_of(run.files("n1").get("journal", b"")):
        is_added = record.get("op") == "enqueue"
        records.append({"label": record.get("value"), "note": "enqueue"} if is_added else {"label": "dequeue", "tone": "dashed"})
    note = "" if records else "The journal is empty."
    queue = {"kind": "cells", "title": "Queue in memory", "rows": {"waiting": state_of(run, "n1").get("waiting", [])}}
    return [
        {**queue, "slots": 4, "ends": ["out next", "newest"]},
        {"kind": "logs", "title": "Journal on disk", "rows": {"journal": records}, "unit": "record", "note": note},
    ]


def message_item(run: Run, message: dict) -> dict:
    """A message of the queue, which is dashed while it is hidden. No event ends that, so its note gives the time."""
    is_hidden = run.clock("n1") < message["visible_at"] and not message["dead"]
    until = f"until {started_at(run, 'n1') + message['visible_at']:,.0f} ms"
    note = "dead" if message["dead"] else until if is_hidden else "visible"
    return {"id": message["id"], "label": message["value"], "note": note, "tone": "dashed" if is_hidden else None}


def deliveries(run: Run) -> dict:
    """Draws each delivery until its acknowledgement or its timeout."""
    acks = {op["request"]["receipt"]: op["start"] for op in operations(run, "ack", 12) if is_ok(op)}
    rows: dict = {}
    for op in [op for op in operations(run, "dequeue", 6) if is_ok(op)]:
        value, acked_at = result(op, "value"), acks.get(result(op, "receipt"))
        if value is None:
            item = {"label": "nothing", "tone": "faded"}
        elif acked_at is not None:
            item = {"label": f"{value}, acknowledged", "to": acked_at, "tone": "solid"}
        else:
            is_over = run.now >= op["start"] + 1000
            item = {"label": f"{value}, timed out" if is_over else value, "to": op["start"] + 1000}
            item["tone"] = "faded" if is_over else "dashed"
        rows.setdefault(op["client"], []).append({**item, "from": op["start"]})
    return waterfall("Deliveries and timeouts, as the consumers see them", rows, lines={"last event": run.now})


@unless_down("n1")
def visibility(run: Run) -> list[dict]:
    """Draws the queue with its hidden messages, and the last deliveries."""
    row = [message_item(run, message) for message in state_of(run, "n1").get("messages", {}).values()]
    queue = {"kind": "cells", "title": "Messages at the broker", "rows": {"queue": row}, "slots": 4}
    return [{**queue, "note": "A dashed message is hidden until the time in its cell."}, deliveries(run)]


@unless_down("n1")
def dead_letters(run: Run) -> list[dict]:
    """Draws the queue and the dead letters with their counts of deliveries."""
    rows: dict = {"queue": [], "dead letters": []}
    hidden = []
    for message in state_of(run, "n1").get("messages", {}).values():
        item = message_item(run, message)
        if item["tone"] == "dashed":
            hidden.append(f"{item['label']} {item['note']}")
        rows["dead letters" if message["dead"] else "queue"].append({**item, "note": f"{message['deliveries']} of 5"})
    taken = []
    for number, op in numbered(run, "dequeue", 20):
        if result(op, "value") is not None:
            taken.append({"id": number, "label": result(op, "value"), "note": f"{op['start']:,.0f} ms"})
    queues = {"kind": "cells", "title": "Messages and their counts of deliveries", "rows": rows, "slots": 3}
    queues["note"] = f"Hidden: {', '.join(hidden)}." if hidden else ""
    return [queues, strip("Last deliveries", taken, 6)]


def payment_label(body: dict) -> str | None:
    """A short text for the messages of a payment."""
    values = body.get("values") or body.get("set") or {}
    parts = [str(value) if key.startswith("balance") else "marker" for key, value in values.items() if value is not None]
    labels = {"read_ok": "read " + " + ".join(parts), "write": "write " + " + ".join(parts), "error": "refused"}
    return {**labels, "payment": f"pay {body.get('amount')}", "payment_ok": "ack"}.get(body["type"])


def payments(run: Run) -> dict:
    """Draws the messages of the last payments, and the database that they leave."""
    stored = {"balance/a": 0}
    for call in arrived_calls(run, ["write"], 600):
        request = call["request"]
        expected = (request.get("expect") or {}).items()
        # The writer may crash before the response, so the condition decides whether the write has happened.
        is_accepted = all([stored.get(key, 0 if key.startswith("balance") else None) == value for key, value in expected])
        if is_ok(call) or call["response"] is None and is_accepted:
            stored.update(request.get("set", {}))
    balances = [f"{key} = {value}" for key, value in stored.items() if key.startswith("balance")]
    markers = [key for key in stored if not key.startswith("balance")]
    note = f"Database: {', '.join(balances + markers[-3:])}"
    return {**arrows(run, "Order of the messages", ["broker", "n1", "n2", "db"], payment_label, 7), "note": note}


def outbox(run: Run) -> dict:
    """Draws the way of each order's event. An order is wrong if its event is nowhere."""
    state = run.nodes.get("n2") or run.crashed.get("n2") or {}
    pending = [event.get("order_id") for event in state.get("outbox", [])]
    sent = [message["body"]["value"].get("order_id") for message in delivered(run, "enqueue")]
    rows: dict = {"orders": [], "outbox": [{"id": f"event {name}", "label": name, "note": "event"} for name in pending]}
    for order in state.get("orders", []):
        is_lost = order["id"] not in pending + sent
        rows["orders"].append({"label": order["id"], "note": "no event" if is_lost else "order", "tone": "bad" if is_lost else None})
    rows["broker"] = []
    for index, name in enumerate(sent):
        item = {"id": f"sent {index}", "label": name, "note": "copy" if name in sent[:index] else "event"}
        rows["broker"].append({**item, "tone": "solid"})
    notes = {"orders": "on n2", "outbox": "on n2", "broker": "n1"}
    return {"kind": "cells", "title": "Orders and their events", "rows": rows, "notes": notes, "slots": 4}


def offset_logs(title: str, rows: dict) -> dict:
    """Logs whose positions are offsets."""
    return {"kind": "logs", "title": title, "rows": rows, "first": 0, "unit": "offset"}


@unless_down("n1")
def partitions(run: Run) -> dict:
    """Draws each log with the groups' committed offsets, and what each consumer's last poll returned."""
    state, rows, first = state_of(run, "n1"), {}, {}
    for key in sorted({op["request"]["key"] for op in operations(run, "send", 50)}):
        rows[key], first[key] = [], 0
        for offset, value in enumerate(state.get("logs", {}).get(key, [])):
            groups = [group or "committed" for group, offsets in state.get("committed", {}).items() if offsets.get(key) == offset]
            rows[key].append({"label": value, "note": ", ".join(groups), "tone": "solid"})
    for op in operations(run, "poll", 4):
        for key, batch in result(op, "msgs", {}).items():
            name = f"{op['client']} polled {key}"
            rows[name], first[name] = [value for _, value in batch], batch[0][0] if batch else 0
    notes = {key: "log" for key in state.get("logs", {})}
    return {**offset_logs("Logs, and each consumer's last poll", rows), "first": first, "notes": notes}


def committed_offset(run: Run) -> int:
    """The last offset of p0 that the broker was asked to commit."""
    return last_delivered(run, "commit_offsets").get("offsets", {}).get("p0", -1)


def appended(run: Run) -> list:
    """The messages that the broker has appended, even if the producer hasn't got the response."""
    log: list = []
    for message in delivered(run, "send"):
        offset = response_to(message).get("offset")
        if offset is not None:
            log = log[:offset] if offset < len(log) else log
            log.append(message["body"]["msg"])
    return log


def commit_note(offset: int) -> str:
    """A sentence about the committed offset."""
    return f"The committed offset is {offset}." if offset >= 0 else "No offset is committed."


def emails(run: Run) -> dict:
    """Draws the log up to the committed offset, and how often each message was processed."""
    values = appended(run)
    counts: dict = {}
    for message in run.messages:
        if message["dest"] == "mailer" and message["arrived"] is not None:
            counts[message["body"]["value"]] = counts.get(message["body"]["value"], 0) + 1
    done = max([offset + 1 for offset, value in enumerate(values) if value in counts], default=0)
    first, committed = max(0, done - 9), committed_offset(run)
    shown = list(enumerate(values))[first:first + 12]
    rows = {"p0": [{"label": value, "tone": "solid" if offset <= committed else "dashed"} for offset, value in shown], "emails": []}
    for _, value in shown[:done - first]:
        count = counts.get(value, 0)
        rows["emails"].append({"label": f"{count}×", "tone": "bad" if count == 0 else "marked" if count > 1 else None})
    return {**offset_logs("Messages, and the emails sent for each", rows), "first": first, "note": commit_note(committed)}


@unless_down("n1")
def assignments(run: Run) -> dict:
    """Draws the partitions of each member. A partition with two owners in a group is wrong."""
    rows, notes = {}, {}
    for name, group in state_of(run, "n1").get("groups", {}).items():
        owned = [partition for share in group["assignment"].values() for partition in share]
        for member, share in group["assignment"].items():
            silence = run.clock("n1") - group["last_seen"].get(member, 0)
            rows[member], notes[member] = [], f"{name}, silent" if silence > 400 else name
            for partition in share:
                is_shared = owned.count(partition) > 1
                item = {"id": f"{member if is_shared else name} {partition}", "label": partition}
                rows[member].append({**item, "tone": "bad"} if is_shared else {**item, "color": partition})
    return {"kind": "cells", "title": "Partitions that n1 has assigned to each member", "rows": rows, "notes": notes}


def long_polls(run: Run) -> dict:
    """Draws how long each request waits at the broker, and when messages arrive."""
    polls, rows = operations(run, "dequeue", 8), {}
    since = polls[0]["start"] if polls else 0
    arrivals = [op for op in operations(run, "enqueue", 8) if op["start"] >= since and is_ok(op)]
    rows["messages"] = [{"label": op["request"]["value"], "from": op["start"]} for op in arrivals]
    for op in polls:
        value = result(op, "value")
        label = "waits" if op["response"] is None else "gets nothing" if value is None else f"gets {value}"
        rows.setdefault(op["client"], []).append(bar(run, op, label, "faded" if value is None else "solid"))
    return waterfall("Requests that wait for a message", rows)


def congestion_windows(run: Run) -> dict:
    """Draws the window of each producer over time."""
    values = {name: round(state["window"], 1) for name, state in sorted(run.nodes.items()) if "window" in state}
    return {"kind": "chart", "title": "Congestion window", "values": values, "unit": "messages"}


def update_state(run: Run, update: dict) -> str:
    """The state of an update that has arrived. A failed one counts as running if n2 can retry it."""
    reply = update["reply"]
    if not reply:
        return "unknown" if has_crashed_since(run, update["dest"], update["arrived"]) else "running"
    if reply["body"].get("type") == "update_ok":
        return "finished"
    return "failed" if reply["lost"] or has_crashed_since(run, "n2", update["sent"]) else "running"


def workers(run: Run) -> list[dict]:
    """Draws the state of each offset, and the updates of each key. Updates of one key must not overlap."""
    keys = [msg[0] for msg in appended(run)]
    states, rows, previous = {}, {}, {}
    start = run.now - run.clock("n2") - 1 if "n2" in run.nodes else run.now
    for message in of_type(run, "update"):
        offset = message["body"]["offset"]
        if message["arrived"] is not None and states.get(offset) != "finished":
            states[offset] = update_state(run, message)
        elif message["lost"] and states.get(offset) != "finished":
            states[offset] = "lost"
    for call in calls(run, ["update"], 600):
        offset, key = call["request"]["offset"], call["request"]["key"]
        earlier = previous.get(key)
        is_interrupted = call["end"] is None and has_crashed_since(run, call["node"], call["arrived"])
        previous[key] = None if is_interrupted or call["lost"] or call["response_lost"] is not None else call
        is_overlapping = earlier and end_of(run, earlier) > call["start"] and earlier["start"] >= start
        label = f"{offset} failed" if result(call, "type") == "error" else offset
        if call["start"] >= start:
            rows.setdefault(key, []).append(bar(run, call, label, "bad" if is_overlapping else None))
    committed, log = committed_offset(run), []
    for offset, key in enumerate(keys):
        state = states.get(offset, "queued")
        tone = "solid" if offset <= committed else None if state == "finished" else "dashed"
        tone = "marked" if offset == committed + 1 and state == "running" else tone
        log.append({"label": key, "note": state, "tone": "bad" if offset <= committed and state != "finished" else tone})
    updates = waterfall("Updates by key, with their offsets", {key: row[-6:] for key, row in rows.items()})
    return [{**offset_logs("Messages of the partition", {"p0": log}), "note": commit_note(committed)}, updates]


@unless_down("n1")
def transactions(run: Run) -> dict:
    """Draws the records of each log with the states of their transactions."""
    rows, stable = {}, []
    for key, records in state_of(run, "n1").get("logs", {}).items():
        states = [record["transaction"]["state"] for record in records]
        tones = {"committed": "solid", "open": "dashed", "aborted": "faded"}
        values = [str(record["value"]).removeprefix("invoice for ") for record in records]
        rows[key] = [{"label": value, "note": state, "tone": tones.get(state, "bad")} for value, state in zip(values, states)]
        stable.append(f"{(states + ['open']).index('open')} in {key}")
    note = f"The last stable offset is {' and '.join(stable)}." if stable else ""
    for op in [op for op in run.operations[-1:] if op["request"]["type"] == "poll" and is_ok(op)]:
        offsets = ", ".join([str(offset) for offset, _ in result(op, "msgs")])
        note += f" A poll of {op['request']['key']} has returned {offsets or 'nothing'}."
    return {**offset_logs("Records and their transactions", rows), "note": note}
