# Witnesses for checks that judge a state instead of a message.
from sim import trace


def latest_event() -> int:
    """A witness for "now". The page plays a failed run only up to its last witness."""
    return trace.stats()["events"] - 1
