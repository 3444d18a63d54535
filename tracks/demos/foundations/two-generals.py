"""Two generals send messengers through the enemy's valley.

Try your own rule in attacks(). Then look for the messenger
whose capture makes one general attack alone.
"""

from sim import after, node, now, reply, send

CROSSING_MS = 20
OTHER = {"west": "east", "east": "west"}

plan: dict = {"night": 0, "acks": 1}
started = 0
received: list[int] = []  # 0 is the order, 1 the first ack
action = "waits"
arrows: list[dict] = []


# ---- The generals ----


def attacks() -> bool:
    """A general attacks if every required message has reached him."""
    last = plan["acks"] - plan.get("optional", 0)
    first = 0 if node.id == "east" else 1
    return all(number in received for number in range(first, last + 1, 2))


@node.on("begin")
def begin(msg: dict) -> None:
    global plan, started, action
    plan, started, action = msg["body"], now(), "waits"
    received.clear()
    arrows.clear()
    reply(msg, {"type": "begin_ok"})
    if node.id in OTHER:
        after(dawn_ms(), lambda: dawn(msg["body"]["night"]))
    if node.id == "west":
        dispatch(0)


def dawn_ms() -> int:
    return (plan["acks"] + 2) * CROSSING_MS


def dawn(night: int) -> None:
    global action
    if night == plan["night"]:
        action = "attacks" if attacks() else "stays"


def dispatch(number: int) -> None:
    body = {"type": "ack" if number else "order", "number": number}
    send("valley", {**body, "night": plan["night"], "sent": now() - started})


@node.on("order")
@node.on("ack")
def on_messenger(msg: dict) -> None:
    body = msg["body"]
    if body["night"] != plan["night"]:
        return
    if node.id == "valley":
        cross(msg["src"], body)
    elif action == "waits":
        received.append(body["number"])
        arrows.append(arrow(OTHER[node.id], body, now() - started))
        if body["number"] < plan["acks"]:
            dispatch(body["number"] + 1)


# ---- The valley, which stands for the network ----


def cross(sender: str, body: dict) -> None:
    global action
    last = plan["acks"]
    numbers = {"first": 0, "last but one": last - 1, "last": last}
    if body["number"] == numbers.get(plan.get("capture", "")):
        action = "captures"
        lost = arrow(sender, body, body["sent"] + CROSSING_MS)
        arrows.append({**lost, "tone": "bad"})
    else:
        send(OTHER[sender], body)


# ---- The picture and the view ----


def arrow(sender: str, body: dict, arrival: int) -> dict:
    return {
        "label": f"ack {body['number']}" if body["number"] else "order",
        "from": [sender, body["sent"]],
        "to": [OTHER[sender], arrival],
    }


@node.view
def view() -> dict:
    night = {
        "kind": "timeline",
        "title": "The messengers of one night",
        "rows": {name: [] for name in OTHER},
        "arrows": arrows,
    }
    shown = {"role": action, "night": plan["night"], "acks": plan["acks"]}
    if node.id not in OTHER:
        return {**shown, "neighbours": list(OTHER), "picture": night}
    color = "green" if action == "attacks" else "orange"
    item = {"label": action, "color": color, "tone": "solid"}
    if action == "waits":
        item = {"label": action, "tone": "dashed"}
    outcome = {
        "kind": "table",
        "title": "Both must attack, or neither",
        "columns": list(OTHER),
        "rows": {"at dawn": {node.id: item}},
    }
    return {**shown, "received": len(received), "picture": [night, outcome]}
