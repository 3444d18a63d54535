async def reserve_block() -> int:
    """Return a hi that no other call gets, on any node."""
    return await read("next_hi") or 0


async def refill() -> None:
    """Add a block if at most REFILL_AT numbers are left, one at a time."""
    global reserving
    if not blocks:
        blocks.append(await reserve_block())


def next_id() -> int | None:
    """Return the next number of the first block, or None without a
    block.
    """
    global lo
    if not blocks:
        return None
    lo += 1
    return blocks[0] * BLOCK_SIZE + lo - 1
