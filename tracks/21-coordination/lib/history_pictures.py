# Pictures of the histories of Zab and etcd: state changes, epochs, revisions and leases.
from lib.drawing import Run, unless_down
from lib.replica_pictures import having, run_time
from lib.run_queries import down


def change_item(change: dict) -> dict:
    """Draws a state change in the colour of its path, or the error that took its place."""
    if "path" not in change:
        return {"label": "refused", "tone": "faded"}
    note = "deleted" if change["znode"] is None else f"v{change['znode'].get('version')}"
    return {"label": change["path"], "note": note, "color": change["path"]}


def state_changes(run: Run) -> dict:
    """Draws each server's history, and the leader's outstanding changes."""
    states = having(run, "outstanding")
    rows = {name: [change_item(change) for change in state["history"]] for name, state in states.items()}
    commit = {name: state["delivered"] for name, state in states.items()}
    notes = {"n1": "leader", **down(run)}
    items = [change_item(change) for change in states.get("n1", {}).get("outstanding", {}).values()]
    outstanding = ", ".join([f"{item['label']} {item.get('note')}" for item in items]) or "nothing"
    picture = {"kind": "logs", "title": "State changes", "rows": rows, "commit": commit, "notes": notes, "unit": "zxid"}
    return {**picture, "note": "Solid changes are delivered." + (f" Outstanding on n1: {outstanding}." if "n1" in run.nodes else "")}


def epochs(run: Run) -> dict:
    """Draws each server's history with its zxids and its two epochs."""
    rows, notes = {}, {}
    for name, state in having(run, "accepted_epoch").items():
        rows[name] = [
            {"label": str(e["value"]), "note": f"{e['zxid'][0]}, {e['zxid'][1]}", "color": e["zxid"][0]}
            for e in state["history"]
        ]
        notes[name] = (
            f"accepted {state['accepted_epoch']}, current {state['current_epoch']}" if name in run.nodes else "down"
        )
    return {
        "kind": "logs",
        "title": "Epochs and histories",
        "rows": rows,
        "notes": notes,
        "unit": "entry",
        "note": "The small numbers are the zxid.",
    }


@unless_down("n1")
def revisions(run: Run) -> dict:
    """Draws n1's keys with their three numbers. Keys that changed in one revision share a colour."""
    state, rows = having(run, "revision").get("n1", {"store": {}, "revision": 1}), {}
    columns = ["value", "create_revision", "mod_revision", "version"]
    for key in sorted(state["store"]):
        kv = state["store"][key]
        rows[key] = {column: kv.get(column) for column in columns}
        rows[key]["value"] = '""' if kv.get("value") == "" else kv.get("value")
        rows[key]["mod_revision"] = {"label": kv.get("mod_revision"), "color": kv.get("mod_revision")}
    return {"kind": "table", "title": f"n1's store at revision {state['revision']}", "rows": rows, "columns": columns}


def leases(run: Run) -> list:
    """Draws the leader's deadlines, and the keys that each server still has."""
    states = having(run, "ttls")
    leaders = [name for name in states if name in run.nodes and states[name]["leader"] == name]
    spans = {}
    for name in leaders[-1:]:
        for lease, deadline in states[name]["deadlines"].items():
            end = run_time(run, name, deadline)
            label, tone = ("expired", "faded") if end <= run.now else ("TTL", None)
            start = end - states[name]["ttls"].get(lease, 0)
            spans[f"lease {lease}"] = [
                {"label": label, "from": start, "to": end, "color": lease, "tone": tone, "id": lease}
            ]
    rows = {}
    for name, state in [pair for pair in states.items() if pair[0] in run.nodes]:
        rows[name] = {}
        for key in sorted(state["store"])[:6]:
            lease = state["lease_of"].get(key)
            rows[name][key] = "no lease" if lease is None else {"label": f"lease {lease}", "color": lease}
    title = f"Deadlines of {leaders[-1]}, which believes it leads" if len(leaders) > 1 else "The leader's deadlines"
    deadlines = {"kind": "intervals", "title": title, "rows": spans, "lines": {"last event": int(run.now)}}
    return [deadlines, {"kind": "table", "title": "Keys", "rows": rows, "differences": True}]


def event_text(events: list[dict]) -> str:
    """Labels a revision with the keys that it puts (+) and deletes (−)."""
    return " ".join([("+" if event["type"] == "PUT" else "−") + event["key"].replace("pods/", "") for event in events])


def stream(run: Run) -> dict:
    """Draws the revisions that the servers keep and the controller has seen, and marks a cache that is behind."""
    states = having(run, "compact_revision")
    servers = {name: states[name] for name in states if name != "controller"}
    rows, first = {}, {}
    for name, state in servers.items():
        kept = sorted(state["history"])[-20:]
        rows[name], first[name] = [event_text(state["history"][at]) for at in kept], kept[0] if kept else 2
    controller = states.get("controller", {})
    seen = controller.get("seen", 0)
    picture = {
        "kind": "logs",
        "title": "Keys put (+) and deleted (−)",
        "rows": rows,
        "first": first,
        "unit": "revision",
    }
    if not controller or not servers or "controller" in run.crashed:
        return picture
    newest = max(servers.values(), key=lambda state: state["revision"])
    pods = {key: kv["value"] for key, kv in newest["store"].items() if key.startswith("pods/")}
    names = ", ".join([key.replace("pods/", "") for key in sorted(controller["cache"])]) or "nothing"
    text = f"The controller has seen the solid revisions. It caches {names}."
    return {
        **picture,
        "commit": seen,
        "note": {"label": text, "tone": None if pods == controller["cache"] else "marked"},
    }
