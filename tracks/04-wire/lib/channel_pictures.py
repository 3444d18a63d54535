# Pictures of calls, and of the frames that carry them over connections.
import json

from lib.call_pictures import full_response, is_ok, request_bar, response_type, waterfall
from lib.drawing import Run, unless_down
from lib.replica_pictures import run_time, started_at
from lib.run_queries import delivered, recent_operations, running_and_crashed, variables

BYTES_PER_MS = 100  # as in `linked_cluster`
RESPONSE_MAX_MS = 100  # a response needs less than this over a working link


def frames(run: Run) -> list[dict]:
    """Every complete JSON frame, as its last segment with the frame's `body` and `size`."""
    buffers: dict = {}
    found = []
    for segment in [segment for segment in run.segments if segment["kind"] == "data"]:
        key = (segment["connection"], segment["src"])
        data = buffers.get(key, b"") + segment["data"]
        while len(data) >= 4 and len(data) >= (end := 4 + int.from_bytes(data[:4], "big")):
            found.append({**segment, "body": json.loads(data[4:end].decode()), "size": end})
            data = data[end:]
        buffers[key] = data
    return found


def open_calls(run: Run) -> dict:
    """Draws the last calls, each with its result, and marks those that got the result of another call."""
    rows: dict = {}
    for op in recent_operations(run, ["call"], 6):
        value = op["request"]["args"].get("value")
        label, tone = response_type(full_response(run, op)), None
        if is_ok(op):
            result = op["response"].get("result")
            label, tone = f"gets {str(result)[:14]}", "solid" if result == value else "bad"
        rows.setdefault(f"{op['node']}: echo {value}", []).append(request_bar(run, op, label, tone))
    return waterfall("Calls and their results", rows)


@unless_down("n1")
def silence(run: Run) -> dict:
    """Draws how long ago n1's newest channel has received a frame."""
    channels = run.nodes.get("n1", {}).get("channels", [])
    ms, note = None, "n1 has no open channel."
    for channel in channels[-1:]:
        ms, note = run.clock("n1") - channel["heard_at"], f"Pings to {channel['peer']} since then: {channel['pings']}"
    title = "Time since n1 has received a frame"
    chart = {"kind": "chart", "title": title, "values": {"silence": ms}, "steps": False, "unit": "ms"}
    return {**chart, "lines": {"longest allowed": 4500}, "note": note}


def interleaving(run: Run) -> dict:
    """Draws when the frames of the last responses occupy the link from n2 to n1."""
    rows: dict = {}
    previous = 0
    for frame in [frame for frame in frames(run) if frame["src"] == "n2"][-16:]:
        name = f"response {frame['body'].get('id')}"
        begin, previous = max(previous, round(frame["arrived"] - frame["size"] / BYTES_PER_MS, 1)), frame["arrived"]
        rows.setdefault(name, []).append({"label": "", "from": begin, "to": frame["arrived"], "color": name})
    return waterfall("Frames as they arrive at n1", rows)


@unless_down("n1")
def unread(run: Run) -> dict:
    """Draws how many bytes of a stream wait for their reader at n1."""
    values = {"unread": run.nodes.get("n1", {}).get("buffered", 0)}
    return {
        "kind": "chart",
        "title": "Bytes that wait for the reader",
        "values": values,
        "unit": "bytes",
        "lines": {"window": 8192},
    }


def deadlines(run: Run) -> dict:
    """Draws each of the last requests until its deadline, and when n3 has worked on it or dropped it."""
    ops = recent_operations(run, ["work"], 40)
    ids, results = {}, {}
    for message in run.messages[-300:]:
        if message["dest"] == "n3" and not message["lost"]:
            ids[message["body"].get("msg_id")] = message["body"].get("id")
        elif message["src"] == "n3":
            results[ids.get(message["body"].get("in_reply_to"))] = message
    newest = max([place for place, op in enumerate(ops) if op["request"]["id"] in results], default=0)
    rows = {}
    for op in ops[max(0, newest - 7) :][:8]:
        id, deadline = op["request"]["id"], op["start"] + op["request"]["left_ms"]
        bars: list = [{"label": "", "from": deadline}]
        if id in results:
            at = results[id]["sent"]
            if results[id]["body"].get("type") == "work_ok":
                # The result needs 20 ms for each of the two links back to n1.
                late = at + 40 > deadline
                bars.append({"label": "late" if late else "runs", "from": at - 20, "to": at, "tone": "bad" if late else "solid"})
            else:
                bars.append({"label": "dropped", "from": at, "tone": "faded"})
        rows[f"job {id}"] = bars
    return waterfall("Jobs at n3", rows, note="Dots are deadlines. A result needs 40 ms to reach the client.")


def draining(run: Run) -> dict:
    """Draws the last requests from their arrival to that of their response, and the start of the shutdown."""
    rows: dict = {}
    for frame in frames(run):
        body, answered = frame["body"], f"{frame['dest']}, ID {frame['body'].get('id')}"
        if "method" in body:
            is_lost = frame["dest"] in run.crashed or frame["arrived"] < started_at(run, frame["dest"])
            label, tone = ("no response", "bad") if is_lost else ("runs", "dashed")
            done_at = frame["arrived"] + body.get("args", {}).get("ms", 0)
            if not is_lost and run.now > done_at + RESPONSE_MAX_MS:
                label, tone = "no response", "faded"
            rows[f"{frame['src']}, ID {body['id']}"] = [{"label": label, "from": frame["arrived"], "to": run.now, "tone": tone}]
        elif answered in rows:
            label, tone = ("result", "solid") if "result" in body else (f"error {body.get('error')}", None)
            rows[answered][0].update({"label": label, "to": frame["arrived"], "tone": tone})
    lines = {"shutdown": message["arrived"] for message in delivered(run, "shutdown")[-1:]}
    is_drained = lines and all([row[0]["tone"] != "bad" for row in rows.values()])
    note = " ".join([f"{name} has exited." if is_drained else f"{name} is down." for name in sorted(run.crashed)])
    return waterfall("Requests during a shutdown", {name: rows[name] for name in list(rows)[-6:]}, note=note, lines=lines)


