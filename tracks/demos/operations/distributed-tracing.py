"""Five services that pass on a traceparent, and a collector of spans.

Try sleep(200) in stock(). Which service does the collector blame?
"""
ORDERS, STOCK, BILLING, MAIL = node.ids[1:5]

state: dict = {"propagates": True}
spans: list[dict] = []  # at the collector: those of the newest order


def request(kind: str, span: Span, item: str) -> dict:
    body = {"type": kind, "order": span.order, "item": item}
    if state["propagates"]:
        body["traceparent"] = header_for(span)
    return body


def finish(span: Span) -> None:
    state["last_ms"] = span.duration_ms
    send("collector", {"type": "span", **asdict(span)})


@node.on("propagate")
def propagate(msg: dict) -> None:
    state["propagates"] = msg["body"]["enabled"]
    reply(msg, {"type": "propagate_ok"})


@node.on("span")
def collect(msg: dict) -> None:
    global spans
    order = max(msg["body"]["order"], state.get("order", 0))
    # A span has only a duration, so its arrival counts as its end.
    new = {**msg["body"], "start": now() - msg["body"]["duration_ms"]}
    spans = [s for s in [*spans, new] if s["order"] == order]
    parents = {span["parent_id"] for span in spans}
    leaves = [span for span in spans if span["span_id"] not in parents]
    slowest = max(reversed(leaves), key=lambda span: span["duration_ms"])
    state["order"], state["spans"] = order, len(spans)
    state["traces"] = len({span["trace_id"] for span in spans})
    state["slowest"] = slowest["service"]
    state["slowest_ms"] = slowest["duration_ms"]


def depth(span: dict) -> int:
    parents = [s for s in spans if s["span_id"] == span["parent_id"]]
    return 1 + depth(parents[0]) if parents else 0


def picture() -> dict:
    rows, depths, notes, traces = {}, {}, {}, []
    for service, _ in SERVICES.values():
        for span in [s for s in spans if s["service"] == service][:1]:
            if span["trace_id"] not in traces:
                traces.append(span["trace_id"])
            trace = f"trace {traces.index(span['trace_id']) + 1}"
            start = span["start"] - min(s["start"] for s in spans)
            rows[service] = [{
                "label": f"{span['duration_ms']} ms",
                "from": start,
                "to": start + span["duration_ms"],
                "color": trace,
                "tone": tone(span),
            }]
            depths[service] = depth(span)
            if depths[service] == 0:
                notes[service] = trace
    return {
        "kind": "intervals",
        "title": "Spans of the latest order",
        "rows": rows,
        "depths": depths,
        "notes": notes,
        "note": note(len(traces)) if traces else None,
        "changes": False,
    }


def tone(span: dict) -> str | None:
    if span["status"] == "ERROR":
        return "bad"
    is_slowest = state["traces"] == 1 and span["service"] == state["slowest"]
    return "solid" if is_slowest else None


def note(traces: int) -> str:
    if traces > 1:
        return f"A trace ID wasn't passed on, so the spans form {traces} traces."
    slowest = state["slowest"]
    return f"In this trace, the longest span without children is {slowest}."


@node.view
def view() -> dict:
    return {**state, "picture": picture()} if node.id == "collector" else state
