async def undo(keys, start_ts):
    for key in keys:
        await roll_back(key, start_ts)
    return False


async def commit(start_ts, writes):
    keys = sorted(writes, reverse=True)
    primary = keys[0]
    results = await gather(*[prewrite(k, writes[k], start_ts, primary) for k in keys])
    if not all(results):
        return await undo(keys, start_ts)
    ts = await timestamp()
    ok = await commit_key(primary, start_ts, ts)
    if not ok:
        return await undo(keys, start_ts)
    for k in keys[1:]:
        await commit_key(k, start_ts, ts)
    return True


async def resolve_lock(key, lock):
    start = lock["start_ts"]
    await roll_back(lock["primary"], start)
    ts = await find_commit(lock["primary"], start)
    if ts is None:
        await roll_back(key, start)
    else:
        await commit_key(key, start, ts)
