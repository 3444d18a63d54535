"""Sends the reads to all processes in turn, and the rest to the first."""

from protocol import Body, Handler, call, in_turn, is_plain_read, next_tier


def read_replicas() -> Handler:
    reads = 0

    async def handle(request: Body) -> Body:
        nonlocal reads
        if not is_plain_read(request):
            return await call(next_tier[0], request)
        reads += 1
        return await call(in_turn(next_tier, reads, request), request)

    return handle
