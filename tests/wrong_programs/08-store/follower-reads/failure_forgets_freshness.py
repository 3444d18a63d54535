# A failed refresh forgets the earlier ones.
async def refresh() -> bool:
    global fresh_at
    asked_at = now()
    index = await ask_read_index()
    if index is None:
        fresh_at = None
        return False
    await wait_applied(index)
    fresh_at = max(fresh_at or 0, asked_at)
    return True


async def follower_read(command: dict) -> dict:
    limit = command.get("max_staleness", 0)
    if fresh_at is None or now() - fresh_at >= limit:
        if not await refresh():
            return error(11)
    return execute(command)
