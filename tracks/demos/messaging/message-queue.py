"""A queue that keeps a message until it is acknowledged.

Try VISIBILITY_MS = 10. Can any consumer finish in time?
"""
from sim import after


@node.on("dequeue")
def on_dequeue(msg: dict) -> None:
    dequeue(msg)
    after(VISIBILITY_MS, lambda: None)  # only an event updates the view


@node.view
def view() -> dict:
    hidden = [m for m in messages.values() if now() < m.visible_at]
    return {
        "visible": len(messages) - len(hidden),
        "hidden": len(hidden),
        "receipt": hidden[0].receipt if hidden else "none",
    }
