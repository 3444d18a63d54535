# Pictures of a gateway: where its requests go, how long they take, and what it remembers about them.
import base64

from lib.call_pictures import bar, calls, end_of, from_json, is_ok, loss, messages_of, operations, result, state_of, strip
from lib.call_pictures import unless_lost, waterfall
from lib.drawing import Run, unless_down
from lib.run_queries import running_and_crashed, started_at


def header(body: dict | None, name: str, default: str = "") -> str:
    """A header of a request or a response."""
    return str(((body or {}).get("headers") or {}).get(name, default))


def upstream(run: Run, recent: int = 150) -> list[dict]:
    """The requests that gateways have sent."""
    return [call for call in calls(run, ["request"], recent) if call["client"].startswith("n")]


def exchanges(run: Run, count: int) -> list[tuple]:
    """The last requests of clients, each as its ID, its operation, and the gateway's first call for it or None."""
    forwarded: dict = {}
    for call in upstream(run, 12 * count):
        forwarded.setdefault(header(call["request"], "request-id"), []).append(call)
    found = []
    # A viewer can send a request again with the same ID, so a call belongs to the last request before it.
    for op in reversed(operations(run, "request", count)):
        name = header(op["request"], "request-id")
        own = [call for call in forwarded.get(name, []) if call["start"] >= op["start"]]
        forwarded[name] = [call for call in forwarded.get(name, []) if call["start"] < op["start"]]
        found.insert(0, (name, op, own[0] if own else None))
    return found


def with_lost_response(run: Run, call: dict) -> dict:
    """A call or an operation with the response that its server has sent, even if that is lost."""
    if call["response"] is not None:
        return call
    request, response = messages_of(run, call)
    if request and request["sent"] == call["start"] and response and response["lost"]:
        return {**call, "response": response["body"]}
    return call


def status(run: Run, call: dict) -> dict:
    """The status of a response as an item. After 500 ms without one, the gateway uses 504."""
    code = result(call, "status", 504 if run.now - call["start"] >= 500 else None)
    return {"label": code or "…", "tone": "dashed" if code is None else "bad" if code >= 500 else None}


def waits(run: Run) -> dict:
    """Draws how long each client waits, and the status that it gets."""
    rows, notes = {}, {}
    for name, op, call in exchanges(run, 8):
        code, is_late = result(op, "status"), end_of(run, op) - op["start"] > 550
        tone = "bad" if is_late else "marked" if code == 504 else "solid"
        rows[name] = [bar(run, op, {None: "waits", 504: "504 (gateway timeout)"}.get(code, code), tone)]
        notes[name] = "" if not call else f"to {call['node']}, lost" if call["lost"] else f"to {call['node']}"
    return waterfall("Requests, until the client has a status", rows, notes=notes)


def routes(run: Run) -> dict:
    """Draws the routing table as a tree, with the last requests below the services that got them."""
    tables = [state.get("config", {}).get("routes") for state in running_and_crashed(run).values()]
    table = next((table for table in tables if table), {})
    nodes = {prefix: {"label": prefix, "note": table[prefix], "tone": "solid", "children": []} for prefix in sorted(table)}
    roots, prefixes = [], {service: prefix for prefix, service in table.items()}
    for prefix, item in nodes.items():
        parent = prefix.rpartition("/")[0] or "/"
        (nodes[parent]["children"] if parent in nodes and parent != prefix else roots).append(item)
    for name, op, call in exchanges(run, 3):
        request = {"id": name, "label": op["request"]["path"], "note": name, "tone": "dashed"}
        if call and call["node"] in prefixes:
            nodes[prefixes[call["node"]]]["children"].append(unless_lost(call, request))
        elif op["response"]:
            roots.append({**request, "note": f"{name}: {result(op, 'status')}"})
    return {"kind": "tree", "title": "Prefixes, their services, and the last requests", "roots": roots}


