"""Turns the hot key into one key for each shard. A read asks them all."""

import asyncio

from protocol import Body, Handler, is_order, joined, next_tier

HOT_KEY = "post0"


def split_hot_key(forward: Handler) -> Handler:
    shards = max(1, len(next_tier))
    parts = [f"{HOT_KEY}/{number}" for number in range(shards)]
    orders = 0

    async def handle(request: Body) -> Body:
        nonlocal orders
        if request["key"] != HOT_KEY:
            return await forward(request)
        if is_order(request):
            orders += 1
            part = parts[orders % len(parts)]
            return await forward({**request, "key": part})
        calls = [forward({**request, "key": part}) for part in parts]
        return joined(await asyncio.gather(*calls))

    return handle
