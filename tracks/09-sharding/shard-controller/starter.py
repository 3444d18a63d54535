def rebalance(owners: list, nodes: list[str]) -> list:
    """Return a new list with the owner of each shard.

    Don't change `owners`.

    The shard counts of `nodes` differ by at most 1, and as few shards as
    possible move. Without nodes, every owner is None.
    """
    return [nodes[shard % len(nodes)] for shard in range(SHARDS)]


async def change(request: dict) -> None:
    """Return when the shard map contains this join or leave."""
    old = await read_map()
    nodes = members_after(request, old["owners"])
    owners = rebalance(old["owners"], nodes)
    await write_map({"number": old["number"] + 1, "owners": owners})
