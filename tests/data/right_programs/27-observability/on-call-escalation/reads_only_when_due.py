# Reads the store only when its own copy of the record says that a page is due.
def due_level(record: dict | None, time: int) -> int | None:
    """Return the level that must be paged now, or None."""
    if record is None:
        return 0
    state, level, age = record["state"], record["level"], time - record["at"]
    if state == "sending" and age >= RESEND_MS:
        return level
    if state == "paged" and age >= ESCALATE_MS and level < LAST_LEVEL:
        return level + 1
    return None


async def read_record(incident: str) -> dict | None:
    """Return the store's record, or the known one after a timeout."""
    try:
        known[incident] = await load(incident)
    except TimeoutError:
        pass
    return known.get(incident)


async def change_record(incident: str, old: dict | None, new: dict) -> bool:
    """Return False only if the store says that the record isn't `old`."""
    try:
        if not await swap(incident, old, new):
            return False
    except TimeoutError:
        pass
    known[incident] = new
    return True


async def escalate(incident: str) -> None:
    """Claim and send the page that is due, if there is one."""
    if due_level(known.get(incident), clock()) is None:
        return
    record = await read_record(incident)
    level = due_level(record, clock())
    if level is None:
        return
    claim = {"state": "sending", "level": level, "at": clock()}
    if await change_record(incident, record, claim):
        if await page(incident, level):
            paged = {"state": "paged", "level": level, "at": clock()}
            await change_record(incident, claim, paged)
