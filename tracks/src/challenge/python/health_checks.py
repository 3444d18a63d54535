"""Sends the requests in turn to the processes that respond to pings."""

import asyncio

from protocol import Body, Handler, call, in_turn, next_tier, responds_to_ping
from sim import every, now


def health_checks(silence_ms: int) -> Handler:
    heard = {target: now() for target in next_tier}
    count = 0

    async def ping(target: str) -> None:
        if await responds_to_ping(target):
            heard[target] = now()

    def ping_all() -> None:
        for target in next_tier:
            asyncio.create_task(ping(target))

    every(silence_ms / 2, ping_all)

    async def handle(request: Body) -> Body:
        nonlocal count
        oldest = now() - silence_ms
        healthy = [name for name in next_tier if heard[name] >= oldest]
        targets = healthy or next_tier
        count += 1
        return await call(in_turn(targets, count, request), request)

    return handle
