# fails: keeps-lease
# why: Your node gives up a worker ID that it still owns, so it must wait a whole lease to get it back. Let only the owner in the record decide.
async def renew() -> None:
    global worker
    key = f"worker/{worker}"
    record = await read(key)
    if record["owner"] == node.id and may_issue():
        await write_lease(key, record)
    else:
        worker = None
