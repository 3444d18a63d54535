async def fetch(key: str) -> int:
    """Read the database, cache the value with both limits, and return
    it.
    """
    value = await db_read(key)
    cache[key] = (value, now() + SOFT_MIN_MS, now() + SOFT_MIN_MS)
    return value


async def read(key: str) -> int:
    """Wait only for a missing or expired entry. Refresh a stale one."""
    if key not in cache or now() >= cache[key][1]:
        return await fetch(key)
    return cache[key][0]


async def refresh(key: str) -> None:
    """Fetch the key. After a TimeoutError, keep the entry as it is."""
