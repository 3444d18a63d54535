async def save_entries(first: int) -> None:
    """Make the entries from index `first` on survive a crash."""


def load_entries(records: list[dict]) -> None:
    """Rebuild `log` as it was at the last save."""
