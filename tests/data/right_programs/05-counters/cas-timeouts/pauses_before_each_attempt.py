# Pauses before every attempt, also before the first.
async def add(delta: int) -> None:
    change_id = str(uuid.uuid4())
    while True:
        await sleep(random.randint(40, 100))
        try:
            old = await read()
            if old["last"].get(node.id) == change_id:
                return
            last = {**old["last"], node.id: change_id}
            if await cas(old, {"sum": old["sum"] + delta, "last": last}):
                return
        except TimeoutError:
            pass  # The next read shows whether the cas has happened.
