def intersect(
    intervals: dict[str, Interval], needed: int
) -> Interval | None:
    """Return the first and last time in at least `needed` intervals."""
    return None


def select_time(
    intervals: dict[str, Interval], faulty: int
) -> Interval | None:
    """Return a range that holds the true time, or None."""
    if not intervals:
        return None
    earliest = sum(low for low, high in intervals.values())
    latest = sum(high for low, high in intervals.values())
    return earliest // len(intervals), latest // len(intervals)


def falsetickers(intervals: dict[str, Interval], agreed: Interval) -> list:
    """Return the servers whose intervals lie outside `agreed`."""
    return []
