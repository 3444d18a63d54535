"""Spreads a key's orders over all processes. A read must ask them all."""

import asyncio

from protocol import Body, Handler, call, is_order, joined, next_tier


def split_keys() -> Handler:
    orders = 0

    async def handle(request: Body) -> Body:
        nonlocal orders
        if is_order(request):
            orders += 1
            return await call(next_tier[orders % len(next_tier)], request)
        calls = [call(target, request) for target in next_tier]
        return joined(await asyncio.gather(*calls))

    return handle