def versions(run: Run) -> dict | str:
    """Draws the versions of the last call's API that each side supports, and the version that n1 has sent."""
    ops = recent_operations(run, ["call"], 2)
    if not ops:
        return "n1 has made no call yet."
    api, broker = ops[-1]["request"]["api"], ops[-1]["request"]["to"]
    ours = variables(run).get("SUPPORTED", {}).get(api, [0, -1])
    theirs = {**run.crashed, **run.nodes}.get(broker, {}).get("versions", {}).get(api, [0, -1])
    sent = [frame["body"] for frame in frames(run) if frame["src"] == "n1" and frame["arrived"] >= ops[-1]["start"]]
    used = [body.get("version") for body in sent if body.get("api") == api]
    tone = "solid" if all([version in range(theirs[0], theirs[1] + 1) for version in used]) else "bad"
    if started_at(run, broker) > ops[-1]["start"]:
        tone = "solid"  # The broker has forgotten which versions it supported at the time of the call.
    rows = {
        name: [{"label": version, "tone": tone if version in used else None} for version in range(lowest, highest + 1)]
        for name, (lowest, highest) in [("n1", ours), (broker, theirs)]
    }
    note = f"n1 has sent version {used[-1]}." if used else ""
    first = {"n1": ours[0], broker: theirs[0]}
    return {
        "kind": "logs",
        "title": f"Versions of {api} that each side supports",
        "rows": rows,
        "first": first,
        "unit": "version",
        "note": note,
    }


def pool(run: Run) -> dict:
    """Draws the queries on each of the last connections, from their arrival at the database to that of the response."""
    rows: dict = {}
    closed = {segment["connection"]: segment["arrived"] for segment in run.segments if segment["kind"] in ["end", "reset"]}
    for frame in frames(run)[-24:]:
        bars, value = rows.setdefault(f"connection {frame['connection'] + 1}", []), frame["body"].get("value")
        if frame["src"] == "n1":
            bars.append(
                {
                    "label": str(value),
                    "from": frame["arrived"],
                    "to": max(frame["arrived"], closed.get(frame["connection"], run.now)),
                    "tone": "dashed",
                }
            )
            if any([name in run.crashed or frame["arrived"] < started_at(run, name) for name in ["n1", "n2"]]):
                bars[-1]["tone"] = "faded"
                if frame["connection"] not in closed:
                    bars[-1]["to"] = frame["arrived"]
        for bar in bars if frame["src"] == "n2" else []:
            if bar["label"] == value:
                bar["to"], bar["tone"] = frame["arrived"], "solid"
    return waterfall("Queries on each connection", {name: rows[name] for name in list(rows)[-7:]})


def step_times(run: Run, name: str, text: str) -> list[int]:
    """When a node began each step of the search for this text, in the time of the run."""
    times = variables(run, name).get("steps_at", {}).get(text, [])
    if name in run.nodes:
        return [run_time(run, name, at) for at in times]
    # A node that is down has no clock, but its first step began when the request arrived.
    requests = [m for m in delivered(run, "search") if m["dest"] == name and m["body"].get("text") == text]
    start = max(0, int(requests[-1]["arrived"]) - times[0]) if requests and times else 0
    return [start + at for at in times]


def steps(run: Run) -> dict | str:
    """Draws the steps of the last search at each node, and the client's cancel."""
    ops = recent_operations(run, ["search"], 2)
    if not ops:
        return "No search has begun yet."
    op = ops[-1]
    lines = {}
    for message in run.messages[-100:]:
        if (
            message["src"] == op["client"]
            and message["body"].get("type") == "cancel"
            and message["body"]["id"] == op["request"]["id"]
            and not message["lost"]
        ):
            lines.setdefault("cancel", message["sent"])
    cancel = lines.get("cancel", run.now)
    rows = {}
    for name in running_and_crashed(run):
        times = step_times(run, name, op["request"]["text"])
        rows[name] = [{"label": "", "from": at, "to": at + 20, "tone": "marked" if at > cancel else None} for at in times]
    late = len([bar for bars in rows.values() for bar in bars if bar["from"] > cancel])
    note = f"Steps that began after the cancel: {late}" if lines else ""
    notes = {name: "since its restart" for name in run.nodes if started_at(run, name) > op["start"]}
    return waterfall("Steps of one search", rows, note=note, lines=lines, **({"notes": notes} if notes else {}))


def intercepted(run: Run) -> dict:
    """Draws the last calls with their token and status, and marks those that succeed with a wrong token."""
    state = variables(run)
    owners = {f"Bearer {token}": user for token, user in state.get("TOKENS", {}).items()}
    rows = {}
    for number, op in list(enumerate(run.operations))[-5:]:
        body = op["request"]
        valid = owners.get(body["authorization"]) == body["user"]
        row: dict = {"token": "valid" if valid else "invalid"}
        if op["end"] is not None:
            leaks = is_ok(op) and not valid and body["method"] != "health"
            row["status"] = {"label": (full_response(run, op) or {}).get("status", "no response"), "tone": "bad" if leaks else None}
        rows[f"{number + 1}. {body['method']}"] = row
    when = " at the crash" if "n1" in run.crashed else " since n1's restart" if started_at(run, "n1") > 0 else ""
    note = f"Entries in the access log{when}: {len(state.get('access_log', []))}"
    return {"kind": "table", "title": "Calls through the chain", "rows": rows, "note": note}
