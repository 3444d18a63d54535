# Saves its promise once more before it saves a history.
async def establish() -> int | None:
    """Return the new epoch, or None if a round has no quorum."""
    infos = await ask_all({"type": "get_epoch"})
    if len(infos) < QUORUM:
        return None
    epoch = max(info["accepted_epoch"] for info in infos) + 1
    promises = await ask_all({"type": "new_epoch", "epoch": epoch})
    if len(promises) < QUORUM:
        return None
    best = max(
        promises, key=lambda p: (p["current_epoch"], last_zxid(p["history"]))
    )
    request = {"type": "new_leader", "epoch": epoch}
    acks = await ask_all({**request, "history": best["history"]})
    return epoch if len(acks) >= QUORUM else None


async def accept_epoch(epoch: int) -> bool:
    """Promise to ignore the leaders of older epochs."""
    if epoch <= accepted_epoch:
        return False
    await save_accepted_epoch(epoch)
    return True


async def accept_history(epoch: int, entries: list[dict]) -> bool:
    """Take over the history of this epoch's leader."""
    if epoch != accepted_epoch:
        return False
    await save_accepted_epoch(epoch)
    await save_history(entries)
    await save_current_epoch(epoch)
    return True
