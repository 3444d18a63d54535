"""Sums in windows of event time, closed by a watermark.

Try LATENESS_MS = 0. What happens to the first forgotten sale?
"""
result: int | None = None  # the sum that fired last


def send_result(key: str, start: int, total: int) -> None:
    """This cluster has no output, so the view shows the result."""
    global result
    result = total


@node.on("event")
def confirm_event(msg: dict) -> None:
    receive_event(msg)
    reply(msg, {"type": "event_ok"})


@node.view
def view() -> dict:
    return {
        "watermark": watermark,
        "dropped": dropped,
        "windows": sorted(windows),
        "result": result,
    }
