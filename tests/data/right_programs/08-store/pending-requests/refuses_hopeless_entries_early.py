# An applied entry of a higher term refuses all later requests of earlier terms.
async def replicate(command: dict) -> dict:
    """Return the command's result, error 11 (no effect) or 13 (unknown)."""
    position = propose(command)
    if position is None:
        return error(11)
    waiting[position] = mailbox()
    try:
        return await waiting[position].take(1000)
    except TimeoutError:
        return error(13)
    finally:
        del waiting[position]


def on_applied(index: int, term: int, result: dict | None) -> None:
    for (entry_index, entry_term), box in waiting.items():
        if entry_index == index or (entry_index > index and entry_term < term):
            box.put(result if entry_term == term else error(11))
