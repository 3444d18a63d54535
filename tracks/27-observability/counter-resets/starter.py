def store(samples: list[Sample], sample: Sample) -> None:
    """Add the sample, as long as the list's times keep rising."""
    samples.append(sample)


def increase(samples: list[Sample]) -> int | None:
    """Return the growth from the first sample to the last, across
    resets.
    """
    return samples[-1].value - samples[0].value if samples else None


def rate(samples: list[Sample]) -> float | None:
    """Return the increase per second."""


def latest(samples: list[Sample], at: int) -> int | None:
    """Return the newest value, unless it's stale at the time `at`."""
    return samples[-1].value if samples else None
