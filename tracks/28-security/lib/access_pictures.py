# Pictures of passwords, sessions and tokens: what the service has stored, and whom it has let in.
import base64

from lib.call_pictures import from_json, is_ok, records_of, result, strip
from lib.drawing import Run, crash_note, sequence
from lib.replica_pictures import run_time
from lib.run_queries import of_type, running_and_crashed, variables
from lib.security import MEANINGS

ACTIONS = ["docs.list", "docs.read", "docs.write", "docs.read_history"]


def finished(run: Run, *kinds: str) -> list[dict]:
    """The requests of these types that have a response, in the order of the responses."""
    return sorted([op for op in run.operations if op["response"] and op["request"]["type"] in kinds], key=lambda op: op["end"])


def with_lost_response(run: Run, *kinds: str) -> list[dict]:
    """The messages with requests of these types that a node has handled, but whose responses are lost."""
    return [message for message in of_type(run, *kinds) if message["reply"] and message["reply"]["lost"]]


def loss_sentence(run: Run, *kinds: str) -> str | None:
    """A sentence about the last lost response to a request of these types, if there is one."""
    requests = with_lost_response(run, *kinds)
    return f"{requests[-1]['dest']}'s response to {requests[-1]['src']} was lost." if requests else None


def lost_state(run: Run, op: dict) -> str | None:
    """A sentence if the node no longer has the variables with which it judged this request."""
    if op["node"] in run.crashed:
        return crash_note(run)
    return f"{op['node']} has restarted since it judged the last request." if run_time(run, op["node"], 0) > op["end"] else None


def verdict(op: dict, success: str = "accepted") -> str:
    """How a request has ended, in a few words."""
    return success if is_ok(op) else f"error {result(op, 'code')}"


def verdict_note(op: dict, is_forbidden: bool) -> dict:
    """A sentence about a response, which is bad if the node has accepted a forbidden request."""
    code = result(op, "code")
    ending = "accepted the request" if is_ok(op) else f"returned error {code} ({result(op, 'error', MEANINGS.get(code, 'crash'))})"
    return {"label": f"{op['node']} {ending}.", "tone": "bad" if is_forbidden and is_ok(op) else None}


def store_records(run: Run) -> dict:
    """The last record under each key of lin-kv, replayed from its responses. A deleted one has `is_deleted`."""
    records = {}
    changes = [message for message in of_type(run, "write", "cas") if message["dest"] == "lin-kv" and message["reply"]]
    for message in sorted(changes, key=lambda message: message["reply"]["sent"]):
        body = message["body"]
        if message["reply"]["body"]["type"] != "error":
            key, record = str(body.get("key")), body.get("value", body.get("to"))
            if isinstance(record, dict):
                records[key] = record
            elif key in records:
                records[key] = {**records[key], "is_deleted": True}
    return records


def request_table(rows: dict, ops: list[dict]) -> dict:
    """A table of requests, whose rows are dicts by position in `ops`. Each row is named after its sender."""
    named = {f"{index + 1}. {ops[index]['client']}": row for index, row in rows.items()}
    return {"kind": "table", "title": "Last requests", "rows": named, "changes": False}


def last_positions(ops: list[dict], count: int) -> range:
    """The positions of the last few requests."""
    return range(max(0, len(ops) - count), len(ops))


def accounts_file(run: Run) -> list[dict] | str:
    """Draws the latest accounts beside those with the same password, and the time of the last logins."""
    passwords = {op["request"]["user"]: op["request"]["password"] for op in finished(run, "register")}
    records = [record for name in running_and_crashed(run) for record in records_of(run.files(name).get("accounts", b""))]
    stored, rows = {record["user"]: record for record in records}, {}
    for password in list(passwords.values())[-3:]:
        for user in [user for user in passwords if passwords[user] == password and user in stored]:
            rows[user] = {"password (not stored)": password[:14]}
            for field in ["salt", "hash"]:
                value = stored[user].get(field)
                is_shared = len([other for other in records if other.get(field) == value]) > 1
                rows[user][field] = {"label": str(value or "none")[:6], "tone": "bad" if is_shared or not value else None}
    if not rows:
        return loss_sentence(run, "register") or "Nobody has registered."
    logins = []
    for op in finished(run, "authenticate")[-4:]:
        label = f"{op['request']['user']}, {op['end'] - op['start']:.0f} ms"
        logins.append({"id": f"{op['start']} {op['request']['password']}", "label": label, "note": verdict(op)})
    table = {"kind": "table", "title": "Some accounts on the disks", "rows": rows, "changes": False}
    return [table, strip("Last logins", logins)] if logins else [table]


