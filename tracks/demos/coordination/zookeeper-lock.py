"""The state that the demo shows."""
from sim import node

news: dict[str, str] = {}  # the notes under the two pictures


def notify(client: str, path: str, event: str) -> None:
    outbox.append((client, {"type": "event", "path": path, "kind": event}))
    news["event"] = f"Only {client} got the event {event} for {path}."


def note_refusal(request: dict) -> None:
    news.pop("refusal", None)
    if request.get("session") not in [None, *sessions]:
        ending = "has ended, so its request is refused"
        news["refusal"] = f"The session of {request['client']} {ending}."


guards.insert(0, note_refusal)


def znode_item(path: str, is_first: bool) -> dict:
    paths = [other for other in tree if other != "/" and parent_of(other) == path]
    paths.sort(key=lambda other: other[-10:])  # by sequence number
    children = [znode_item(child, child == paths[0]) for child in paths[:5]]
    watchers = [*data_watches.get(path, []), *child_watches.get(path, [])]
    for label in [f"{client} watches" for client in watchers]:
        children.append({"label": label, "id": f"{label} {path}", "tone": "dashed"})
    item = {"label": name_of(path) or "/", "id": path, "children": children}
    if owner := tree[path].owner:
        item.update(color=owner, note=f"session {owner}")
        if is_first:
            item.update(tone="solid", note=f"first: session {owner}")
    return item


def session_item(session: int) -> dict:
    if session in sessions:
        return {"label": session, "color": session, "note": "open"}
    return {"label": session, "color": session, "note": "ended", "tone": "faded"}


def picture() -> list[dict]:
    newest = range(max(1, last_session - 4), last_session + 1)
    return [
        {
            "kind": "tree",
            "title": "Znodes",
            "roots": [znode_item("/", False)],
            "note": news.get("event"),
        },
        {
            "kind": "cells",
            "title": "Sessions of the clients",
            "rows": {"session": [session_item(session) for session in newest]},
            "note": news.get("refusal"),
        },
    ]


@node.view
def view() -> dict:
    watchers = list(data_watches.values()) + list(child_watches.values())
    return {
        "znodes": sorted(tree),
        "sessions": list(sessions),
        "watches": sum(len(clients) for clients in watchers),
        "picture": picture(),
    }
