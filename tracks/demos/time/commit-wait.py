"""A clock with a fixed uncertainty, and the view of the demo."""
UNCERTAINTY_MS = 50
MS_PER_DAY = 86_400_000


def interval() -> tuple[int, int]:
    """Return bounds on the true time. Try a smaller UNCERTAINTY_MS."""
    return clock() - UNCERTAINTY_MS, clock() + UNCERTAINTY_MS + 1


@node.view
def view() -> dict:
    stamps = [at for pairs in versions.values() for at, _ in pairs]
    newest = max(stamps + [at for _, at in pending], default=[0, 0])
    return {
        "stamp": newest,
        "stamp_ms": newest[0] % MS_PER_DAY,
        "pending": len(pending),
        "versions": len(stamps),
    }
