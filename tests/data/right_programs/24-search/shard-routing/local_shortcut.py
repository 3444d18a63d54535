# Serves a request for its own shard without a message.
def shard_of(id: str, routing: str | None) -> int:
    """Return the number of the shard that stores this document."""
    first = stable_hash(id if routing is None else routing)
    offset = stable_hash(id) % settings["routing_partition_size"]
    return (first + offset) % len(settings["routing_table"])


def shards_for(routings: list[str]) -> list[int]:
    """Return each shard that can have documents with these values."""
    count = len(settings["routing_table"])
    if not routings:
        return list(range(count))
    return sorted({
        (stable_hash(routing) + offset) % count
        for routing in routings
        for offset in range(settings["routing_partition_size"])
    })


async def route(request: dict) -> dict:
    """Return the response to an index, a delete or a get."""
    routing = request.get("routing")
    if routing is None and settings["routing_partition_size"] > 1:
        return ROUTING_MISSING
    shard = shard_of(request["id"], routing)
    if settings["routing_table"][shard] == node.id:
        return await execute(request["type"], request)
    response = await ask(shard, request)
    if response is None:
        return NO_SHARD if request["type"] == "get" else OUTCOME_UNKNOWN
    return response
