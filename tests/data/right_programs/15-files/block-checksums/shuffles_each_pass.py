# Scrubs the blocks of each pass in a new random order.
import random

todo: list[tuple[str, int]] = []


async def scrub() -> None:
    if not todo:
        todo.extend(all_blocks())
        random.shuffle(todo)
    if todo:
        await read_block(*todo.pop())


async def read_block(chunk: str, number: int) -> str | None:
    """The intact block, repaired if necessary. None without a good copy."""
    expected = stored_checksum(chunk, number)
    data = load_block(chunk, number)
    if checksum(data) == expected:
        return data
    for peer in node.peers:
        data = await fetch(peer, chunk, number)
        if data is not None and checksum(data) == expected:
            await store_block(chunk, number, data)
            return data
    return None


async def overwrite(chunk: str, number: int, at: int, data: str) -> bool:
    """Replace bytes of a block. False if its other bytes are unknown."""
    if len(data) < BLOCK_BYTES:
        old = await read_block(chunk, number)
        if old is None:
            return False
        data = old[:at] + data + old[at + len(data):]
    await store_block(chunk, number, data)
    return True
