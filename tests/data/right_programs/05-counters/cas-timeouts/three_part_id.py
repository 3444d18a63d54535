# Uses a change ID of three parts: the node's name, its incarnation and a counter.
incarnation = str(uuid.uuid4())
started = 0


async def add(delta: int) -> None:
    global started
    started += 1
    change_id = [node.id, incarnation, started]
    while True:
        try:
            old = await read()
            if old["last"].get(node.id) == change_id:
                return
            last = {**old["last"], node.id: change_id}
            if await cas(old, {"sum": old["sum"] + delta, "last": last}):
                return
        except TimeoutError:
            pass  # The next read shows whether the cas has happened.
