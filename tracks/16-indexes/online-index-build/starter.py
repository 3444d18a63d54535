def index_changes(old: dict | None, new: dict | None) -> tuple[list, list]:
    """The entries to delete and the entries to add, in this server's
    state.
    """
    if state == ABSENT:
        return [], []
    return [entry(old)] if old else [], [entry(new)] if new else []


async def find(city: str) -> list[int]:
    """The IDs of the rows with this city."""
    return await search_rows(city)


async def create_index() -> None:
    """Take the index from ABSENT to PUBLIC."""
    await publish(PUBLIC)
    await backfill()


async def drop_index() -> None:
    """Take the index from PUBLIC to ABSENT, and leave no entries."""
    await publish(ABSENT)