def sessions(run: Run) -> list[dict] | str:
    """Draws the latest sessions in the store with their ages, and the last requests."""
    if not run.nodes:
        return "No node is running."
    records, time, rows, requests = store_records(run), run.wall_clock(min(run.nodes, default="n1")), {}, {}
    for key, record in list(records.items())[-4:]:
        row = {"user": {"label": record.get("user")}}
        for column, field, limit in [("age", "created", 120), ("idle", "used", 30)]:
            seconds = max(0, int((time - record[field]) / 1000)) if isinstance(record.get(field), (int, float)) else None
            row[column] = {"label": "unknown" if seconds is None else f"{seconds} s", "tone": "marked" if (seconds or 0) >= limit else None}
        rows[key[:8]] = {"user": {"label": "deleted", "tone": "faded"}} if record.get("is_deleted") else row
    if not rows:
        return "The store has no sessions."
    ops = finished(run, "login", "profile", "logout")
    for index in last_positions(ops, 3):
        op = ops[index]
        user, key = result(op, "user"), result(op, "session") or op["request"].get("session", "")
        outcome = {"label": verdict(op, f"sees {user}" if user else "ok"), "tone": "marked" if user and user != op["client"] else None}
        requests[index] = {"request": op["request"]["type"], "session ID": str(key)[:8], "outcome": outcome}
    table = {"kind": "table", "title": "Latest sessions in the store", "rows": rows, "columns": ["user", "age", "idle"], "changes": False}
    if any(["age" in row for row in rows.values()]):
        table["note"] = f"Age and idle time at {run.now / 1000:.1f} s."
    return [table, request_table(requests, ops)] if ops else [table]


def store_label(message: dict) -> str | None:
    """The name of a call to the store, or of a response that tells the node something."""
    body = message["body"]
    if body["type"] == "read_ok":
        return "no record" if body.get("value") is None else "record"
    return {"write": "delete" if body.get("value") is None else "save", "cas": "swap", "error": "failed"}.get(body["type"])


def store_race(run: Run) -> dict:
    """Draws the last messages between two nodes and the store."""
    names = ["n1", "lin-kv", "n2"]
    chosen = [message for message in run.messages[-30:] if message["src"] in names and message["dest"] in names]
    picture = sequence(run, [message for message in chosen if store_label(message)][-4:], store_label, "Two nodes and one record")
    return {**picture, "rows": {name: [] for name in names}, "changes": False}


def token_part(token: str, position: int) -> dict:
    """The header or the claims of a token, without any verification. A malformed part has no fields."""
    parts = token.split(".")
    text = parts[position] if position < len(parts) else ""
    try:
        fields = from_json(base64.urlsafe_b64decode(text + "=" * (-len(text) % 4)).decode())
    except ValueError:
        return {}
    return fields if isinstance(fields, dict) else {}


