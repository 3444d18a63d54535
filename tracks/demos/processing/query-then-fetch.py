"""The demo: n1 to n3 have a shard each, and n4 only coordinates.

Try TIMEOUT_MS = 15. How many shards still respond in time?
"""
settings["routing_table"] = ["n1", "n2", "n3"]

best_ids: list[str] = []  # this shard's hits for the latest query
latest: dict = {}  # the newest search that this node coordinates


def find_hits(query: dict) -> list[dict]:
    ids = matching_ids(query["text"])
    terms = sorted({term for term, _ in analyze(query["text"])})
    hits = rank(ids, terms) if ids else []
    best_ids[:] = [hit["_id"] for hit in hits[: query["size"]]]
    return hits


async def ask(shard: int, request: dict) -> dict | None:
    """Return a shard's response, or None after 500 ms without one."""
    global latest
    name = settings["routing_table"][shard]
    is_query = request["type"] == "query"
    if is_query and latest.get("request") is not request:
        latest = {"request": request, "waiting": [], "failed": [], "hits": []}
    progress = latest
    if is_query:
        progress["waiting"].append(name)
    body = {**request, "type": "shard_" + request["type"], "shard": shard}
    body.pop("msg_id", None)
    try:
        response = await rpc(name, body, TIMEOUT_MS)
    except TimeoutError:
        response = None
    if is_query:
        progress["waiting"].remove(name)
        progress["hits"] += response["hits"] if response else []
    if response is None and request["type"] in ("query", "fetch"):
        progress["failed"].append(name)
    return response


def draw_shard() -> dict:
    items = [
        {
            "label": text_of(id),
            "note": id,
            "id": id,
            "color": node.id,
            "tone": "solid" if id in best_ids else None,
        }
        for id in sorted(numbers)[:12]
    ]
    return {
        "kind": "cells",
        "title": "Documents in each shard",
        "rows": {node.id: items},
        "notes": {node.id: f"hits: {len(best_ids)}"} if best_ids else {},
    }


def draw_search() -> dict:
    hits, texts = [], []
    for hit in sorted(latest["hits"], key=best_first):
        item = {"color": settings["routing_table"][hit["_shard"]]}
        hits.append({**item, "label": hit["_id"], "note": f"{hit['_score']:.2f}"})
        if "_source" in hit:
            texts.append({**item, "label": hit["_source"], "note": hit["_id"]})
    if waiting := ", ".join(latest["waiting"]):
        note = f"{node.id} has asked every shard, and waits for {waiting}."
    elif failed := ", ".join(latest["failed"]):
        note = f"{failed} didn't respond, so the result may lack better hits."
    else:
        best = f"the best {len(texts)} of {len(hits)} hits"
        note = f"{node.id} has fetched the texts of {best}."
    return {
        "kind": "cells",
        "title": f"The search for \"{latest['request']['text']}\" at {node.id}",
        "rows": {"hits by score": hits, "fetched texts": texts},
        "slots": 1,
        "note": note,
    }


@node.view
def view() -> dict:
    terms = [term for term, ids in postings.items() if ids]
    parts = [draw_shard()] if node.id in settings["routing_table"] else []
    parts += [draw_search()] if latest else []
    counts = {"documents": len(numbers), "terms": len(terms)}
    return {**counts, "picture": parts or None}
