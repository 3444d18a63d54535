"""Sends a slow request to another process too. The first response counts."""

import asyncio

from protocol import Body, Handler, note


def hedge(forward: Handler, after_ms: int) -> Handler:
    async def handle(request: Body) -> Body:
        if "once" in request:
            return await forward(request)
        request = {**request, "tried": []}
        attempts = [asyncio.ensure_future(forward(request))]
        done, _ = await asyncio.wait(attempts, timeout=after_ms / 1000)
        if not done:
            note("hedged", request)
            attempts.append(asyncio.ensure_future(forward(request)))
            first = asyncio.FIRST_COMPLETED
            done, _ = await asyncio.wait(attempts, return_when=first)
        return done.pop().result()

    return handle
