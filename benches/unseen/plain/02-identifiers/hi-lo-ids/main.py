async def reserve_block():
    while True:
        try:
            old = await read("next_hi")
            hi = 0 if old is None else old
            if await cas("next_hi", old, hi + 1):
                return hi
        except TimeoutError:
            pass
        await sleep(7)


async def refill():
    global reserving
    left = len(blocks) * BLOCK_SIZE - lo
    if reserving or left > REFILL_AT:
        return
    reserving = True
    hi = await reserve_block()
    reserving = False
    blocks.append(hi)


def next_id():
    global lo
    if len(blocks) == 0:
        return None
    result = blocks[0] * BLOCK_SIZE + lo
    lo = lo + 1
    if lo == BLOCK_SIZE:
        del blocks[0]
        lo = 0
    return result
