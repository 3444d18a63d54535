"""Pictures that suit any task, and the type of a picture function's argument. docs/drawing.md describes both."""
from typing import Any, Callable

RECENT = 12  # this many messages or requests fit into a picture
NAMES_MAX = 4  # this many names fit into a note


class Run:
    """A copy of a run at one moment. The simulator makes the real object."""

    now: float
    nodes: dict[str, dict[str, Any]]
    services: dict[str, dict[str, Any]]
    crashed: dict[str, dict[str, Any]]
    messages: list[dict[str, Any]]
    operations: list[dict[str, Any]]
    segments: list[dict[str, Any]]
    files: Callable[[str], dict[str, bytes]]
    clock: Callable[[str], float]
    wall_clock: Callable[[str], float]


def crash_note(run: Run) -> str:
    """Returns a sentence such as "n1 and n2 are down." At least one process must be down."""
    names = sorted(run.crashed, key=lambda name: (len(name), name))
    if len(names) == 1:
        return f"{names[0]} is down."
    if len(names) > NAMES_MAX:
        names = names[:NAMES_MAX - 1] + [f"{len(names) - NAMES_MAX + 1} others"]
    return f"{', '.join(names[:-1])} and {names[-1]} are down."


def unless_down(name: str) -> Callable:
    """Decorates a picture function that works only while this process is up. Otherwise a sentence replaces the picture."""

    def decorate(draw: Callable[[Run], Any]) -> Callable[[Run], Any]:
        return lambda run: f"{name} is down." if name in run.crashed else draw(run)

    return decorate


def message_type(message: dict) -> str:
    """Returns the type of a message, with the code if it is an error."""
    body = message["body"]
    return f"error {body.get('code')}" if body.get("type") == "error" else str(body.get("type", ""))


def sequence(run: Run, chosen: list[dict], label: Callable[[dict], Any] = message_type, title: str = "Messages") -> dict:
    """Draws these messages as arrows. `label` returns the text or the item of each."""
    names = {message[end] for message in chosen for end in ("src", "dest")}
    arrows = []
    for message in chosen:
        item = label(message)
        item = item if isinstance(item, dict) else {"label": item}
        arrow = {"id": f"{message['src']} {message['dest']} {message['sent']} {item['label']}", **item}
        end = message["arrived"]
        if end is None:
            arrow["tone"], end = ("bad", message["lost_at"]) if message["lost"] else ("dashed", run.now)
        arrows.append({**arrow, "from": [message["src"], message["sent"]], "to": [message["dest"], end]})
    # Clients come first, then numbered nodes, and then services.
    rows = {name: [] for name in sorted(names, key=lambda name: (not name[-1].isdigit(), name[0], len(name), name))}
    return {"kind": "timeline", "title": title, "rows": rows, "arrows": arrows}


def messages(run: Run) -> dict:
    """Draws the latest messages as arrows."""
    return sequence(run, run.messages[-RECENT:])


def outcome(operation: dict) -> str:
    """Returns the type of a request, and how it ended unless it succeeded."""
    kind, response = operation["request"].get("type", ""), operation["response"]
    if response is None:
        return kind if operation["end"] is None else f"{kind}: timeout"
    return f"{kind}: error {response.get('code')}" if response.get("type") == "error" else kind


def bars(run: Run, chosen: list[dict], label: Callable[[dict], Any] = outcome, title: str = "Requests") -> dict:
    """Draws these operations as bars, in one row per client. `label` returns the text or the item of each."""
    rows = {name: [] for name in sorted({operation["client"] for operation in chosen})}
    for operation in chosen:
        item, response = label(operation), operation["response"]
        bar = {"id": f"{operation['client']} {operation['start']} {operation['request']}", "from": operation["start"], "to": operation["end"]}
        if operation["end"] is None:
            bar.update({"to": run.now, "tone": "dashed"})
        elif response is None or response.get("type") == "error":
            bar["tone"] = "faded"
        rows[operation["client"]].append({**bar, **(item if isinstance(item, dict) else {"label": item})})
    return {"kind": "intervals", "title": title, "rows": rows}


def requests(run: Run) -> dict:
    """Draws the latest requests of clients as bars."""
    return bars(run, run.operations[-RECENT:])
