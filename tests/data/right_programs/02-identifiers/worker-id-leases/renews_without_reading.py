# Renews with the record that it last wrote, and reads only after a failed cas.
mine = None


async def write_lease(key: str, old: dict | None) -> bool:
    global lease_end, mine
    until, new = now() + LEASE_MS, next_record(old)
    if not await cas(key, old, new):
        return False
    lease_end, mine = until, new
    return True


async def renew() -> None:
    global worker, lease_end
    key = f"worker/{worker}"
    record = mine
    while record and record.get("owner") == node.id:
        if await write_lease(key, record):
            return
        record = await read(key)
    worker, lease_end = None, 0
    seen.clear()


def may_issue() -> bool:
    return worker is not None and now() < lease_end


def expired(key: str, record: dict) -> bool:
    known, since = seen.get(key, (None, 0))
    if known != record:
        seen[key] = (dict(record), now())
        return False
    return now() > since + LEASE_MS