@unless_down("n1")
def instances(run: Run) -> list[dict]:
    """Draws the heartbeats of each instance, and how long its entry in n1's registry lasts."""
    state, rows, notes = state_of(run, "n1"), {"b1": [], "b2": [], "b3": []}, {}
    ttl = state.get("TTL_MS", 1500)
    for name in rows:
        notes[name] = "not listed"
        if name in state.get("registry", {}):
            notes[name], own_time = state["registry"][name]
            seen_at = started_at(run, "n1") + own_time
            is_live = run.now < seen_at + ttl
            entry = {"label": f"live until {seen_at + ttl:,.0f} ms" if is_live else "expired", "from": seen_at, "to": seen_at + ttl}
            rows[name].append({**entry, "tone": None if is_live else "faded"})
    for call in calls(run, ["heartbeat", "leave"]):
        row, at = rows.get(call["client"], []), call["arrived"]
        # The heartbeat that has renewed an entry is the left end of its bar.
        if call["node"] == "n1" and at is not None and at > run.now - 2 * ttl and not (row and abs(row[0]["from"] - at) < 1):
            row.append({"label": "leave" if call["request"]["type"] == "leave" else "", "from": at})
    requests = []
    for name, op, call in exchanges(run, 7):
        item = {**status(run, op), "id": name, "label": call["node"] if call else "none", "note": result(op, "status", "…")}
        if item["tone"] == "bad":
            # A right gateway also responds with 503 or 504, if no instance is live or none responds.
            item["tone"] = "marked"
        if loss(run, op):
            item.update({"note": "lost", "tone": "faded"})
        requests.append(item if op["response"] else unless_lost(call, item))
    title = "Heartbeats at n1, and the TTL of the latest one"
    listed = {"kind": "intervals", "title": title, "rows": rows, "notes": notes, "lines": {"last event": run.now}}
    return [listed, strip("Instances of the last requests", requests)]


@unless_down("n1")
def outliers(run: Run) -> list | str:
    """Draws the results of each backend, and its latest ejection."""
    state, start = state_of(run, "n1"), started_at(run, "n1")
    if not state.get("backends"):
        return "n1 has no backends."
    sent = [call for call in upstream(run, 240) if call["client"] == "n1" and call["start"] >= start]
    results, times, notes = {}, {}, {}
    for name in state.get("backends", []):
        own = [call for call in sent if call["node"] == name]
        results[name] = []
        for call in own[-8:]:
            item = {**status(run, call), "id": header(call["request"], "request-id")}
            is_lost = call["lost"] or call["response_lost"] is not None
            results[name].append({**item, "note": "lost"} if is_lost else item)
        until, count = start + state.get("ejected_until", {}).get(name, 0), state.get("ejections", {}).get(name, 0)
        notes[name] = f"ejected until {until:,.0f} ms" if run.now < until else "in use"
        if run.now < until:
            ms = count * state.get("EJECTION_MS", 1000)
            times[name] = [{"label": f"ejection {count}: {ms:,} ms", "from": until - ms, "to": until, "tone": "marked"}]
    statuses = {"kind": "cells", "title": "Last statuses at n1", "rows": results, "notes": notes, "slots": 8}
    ejections = {"kind": "intervals", "title": "Ejections", "rows": times, "lines": {"last event": run.now}}
    return [statuses, ejections if times else "No backend is ejected."]


def is_shareable(response: dict | None) -> bool:
    """Whether a shared cache may reuse this response."""
    rules = header(response, "cache-control")
    return "max-age" in rules and "private" not in rules and "no-store" not in rules


def reuse(run: Run) -> dict:
    """Draws who got a page from the origin, and who got the copy of an earlier response."""
    rows = {}
    for name, op, call in exchanges(run, 8):
        request, response = op["request"], op["response"]
        reader = " ".join([header(request, field) for field in ["cookie", "accept-language", "accept-encoding"]]).strip()
        rows[name] = {"path": request["path"], "reader": reader or "–"}
        if response:
            rules, source = header(response, "cache-control", "none"), header(response, "request-id")
            rows[name]["cache-control"] = next((rule for rule in ["private", "no-store"] if rule in rules), rules)
            copy = {"label": f"copy of {source}", "tone": "solid" if is_shareable(response) else "bad"}
            rows[name]["page"] = f"status {response.get('status')}" if not source else "from origin" if call and source == name else copy
    columns = ["path", "reader", "cache-control", "page"]
    return {"kind": "table", "title": "Which responses are reused", "rows": rows, "columns": columns}


