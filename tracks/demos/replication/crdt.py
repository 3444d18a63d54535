"""Two CRDTs: a counter (G-Counter) and a set (OR-Set).

Try to keep only ours["removed"] in merge().
Do the carts still become equal?
"""

import json

from sim import after, disk, node, now, reply, send

ROUND_MS = 30

state: dict = {
    "counts": {name: 0 for name in node.ids},
    "adds": {},  # each add has a tag: {"n1-1": "milk"}
    "removed": [],  # the tags of removed adds
}
saved: dict = json.loads(json.dumps(state))  # on disk
behind: set[str] = set()  # peers that may lack a change
unanswered: dict[str, int] = {}  # gossip messages, by peer
source: str | None = None  # who caused the last change
is_round_planned: bool = False


def merge(ours: dict, theirs: dict) -> dict:
    counts = {
        name: max(count, theirs["counts"][name])
        for name, count in ours["counts"].items()
    }
    adds = {**ours["adds"], **theirs["adds"]}
    removed = ours["removed"] + [
        tag
        for tag in theirs["removed"]
        if tag not in ours["removed"]
    ]
    return dict(counts=counts, adds=adds, removed=removed)


def value() -> int:
    return sum(saved["counts"].values())


def elements() -> list[str]:
    tags = set(saved["adds"]) - set(saved["removed"])
    return sorted({saved["adds"][tag] for tag in tags})


@node.on("add")
async def add(msg: dict) -> None:
    if "element" in msg["body"]:
        tag = f"{node.id}-{len(state['adds']) + 1}"
        state["adds"][tag] = msg["body"]["element"]
    else:
        state["counts"][node.id] += msg["body"]["delta"]
    await save(msg["src"])
    reply(msg, {"type": "add_ok"})


@node.on("remove")
async def remove(msg: dict) -> None:
    """Removes only the adds that this node has seen."""
    for tag, element in state["adds"].items():
        is_live = tag not in state["removed"]
        if is_live and element == msg["body"]["element"]:
            state["removed"].append(tag)
    await save(msg["src"])
    reply(msg, {"type": "remove_ok"})


@node.on("read")
def read(msg: dict) -> None:
    result = {"value": value(), "elements": elements()}
    reply(msg, {"type": "read_ok", **result})


# ---- Gossip ----


@node.on("gossip_ok")
async def learn(msg: dict) -> None:
    global state
    unanswered.pop(msg["src"], None)
    theirs = msg["body"]["state"]
    merged = merge(state, theirs)
    if merged != state:
        state = merged
        await save(msg["src"])
    if merge(theirs, saved) == theirs:
        behind.discard(msg["src"])


@node.on("gossip")
async def on_gossip(msg: dict) -> None:
    await learn(msg)
    send(msg["src"], {"type": "gossip_ok", "state": saved})


def gossip() -> None:
    global is_round_planned
    is_round_planned = False
    for peer in sorted(behind):
        unanswered[peer] = unanswered.get(peer, 0) + 1
        send(peer, {"type": "gossip", "state": saved})
    plan_round()


def plan_round() -> None:
    global is_round_planned
    if behind and not is_round_planned:
        is_round_planned = True
        after(ROUND_MS - now() % ROUND_MS, gossip)


# ---- The disk and the view ----


async def save(sender: str) -> None:
    global source
    text = json.dumps(state)
    disk.write("state", text)
    await disk.sync("state")
    source = sender
    publish(text)


def publish(text: str) -> None:
    """Others only see changes that a crash can't undo."""
    saved.update(json.loads(text))
    behind.update(node.peers)
    plan_round()


@node.start
def recover() -> None:
    for text in disk.read_lines("state"):
        state.update(json.loads(text))
        publish(text)


def draw_add(tag: str) -> dict:
    item = {"label": saved["adds"][tag], "id": tag, "color": tag}
    if tag in saved["removed"]:
        return {**item, "note": f"{tag} removed", "tone": "faded"}
    return {**item, "note": tag}


def picture() -> list[dict]:
    counts = saved["counts"]
    row = {f"likes at {name}": counts[name] for name in counts}
    parts: list[dict] = [{
        "kind": "table",
        "title": "Each node's copy of the counter",
        "rows": {node.id: {**row, "total": value()}},
        "differences": True,
    }]
    if tags := list(saved["adds"])[-12:]:
        parts.append({
            "kind": "cells",
            "title": "Each node's cart, with one tag per add",
            "rows": {node.id: [draw_add(tag) for tag in tags]},
        })
    else:
        parts[0]["note"] = "A merge keeps the larger number of each node."
    if unanswered and all(unanswered.get(p, 0) > 1 for p in node.peers):
        parts[-1]["notes"] = {node.id: "hears nobody"}
    return parts


@node.view
def view() -> dict:
    counts = saved["counts"]
    return {
        "likes": value(),
        "sum": "+".join(str(n) for n in counts.values()),
        "cart": elements(),
        "counts": counts,
        "source": source,
        "picture": picture(),
    }
