async def refresh() -> bool:
    global fresh_at
    began = now()
    index = await ask_read_index()
    if index is None:
        return False
    await wait_applied(index)
    if fresh_at is None or began > fresh_at:
        fresh_at = began
    return True


async def follower_read(command: dict) -> dict:
    limit = command.get("max_staleness", 0)
    fresh = fresh_at is not None and now() - fresh_at < limit
    if fresh or await refresh():
        return execute(command)
    return error(11)
