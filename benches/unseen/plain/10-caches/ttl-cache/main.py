TTL_MS = 800
cache = {}


async def read(key):
    entry = cache.get(key)
    if entry is not None and now() - entry["at"] < TTL_MS:
        return entry["value"]
    began = now()
    value = await db_read(key)
    cache[key] = {"value": value, "at": began}
    return value


async def write(key, value):
    await db_write(key, value)
    if key in cache:
        del cache[key]
