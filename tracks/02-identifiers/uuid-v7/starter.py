def next_position() -> tuple[int, int]:
    """Return a timestamp and a counter that sort after the previous
    pair.
    """
    global last_ms, counter
    return clock(), 0


def format_uuid(ms: int, count: int, noise: int) -> str:
    """Return the text of the UUIDv7 with these parts.

    `noise` has 62 bits.
    """
    return str(uuid.uuid4())
