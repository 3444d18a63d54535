# Syncs each write before its response, instead of once before the exit.
async def on_request(channel: Channel, request: dict) -> None:
    """Handle and track a request. Refuse it while draining."""
    id = request["id"]
    if draining:
        send_frame(channel, {"id": id, "error": 11})
        return
    running.append((channel, id))
    result = await handle(request)
    await disk.sync(FILE)
    running.remove((channel, id))
    send_frame(channel, {"id": id, "result": result})


async def shutdown() -> None:
    """Announce, drain, close the channels, sync and exit."""
    global draining
    draining = True
    for channel in channels:
        send_frame(channel, {"goaway": True})
    await wait_until(lambda: not running, DRAIN_MS)
    for channel, id in running:
        send_frame(channel, {"id": id, "error": 0})
    for channel in channels:
        end_channel(channel)
    await wait_until(lambda: not channels, LINGER_MS)
    node.exit()
