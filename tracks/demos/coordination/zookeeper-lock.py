"""The state that the demo shows."""
from sim import node


@node.view
def view() -> dict:
    watchers = list(data_watches.values()) + list(child_watches.values())
    return {
        "znodes": sorted(tree),
        "sessions": list(sessions),
        "watches": sum(len(clients) for clients in watchers),
    }