def token_fields(run: Run) -> dict | str:
    """Draws the fields of the last token beside the values that its node should accept."""
    ops = finished(run, "userinfo")
    if not ops:
        return loss_sentence(run, "userinfo") or "No node has judged a token yet."
    if sentence := lost_state(run, ops[-1]):
        return sentence
    op = ops[-1]
    state, fields = variables(run, op["node"]), {**token_part(op["request"]["token"], 0), **token_part(op["request"]["token"], 1)}
    accepted = {"alg": state.get("ALGORITHMS", []), "typ": state.get("ACCESS_TYPES", []), "kid": list(state.get("public_keys", {}))}
    accepted.update({"iss": [state.get("ISSUER")], "aud": [state.get("AUDIENCE")]})
    rows = {}
    for name, values in accepted.items():
        found = fields[name] if isinstance(fields.get(name), list) else [fields.get(name, "missing")]
        tone = None if any([value in values for value in found]) else "marked"
        rows[name] = {"found": {"label": ", ".join(found).removeprefix("https://"), "tone": tone}}
        rows[name]["allowed"] = ", ".join([str(value) for value in values]).removeprefix("https://")
    judged = (run.wall_clock(op["node"]) - run.now + op["end"]) / 1000
    for name, rule, sign in [("nbf", "past, or within 2 s", 1), ("exp", "future, or under 2 s ago", -1)]:
        if name in fields:
            ahead = fields[name] - judged
            label = f"in {ahead:.1f} s" if ahead >= 0 else f"{-ahead:.1f} s ago"
            rows[name] = {"found": {"label": label, "tone": "marked" if sign * ahead > 2 else None}, "allowed": rule}
        elif name == "exp":
            rows[name] = {"found": {"label": "missing", "tone": "marked"}, "allowed": rule}
    table = {"kind": "table", "title": f"Header and claims of {op['client']}'s token", "rows": rows, "changes": False}
    return {**table, "note": verdict_note(op, op["client"] == "mallory")}


def permissions(run: Run) -> list[dict] | str:
    """Draws the actions that the last token's scope and roles cover, and the documents of each tenant."""
    ops = finished(run, "access")
    if not ops:
        return loss_sentence(run, "access") or "No node has judged a request yet."
    op = ops[-1]
    if op["node"] in run.nodes and (sentence := lost_state(run, op)):
        return sentence
    request, state = op["request"], variables(run, op["node"])
    claims, action = token_part(request.get("token", ""), 1), request["action"]
    grants = {"scope": claims.get("scope", "").split()}
    for role in claims.get("roles", []):
        listed = state.get("ROLES", {}).get(role, [])
        grants[f"role {role}"] = [each for each in ACTIONS + [action] if each in listed or each.split(".")[0] + ".*" in listed]
    rows, owned = {}, {}
    for name, granted in grants.items():
        rows[name] = {each.removeprefix("docs."): "yes" if each in granted else "no" for each in ACTIONS}
        rows[name][action.removeprefix("docs.")] = {"label": "yes" if action in granted else "no", "tone": "marked"}
    is_allowed = action in grants["scope"] and len([granted for granted in grants.values() if action in granted]) > 1
    for key, document in state.get("config", {}).get("documents", {}).items():
        owned.setdefault(document["tenant"], []).append({"label": key, "tone": "marked" if key == request.get("doc") else None})
        is_allowed = is_allowed and (key != request.get("doc") or document["tenant"] == claims.get("tenant"))
    title = f"{op['client']} sent {action} " + ("with this token" if claims else "without a token")
    notes = {str(claims.get("tenant")): "token's tenant"}
    documents = {"kind": "cells", "title": "Documents by tenant", "rows": owned, "notes": notes, "changes": False}
    return [{"kind": "table", "title": title, "rows": rows, "changes": False}, {**documents, "note": verdict_note(op, not is_allowed)}]


