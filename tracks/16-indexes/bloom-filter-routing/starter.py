def count(key: str, delta: int) -> list:
    """Change the key's counters.

    Return [position, bit] for changed bits.
    """
    for at in positions(key):
        counters[at] = 1 if delta > 0 else 0
    return [[at, counters[at]] for at in positions(key)]


async def put(key: str) -> None:
    """Add the key. Return when the router can find it."""
    keys.add(key)
    await publish(count(key, 1))


async def delete(key: str) -> None:
    """Remove the key, if this shard has it."""
    keys.discard(key)
    await publish(count(key, -1))


def shards_for(key: str) -> list[str]:
    """The shards that may have the key."""
    return [
        shard for shard, bits in summaries.items()
        if all(bits[at] for at in positions(key))
    ]
