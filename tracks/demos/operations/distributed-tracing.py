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
    spans = [s for s in [*spans, msg["body"]] if s["order"] == order]
    parents = {span["parent_id"] for span in spans}
    leaves = [span for span in spans if span["span_id"] not in parents]
    slowest = max(leaves, key=lambda span: span["duration_ms"])
    state["order"], state["spans"] = order, len(spans)
    state["traces"] = len({span["trace_id"] for span in spans})
    state["slowest"] = slowest["service"]
    state["slowest_ms"] = slowest["duration_ms"]


@node.view
def view() -> dict:
    return state