def token_part(part: str) -> dict:
    """The fields of a token's header or payload, which are empty if it is malformed."""
    try:
        fields = from_json(base64.urlsafe_b64decode(part + "=" * (-len(part) % 4)).decode())
    except ValueError:
        return {}
    return fields if isinstance(fields, dict) else {}


def tokens(run: Run) -> dict:
    """Draws the three parts of each token, and what the gateway did with its request."""
    rows = {}
    for name, op, call in exchanges(run, 6):
        parts = header(op["request"], "authorization").removeprefix("Bearer ").split(".") + ["", ""]
        fields, claims = token_part(parts[0]), token_part(parts[1])
        rows[name] = {
            "header": f"{fields.get('alg', '–')} {fields.get('kid', '–')}",
            "payload": f"{claims.get('sub', '–')}: {claims.get('role', '–')}",
            "signature": f"{parts[2][:5]}…" if parts[2] else "–",
        }
        if call:
            item = {"label": "forwarded", "note": header(call["request"], "x-role", "no role"), "tone": "solid"}
            rows[name]["result"] = unless_lost(call, item)
        elif op["response"]:
            rows[name]["result"] = {"label": "refused", "note": result(op, "status"), "tone": "marked"}
    columns = ["header", "payload", "signature", "result"]
    return {"kind": "table", "title": "Tokens at the gateway", "rows": rows, "columns": columns}


def version(etag: str) -> str:
    """The end of an ETag, such as v2."""
    return etag.strip('"').rpartition("-")[2]


def page(response: dict | None) -> dict:
    """A response's status, with the version of the page if it has a text."""
    if response is None:
        return {"label": "…", "tone": "dashed"}
    note = f"page {version(header(response, 'etag'))}".strip() if response.get("text") else "no text"
    return {"label": response.get("status"), "note": note, "tone": "solid" if response.get("status") == 304 else None}


def revalidations(run: Run) -> dict:
    """Draws what the gateway asked the origin for each request, and both responses."""
    rows, notes = {}, {}
    for name, op, call in exchanges(run, 7):
        rows[name], notes[name] = {"n1 asks": {"label": "nothing", "tone": "faded"}}, f"{op['start']:,.0f} ms"
        if call:
            etag = version(header(call["request"], "if-none-match"))
            rows[name] = {"n1 asks": f"still {etag}?" if etag else "whole page", "origin sends": page(call["response"])}
            if call["lost"]:
                rows[name] = {"n1 asks": unless_lost(call, {"label": rows[name]["n1 asks"]})}
            elif call["response_lost"] is not None:
                rows[name]["origin sends"] = {"label": "lost", "tone": "faded"}
        rows[name].update({"path": op["request"]["path"], "client gets": page(op["response"])})
        if reason := loss(run, op):
            rows[name]["client gets"] = {"label": reason, "tone": "faded"}
    columns = ["path", "n1 asks", "origin sends", "client gets"]
    return {"kind": "table", "title": "Requests through the cache", "rows": rows, "notes": notes, "columns": columns}


def flights(run: Run) -> dict:
    """Draws when each request waits for another one's flight, and when it asks the origin itself."""
    rows, notes = {}, {}
    for name, op, call in exchanges(run, 8):
        source, waited_until = header(op["response"], "request-id"), call["start"] if call else end_of(run, op)
        rows[name], notes[name] = [], f"{op['request']['path']} {header(op['request'], 'accept-language')}"
        if not call or waited_until > op["start"]:
            is_copy = not call and source
            tone = "bad" if is_copy and not is_shareable(op["response"]) else "dashed"
            label = f"gets {source}'s page" if is_copy else "waits"
            if not call and (reason := loss(run, op)):
                label, tone = reason, "faded"
            rows[name].append({"label": label, "from": op["start"], "to": waited_until, "tone": tone})
        if call:
            label, tone = ("its request is lost", "faded") if call["lost"] else ("asks the origin", "solid")
            if call["response_lost"] is not None or loss(run, op) == "response lost":
                label, tone = "response lost", "faded"
            has_crashed = op["node"] in run.crashed or call["start"] < started_at(run, op["node"])
            if has_crashed and op["response"] is None and not call["lost"]:
                label, tone = "its proxy has crashed", "faded"
            rows[name].append({"label": label, "from": call["start"], "to": end_of(run, op), "tone": tone})
    return waterfall("Flights and their waiters", rows, notes=notes)


