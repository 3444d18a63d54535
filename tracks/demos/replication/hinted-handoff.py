"""The demo: a sloppy quorum, in which fallbacks keep writes for others.

Try `spare = []` in `targets`. Does the write of rice still succeed?
"""


@node.view
def view() -> dict:
    return {
        "values": sum(len(entry["values"]) for entry in entries.values()),
        "hints_for": [primary for primary, _ in hints],
        "down": len([peer for peer in node.peers if not is_up(peer)]),
    }
