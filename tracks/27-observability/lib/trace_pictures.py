# Pictures of traces: their trees, their spans over time, and the way of each span to its store.
from lib.call_pictures import calls, end_of, is_ok, loss, numbered, result, strip, waterfall
from lib.drawing import Run
from lib.replica_pictures import run_time
from lib.run_queries import counted, delivered, last_body, of_type, started_at, variables

# The service behind each type of request, and its depth in the tree of calls.
SERVICES = {"order": ("gateway", 0), "place": ("orders", 1), "reserve": ("stock", 2), "charge": ("billing", 2), "confirm": ("mail", 2)}


def subtree(span: dict, rest: list[dict]) -> dict:
    """The item of a span with its descendants. It takes them out of `rest`, so wrong IDs can't cause a loop."""
    children = [other for other in rest if other.get("parent_id") == span.get("span_id")]
    for child in children:
        rest.remove(child)
    item = {"label": span.get("service"), "note": f"span {str(span.get('span_id'))[:2]}", "color": str(span.get("trace_id"))}
    return {**item, "children": [subtree(child, rest) for child in children]}


def trace_tree(run: Run) -> dict | str:
    """Draws the latest order's spans below their parents, with one colour per trace."""
    collected = [message["body"] for message in of_type(run, "span") if message["arrived"] is not None]
    if not collected:
        return "No span has reached the collector."
    order = collected[-1].get("order")
    spans = [span for span in collected if span.get("order") == order]
    ids, roots, missing = [span.get("span_id") for span in spans], [], []
    for span in spans:
        parent = span.get("parent_id")
        if parent is None:
            roots.append(subtree(span, list(spans)))
        elif parent not in ids and parent not in missing:
            missing.append(parent)
            caller = {"service": "caller", "span_id": parent, "trace_id": span.get("trace_id")}
            roots.append({**subtree(caller, list(spans)), "id": str(parent), "tone": "dashed"})
    traces = {str(span.get("trace_id")) for span in spans}
    note = {"label": f"The spans have {len(traces)} different trace IDs.", "tone": "bad"}
    note = note if len(traces) > 1 else f"All spans have the trace ID {min(traces)[:4]}. IDs are shortened."
    return {"kind": "tree", "title": f"Spans of order {order}", "roots": roots, "note": note}


def span_durations(run: Run) -> dict | str:
    """Draws the latest order's spans from the arrival of each request, with their recorded durations and errors."""
    requests = delivered(run, "order", "place", "reserve", "charge", "confirm")
    if not requests:
        return "No order has arrived."
    last = last_body(run, "span") or requests[0]["body"]
    own = {message["body"]["type"]: message for message in requests if message["body"]["order"] == last.get("order")}
    spans = {message["src"]: message for message in of_type(run, "span") if message["body"].get("order") == last.get("order")}
    rows, notes = {}, {}
    for kind, (service, _) in SERVICES.items():
        if kind not in own:
            continue
        request = own[kind]
        name, began = request["dest"], request["arrived"]
        span = spans[name]["body"] if name in spans else None
        bar = {"label": "running", "from": began, "to": run.now, "tone": "dashed"}
        if span and spans[name]["lost"]:
            bar.update({"label": "span lost", "to": spans[name]["sent"], "tone": "faded"})
        elif span:
            ms, has_failed = span.get("duration_ms"), span.get("status") == "ERROR"
            bar.update({"label": f"ERROR {span.get('error_type')}" if has_failed else span.get("status")})
            bar.update({"to": began + (max(0, ms) if isinstance(ms, (int, float)) else 0), "tone": "marked" if has_failed else None})
            notes[service] = f"{ms} ms"
        elif request["reply"]:
            bar.update({"label": "no span", "to": request["reply"]["sent"], "tone": "bad"})
        elif name in run.crashed or run_time(run, name, 0) > began:
            bar.update({"label": "crashed", "to": began, "tone": "faded"})
        rows[service] = [bar]
    return waterfall(f"Spans of order {last.get('order')}", rows, notes=notes, depths=dict(SERVICES.values()))


def export_queue(run: Run) -> list[dict | str]:
    """Draws the queue of spans, the results of the last batches, and how long the last orders waited."""
    state, batches, sending = variables(run), [], []
    for call in calls(run, ["export"], 60)[-4:]:
        numbers = [span.get("order") if isinstance(span, dict) else span for span in call["request"].get("spans", [])]
        status, rejected = result(call, "status"), result(call, "rejected_spans")
        # After a crash, no timeout ends the wait.
        is_awaited = "n1" in run.nodes and call["start"] >= started_at(run, "n1")
        is_open = status is None and is_awaited and run.now < call["start"] + 100
        sending += numbers if is_open else []
        silence = "on its way" if is_open else "timeout" if is_awaited else "no response"
        note = silence if status is None else f"{rejected} rejected" if rejected else f"status {status}"
        tone = "dashed" if is_open else "solid" if status == 200 else "faded"
        if call["lost"]:
            note, tone = "lost", "faded"
        elif status is None and call["response_lost"] is not None:
            note, tone = "response lost", "faded"
        elif is_open and call["node"] in run.crashed:
            note, tone = "no response", "faded"
        batches.append({"id": call["start"], "label": " ".join([str(number) for number in numbers]), "note": note, "tone": tone})
    most, queue = state.get("MAX_QUEUE", 8), []
    for index, span in enumerate(state.get("queue", [])):
        queue.append({"label": span.get("order"), "tone": "bad" if index >= most else "dashed" if span.get("order") in sending else None})
    waits = []
    for number, order in numbered(run, "order", 6):
        if reason := loss(run, order):
            waits.append({"label": number, "note": reason, "tone": "faded"})
            continue
        ms = end_of(run, order) - order["start"]
        waits.append({"label": number, "note": f"{ms:.0f} ms", "tone": "bad" if ms >= 1 else None})
    picture = {"kind": "cells", "title": "Queue of spans", "rows": {"n1": queue}, "slots": most, "ends": ["oldest", "newest"]}
    picture["note"] = f"n1 has dropped {counted(state.get('dropped', 0), 'span')}" + (" since its restart." if started_at(run, "n1") else ".")
    return [picture if "n1" in run.nodes else "n1 is down.", strip("Last batches", batches), strip("Waits of the last orders", waits)]


