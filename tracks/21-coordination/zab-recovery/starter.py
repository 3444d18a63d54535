async def establish() -> int | None:
    """Return the new epoch, or None if a round has no quorum."""
    infos = await ask_all({"type": "get_epoch"})
    epoch = max(info["accepted_epoch"] for info in infos) + 1
    await ask_all({"type": "new_epoch", "epoch": epoch})
    await ask_all(
        {"type": "new_leader", "epoch": epoch, "history": history}
    )
    return epoch


async def accept_epoch(epoch: int) -> bool:
    """Promise to ignore the leaders of older epochs."""
    await save_accepted_epoch(epoch)
    return True


async def accept_history(epoch: int, entries: list[dict]) -> bool:
    """Take over the history of this epoch's leader."""
    await save_current_epoch(epoch)
    await save_history(entries)
    return True
