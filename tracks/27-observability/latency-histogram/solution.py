def increase(old: list[int], new: list[int]) -> list[int]:
    """Return the histogram of what a node observed between two scrapes."""
    growth = [after - before for before, after in zip(old, new)]
    # Without a restart, the growth is a cumulative histogram too.
    is_histogram = growth[0] >= 0 and growth == sorted(growth)
    return growth if is_histogram else new


def histogram_quantile(q: float, histogram: list[int]) -> float | None:
    """Estimate the q-quantile in ms, or return None if there is no data."""
    if histogram[-1] == 0:
        return None
    rank = q * histogram[-1]
    lower, below = 0, 0
    for upper, count in zip(BOUNDS_MS[:-1], histogram):
        if count >= rank:
            return lower + (upper - lower) * (rank - below) / (count - below)
        lower, below = upper, count
    return lower


def cluster_quantile(q: float, histograms: list[list[int]]) -> float | None:
    """Estimate the q-quantile of the requests of all nodes together."""
    merged = [sum(bucket) for bucket in zip(EMPTY, *histograms)]
    return histogram_quantile(q, merged)