def sampled_traces(run: Run) -> dict | str:
    """Draws the spans of the latest traces as waiting, stored or dropped. A stored trace with a hole is wrong."""
    stored = [span for message in delivered(run, "export") for span in message["body"].get("spans", [])]
    missing = [message for message in of_type(run, "export") if message["arrived"] is None]
    lost = [span for message in missing if message["lost"] for span in message["body"].get("spans", [])]
    sending = [span for message in missing if not message["lost"] for span in message["body"].get("spans", [])]
    traces, rows, notes = {}, {}, {}
    for message in delivered(run, "span"):
        traces.setdefault(message["body"]["span"]["trace_id"], []).append(message)
    for trace_id, messages in list(traces.items())[-8:]:
        is_pending = trace_id in run.nodes.get(messages[0]["dest"], {}).get("pending", {})
        is_kept = any([message["body"]["span"] in spans for spans in (stored, sending, lost) for message in messages])
        rows[trace_id], notes[trace_id] = [], "pending" if is_pending else "kept" if is_kept else "dropped"
        # A crash may have come before the decision.
        collector = messages[-1]["dest"]
        is_forgotten = collector in run.crashed or messages[-1]["arrived"] < started_at(run, collector) - 1
        if is_forgotten and not is_pending and not is_kept:
            notes[trace_id] = "not stored"
        for message in messages:
            span = message["body"]["span"]
            is_waiting = is_pending and message["arrived"] >= started_at(run, message["dest"])
            tone = "solid" if span in stored else "dashed" if is_waiting or span in sending else "bad" if is_kept else "faded"
            label = span["service"] + (" ERROR" if span["status"] == "ERROR" else "")
            note = "export lost" if span in lost else f"at {message['arrived']:,.0f} ms"
            rows[trace_id].append({"id": f"{trace_id} {message['sent']}", "label": label, "note": note, "tone": tone})
    picture = {"kind": "cells", "title": "Spans of each trace, in the order of arrival", "rows": rows, "notes": notes}
    return {**picture, "note": "Solid spans have reached the backend."} if rows else "No span has arrived."


def self_times(span: dict, start: int, end: int, spans: list[dict]) -> list[tuple]:
    """The pieces of the critical path between `start` and `end`, each with the ID of its span."""
    pieces, cursor = [], end
    children = [child for child in spans if child["parent_id"] == span["id"] and child["kind"] != "CONSUMER"]
    for child in sorted(children, key=lambda each: (-min(each["end"], end), max(each["start"], start))):
        first, last = max(child["start"], start), min(child["end"], end)
        if first < last <= cursor:
            pieces += [(span["id"], last, cursor)] + self_times(child, first, last, spans)
            cursor = first
    return [piece for piece in pieces + [(span["id"], start, cursor)] if piece[1] < piece[2]]


def in_call_order(parent_id: int | None, spans: list[dict], depth: int = 0) -> list[tuple]:
    """The spans below this parent with their depths, each followed by its descendants."""
    found = []
    for span in sorted([span for span in spans if span["parent_id"] == parent_id], key=lambda each: (each["start"], each["id"])):
        found += [(span, depth)] + in_call_order(span["id"], spans, depth + 1)
    return found


def path_of_trace(run: Run) -> list[dict] | str:
    """Draws the true critical path of the last analyzed trace, and below it the times that n1 has returned."""
    answered = [op for op in run.operations if op["response"] and "trace_id" in op["request"]]
    if not answered:
        return "No analysis of a trace has arrived yet."
    op = answered[-1]
    trace_id = op["request"].get("trace_id")
    spans = [message["body"]["span"] for message in delivered(run, "span") if message["body"]["trace_id"] == trace_id]
    if all([span["parent_id"] is not None for span in spans]):
        return f"The root span of trace {trace_id} hasn't reached n1."
    ordered, rows, depths, expected = in_call_order(None, spans), {}, {}, {}
    root = ordered[0][0]
    pieces = self_times(root, root["start"], root["end"], spans)
    for span, depth in ordered:
        service, cursor, row = span["service"], span["start"], []
        for _, start, end in sorted([piece for piece in pieces if piece[0] == span["id"]]):
            row += [{"label": "", "from": cursor, "to": start}] if cursor < start else []
            row.append({"label": end - start, "from": start, "to": end, "tone": "solid"})
            cursor, expected[service] = end, expected.get(service, 0) + end - start
        row += [{"label": "", "from": cursor, "to": span["end"]}] if cursor < span["end"] else []
        name = f"{service} #{span['id']}" if service in rows else service
        rows[name], depths[name] = row, depth
    times, found = op["response"].get("times", {}), []
    for service in {span["service"]: None for span, _ in ordered}:
        ms = times.get(service, 0)
        found.append({"label": f"{ms} ms", "id": service, "note": service, "tone": None if ms == expected.get(service, 0) else "bad"})
    path = waterfall(f"Trace {trace_id}, with its critical path in solid", rows, depths=depths)
    if not is_ok(op):
        return [{**path, "note": "n1 returned an error instead of self times."}]
    return [path, {"kind": "cells", "title": "Self times that n1 returned", "rows": {"": found}, "changes": False}]
