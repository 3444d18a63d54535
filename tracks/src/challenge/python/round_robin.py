"""Sends the requests to the next tier's processes in turn."""

from protocol import Body, Handler, call, in_turn, next_tier


def round_robin() -> Handler:
    count = 0

    async def handle(request: Body) -> Body:
        nonlocal count
        target = in_turn(next_tier, count, request)
        count += 1
        return await call(target, request)

    return handle
