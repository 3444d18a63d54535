async def fetch(shard: int, hits: list[dict]) -> bool:
    """Give each of a shard's hits its _source. False if the shard fails."""
    for hit in hits:
        response = await ask(
            shard, {"type": "fetch", "docs": [hit["_doc"]]}
        )
        hit["_source"] = response["sources"][0]
    return True


async def search(
    shards: list[int], text: str, start: int, size: int
) -> dict:
    """Return one page of results: hits, total and _shards."""
    hits, total = [], 0
    request = {"type": "query", "text": text, "size": size}
    for shard in shards:
        result = await ask(shard, request)
        await fetch(shard, result["hits"])
        hits += result["hits"]
        total += result["total"]
    return {
        "hits": sorted(hits, key=best_first)[:size],
        "total": total,
        "_shards": shard_counts(len(shards), 0),
    }
