# Ends each channel as soon as it has no running request, instead of all channels after the drain.
import asyncio

told: list[Channel] = []
ended: list[Channel] = []


async def on_request(channel: Channel, request: dict) -> None:
    if channel in ended:
        return
    if draining:
        send_frame(channel, {"id": request["id"], "error": 11})
        return
    entry = (channel, request["id"])
    running.append(entry)
    result = await handle(request)
    if entry in running:
        running.remove(entry)
        send_frame(channel, {"id": request["id"], "result": result})


def end_idle_channels() -> None:
    for channel in channels:
        if channel not in told:
            told.append(channel)
            send_frame(channel, {"goaway": True})
        if channel not in ended and all(c is not channel for c, _ in running):
            ended.append(channel)
            end_channel(channel)


async def poll(condition: Callable, limit_ms: int) -> None:
    deadline = now() + limit_ms
    end_idle_channels()
    while not condition() and now() < deadline:
        await sleep(5)
        end_idle_channels()


async def shutdown() -> None:
    global draining
    if draining:
        return
    draining = True
    await poll(lambda: not running, DRAIN_MS)
    while running:
        channel, request_id = running.pop()
        send_frame(channel, {"id": request_id, "error": 0})
    await asyncio.gather(disk.sync(FILE), poll(lambda: not channels, LINGER_MS))
    node.exit()
