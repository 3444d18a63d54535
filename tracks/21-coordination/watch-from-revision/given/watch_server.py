"""A server keeps a history of events, and sends them to watchers."""
from sim import node, send

COMPACTED = {
    "type": "error",
    "code": 11,  # gRPC's OutOfRange
    "text": "required revision has been compacted",
}

history: dict[int, list[dict]] = {}  # the events of each revision
compact_revision = 0  # the history before this revision is gone
watchers: dict[str, dict] = {}  # by client


def sync_watcher(watcher: dict) -> None:
    """Send a watcher all events that it hasn't got yet."""
    if watcher["next"] < compact_revision:
        cancel(watcher)
        return
    for at, events in history.items():
        if at >= watcher["next"]:
            prefix = watcher["prefix"]
            matching = [e for e in events if e["key"].startswith(prefix)]
            if matching:
                send_events(watcher, at, matching)
            watcher["next"] = at + 1


def send_events(watcher: dict, revision: int, events: list[dict]) -> None:
    respond(watcher, {"revision": revision, "events": events})


def cancel(watcher: dict) -> None:
    watchers.pop(watcher["client"], None)
    respond(watcher, {"canceled": True, "compact_revision": compact_revision})


def respond(watcher: dict, fields: dict) -> None:
    body = {"type": "watch_response", "watch_id": watcher["watch_id"]}
    send(watcher["client"], {**body, **fields})


@node.on("watch")
def on_watch(msg: dict) -> None:
    body = msg["body"]
    watchers[msg["src"]] = {
        "client": msg["src"],
        "watch_id": body["watch_id"],
        "prefix": body["prefix"],
        "next": body["start_revision"] or revision + 1,
    }
    sync_watcher(watchers[msg["src"]])


@node.on("close_watch")
def on_close_watch(msg: dict) -> None:
    watchers.pop(msg["src"], None)


def on_range(op: dict) -> dict:
    """A listing goes through the log, because this server may lag."""
    keys = [key for key in store if key.startswith(op["prefix"])]
    values = {key: store[key]["value"] for key in keys}
    return {"type": "range_ok", "values": values, "revision": revision}


def record(events: list[dict]) -> None:
    history[revision] = events
    for watcher in list(watchers.values()):
        sync_watcher(watcher)


def compact(op: dict) -> dict:
    global compact_revision
    compact_revision = max(compact_revision, op["revision"])
    for at in [at for at in history if at < compact_revision]:
        del history[at]
    return {"type": "compact_ok"}


listeners.append(record)
serve("range", on_range)
serve("compact", compact)
