# Concurrent requests for a hot key share one read.

import asyncio

loading: dict = {}


def count(key: str) -> None:
    global counters
    counters[key] = counters.pop(key, 0) + 1
    if len(counters) > COUNTERS_MAX:
        counters = {name: n - 1 for name, n in counters.items() if n > 1}


async def load(key: str) -> int:
    value = await read_shared(key)
    if counters.get(key, 0) >= HOT_COUNT:
        copies[key] = (value, now() + COPY_MS)
    return value


async def read(key: str) -> int:
    count(key)
    if key in copies and now() < copies[key][1]:
        return copies[key][0]
    copies.pop(key, None)
    if counters.get(key, 0) < HOT_COUNT:
        return await load(key)
    if key not in loading or loading[key].done():
        loading[key] = asyncio.create_task(load(key))
    return await loading[key]
