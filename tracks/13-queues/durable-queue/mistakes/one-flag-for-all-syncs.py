# fails: fifo-order
# why: Your node takes the end of one sync as proof for later removals, so a crash can undo an "empty". Wait for a sync of your own.
is_unsynced = False


@node.on("dequeue")
async def dequeue(msg: dict) -> None:
    global is_unsynced
    value = None
    if waiting:
        value = waiting.pop(0)
        append({"op": "dequeue"})
        is_unsynced = True
    if is_unsynced:
        await sync()
        is_unsynced = False
    reply(msg, {"type": "dequeue_ok", "value": value})
