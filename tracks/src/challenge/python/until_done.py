"""Sends an order again after every failure, however long that takes."""

from protocol import SOLD_OUT, Body, Handler, has_failed, is_order
from sim import sleep


def until_done(forward: Handler, pause_ms: int) -> Handler:
    async def handle(request: Body) -> Body:
        response = await forward(request)
        while is_order(request) and has_failed(response):
            if response == SOLD_OUT:
                break
            await sleep(pause_ms)
            response = await forward(request)
        return response

    return handle