def token_families(run: Run) -> list[dict] | str:
    """Draws the latest token families, with r1 for the first token of each, and the last refreshes."""
    if not run.nodes:
        return "No node is running."
    families, time, rows, names = store_records(run), run.wall_clock(min(run.nodes, default="n1")), {}, {}
    for number, family in enumerate(families.values(), 1):
        tokens, row = family.get("tokens", []), []
        for index, token in enumerate(tokens):
            names[str(token)] = (number, f"r{index + 1}")
            has_grace = index == len(tokens) - 2 and time - family.get("rotated", 0) < 5000
            note = "revoked" if family.get("is_deleted") else "newest" if index == len(tokens) - 1 else "grace" if has_grace else "replaced"
            tone = {"newest": "solid", "grace": "dashed"}.get(note, "faded")
            if note == "grace":
                note = f"grace until {(run.now - time + family.get('rotated', 0) + 5000) / 1000:.1f} s"
            row.append({"id": str(token), "label": f"r{index + 1}", "note": note, "tone": tone})
        if number > len(families) - 3:
            rows[f"family {number}"] = row
    if not rows:
        return "Nobody has logged in."
    ops, requests = finished(run, "refresh"), {}
    for index in last_positions(ops, 4):
        op = ops[index]
        number, sent = names.get(op["request"]["refresh_token"], ("unknown", "invented"))
        received = names.get(str(result(op, "refresh_token")), (0, "not stored"))[1]
        outcome = {"label": verdict(op, received), "tone": "bad" if is_ok(op) and received in (sent, "not stored") else None}
        requests[index] = {"time": f"{op['start'] / 1000:.1f} s", "family": number, "presented": sent, "got": outcome}
    table = {"kind": "cells", "title": "Token families", "rows": rows}
    return [table, request_table(requests, ops)] if ops else [table]


def code_exchanges(run: Run) -> dict | str:
    """Draws the last logins and exchanges, with the first four characters of each secret."""
    ops, rows = finished(run, "authorize", "token"), {}
    for index in last_positions(ops, 5):
        op = ops[index]
        request, location = op["request"], str(result(op, "location", ""))
        if request["type"] == "authorize":
            outcome = f"code {location.split('?code=')[1][:4]}" if "?code=" in location else "no code"
            rows[index] = {"challenge": request.get("code_challenge", "none")[:4], "outcome": verdict(op, outcome)}
        else:
            outcome = {"label": verdict(op, "token"), "tone": "bad" if op["client"] == "mallory" else "solid"}
            rows[index] = {"code": request.get("code", "none")[:4], "verifier": request.get("code_verifier", "none")[:4]}
            rows[index]["outcome"] = outcome if is_ok(op) else verdict(op)
    table = {**request_table(rows, ops), "title": "Last logins and exchanges"}
    return {**table, "columns": ["challenge", "code", "verifier", "outcome"]} if ops else "Nobody has logged in."


def replay_cache(run: Run) -> list[dict] | str:
    """Draws for how long each cached nonce's request is fresh, and the last requests."""
    ops, rows, requests = finished(run, "request"), {}, {}
    if not ops:
        return loss_sentence(run, "request") or "No node has judged a request yet."
    if ops[-1]["node"] in run.crashed:
        return crash_note(run)
    name = ops[-1]["node"]
    began_ms = run.wall_clock(name) - run.now
    seen = variables(run, name).get("seen", {})
    for op in [op for op in ops if op["node"] == name and is_ok(op)][-4:]:
        request = op["request"]
        created, is_cached = request["created"] - began_ms / 1000, (request["keyid"], request["nonce"]) in seen
        bar = {"label": "in the cache" if is_cached else "not in the cache", "from": round(created - 5, 1), "to": round(created + 30, 1)}
        rows[f"{request['keyid']} {str(request['nonce'])[:4]}"] = [{**bar, "tone": "solid" if is_cached else "faded"}]
    for index in last_positions(ops, 3):
        op = ops[index]
        age = (run.wall_clock(op["node"]) - run.now + op["end"]) / 1000 - op["request"]["created"]
        outcome = {"label": verdict(op), "tone": "bad" if op["client"] == "mallory" and is_ok(op) else None}
        requests[index] = {"to": op["node"], "nonce": str(op["request"]["nonce"])[:4], "age": f"{round(age * 10) / 10} s", "outcome": outcome}
        if op["node"] in run.crashed:
            requests[index]["age"] = "unknown"
    windows = {"kind": "intervals", "title": f"Nonces at {name}, and when their requests are fresh", "rows": rows, "unit": "s"}
    lines = {"last event": round(run.now / 1000, 1)}
    return ([{**windows, "lines": lines, "changes": False}] if rows else []) + [request_table(requests, ops)]