def attempts(run: Run) -> dict:
    """Draws the attempts for each idempotency key, and which of them reached the printer."""
    rows, printed = {}, []
    for name, op, call in exchanges(run, 12):
        key = f"{header(op['request'], 'x-user')} {header(op['request'], 'idempotency-key', 'no key')}"
        code, label, tone = result(op, "status"), "…", "dashed"
        if call and call["arrived"] is None:
            label, tone = ("lost", "faded") if call["lost"] else (label, tone)
        elif call and code == 503:
            label, tone = "released", None
        elif call and result(with_lost_response(run, call), "status") == 503:
            label, tone = "not printed", None
        elif call:
            label, tone = "printed", "bad" if key in printed else "solid"
            printed.append(key)
        elif code:
            label, tone = "replayed" if header(op["response"], "request-id") or code == 504 else "refused", None
        elif reason := loss(run, op):
            label, tone = reason, "faded"
        missing = "lost" if loss(run, op) else "…"
        note = f"{op['node']}: {code or missing}"
        rows.setdefault(key, []).append({"id": name, "label": label, "note": note, "tone": tone})
    return {"kind": "cells", "title": "Attempts per idempotency key, with gateway and status", "rows": rows}


def fan_out(run: Run) -> dict:
    """Draws the latest page, the pages that overlap it, and the requests that the gateway sends for them."""
    ops, rows, depths = operations(run, "request", 3), {}, {}
    pages = [op for op in ops[:-1] if end_of(run, op) > ops[-1]["start"]] + ops[-1:]
    for number, op in enumerate(pages, 1):
        name = f"page {number}" if len(pages) > 1 else "page"
        rows[name] = [bar(run, op, f"history of {header(op['request'], 'x-user')}", "solid")]
    for number, call in enumerate([call for call in upstream(run, 60) if call["start"] >= pages[0]["start"]], 1):
        name, ids = f"{number}. {call['node']}", str(call["request"].get("path")).partition("=")[2]
        tone = "bad" if result(call, "status", 200) != 200 else None
        rows[name], depths[name] = [bar(run, call, ids.replace(",", ", "), tone)], 1
    subject = f"{len(pages)} pages" if len(pages) > 1 else "one page"
    return waterfall(f"Requests for {subject}, with their IDs", rows, depths=depths)


def windows(run: Run) -> dict | str:
    """Draws the requests of the last two API keys in their fixed windows, and the sliding window over them."""
    requests = [with_lost_response(run, op) for op in operations(run, "request", 60)]
    ops = [op for op in requests if is_ok(op)]
    if not run.nodes:
        return "No node is running."
    if not ops:
        return "No request has been decided yet."
    edge, rows = int(run.now) - int(run.wall_clock(min(run.nodes))) % 1000, {}
    for key in sorted(list({header(op["request"], "x-api-key"): True for op in ops})[-2:]):
        own, counts, rows[key] = [op for op in ops if header(op["request"], "x-api-key") == key], [], []
        for begin in [edge - 1000, edge]:
            codes = [result(op, "status") for op in own if begin <= op["start"] < begin + 1000]
            counts.append(len(codes) - codes.count(429))  # An accepted request can still end with a timeout.
            if codes or begin == edge:
                label, tone = f"{counts[-1]} accepted, {codes.count(429)} refused", "bad" if counts[-1] > 12 else None
                rows[key].append({"label": label, "from": max(0, begin), "to": begin + 1000, "tone": tone})
        overlap = 1 - (run.now - edge) / 1000
        label = f"{counts[0]} × {overlap:.2f} + {counts[1]} ≈ {counts[0] * overlap + counts[1]:.1f}"
        rows[f"{key}, sliding"] = [{"label": label, "from": max(0, run.now - 1000), "to": run.now, "tone": "solid"}]
    return waterfall("Requests per window, with a limit of 12", rows, lines={"last event": run.now})
