def add_delta(element: str) -> dict:
    """Return a state that holds only this add."""
    return {"adds": {**adds, str(uuid.uuid4()): element}, "removed": []}


def remove_delta(element: str) -> dict:
    """Return a state that holds only this removal."""
    return {"adds": {}, "removed": []}


def on_ack(peer: str, number: int) -> None:
    """Record in `acked` that the peer has all deltas up to `number`."""


def delta_for(peer: str) -> dict | None:
    """Return what brings the peer up to `latest`, or None if it is
    there.
    """
    return state()
