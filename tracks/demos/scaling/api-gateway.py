"""A gateway that routes by path and caches responses.

Try to remove the test of `is_fresh` in lookup().
What does the client get while files is down?
"""
ROUTES = {"/users": "users", "/static": "files"}

counts = {"waiting": 0, "hits": 0, "timeouts": 0}
log: list[dict] = []  # the last four requests


@node.on("request")
async def on_request(msg: dict) -> None:
    path = normalize(msg["body"].get("path", ""))
    entry = {"path": msg["body"].get("path", ""), "at": now()}
    response = await serve({"headers": {}, **msg["body"], "path": path}, entry)
    entry.update({"status": response["status"], "ms": now() - entry["at"]})
    reply(msg, response)


async def serve(request: dict, entry: dict) -> dict:
    """Respond from the cache, or else ask the service of this path."""
    service = route(request["path"], ROUTES)
    if service is None:
        return error_response(404)  # not found
    is_get = request.get("method") == "GET"
    found = lookup(request) if is_get else None
    entry["target"] = "cache" if found else service
    entry["number"] = log[-1]["number"] + 1 if log else 1
    log[:] = [*log[-3:], entry]
    if found:
        counts["hits"] += 1
        response, stored_at = found
        seconds = str(math.ceil((now() - stored_at) / SECOND_MS))
        return {**response, "headers": {**response["headers"], "age": seconds}}
    counts["waiting"] += 1
    response = await proxy(service, request)
    counts["waiting"] -= 1
    if response["status"] == 504:
        counts["timeouts"] += 1
    if is_get:
        store(request, response)
    return response


def draw_request(entry: dict) -> dict:
    target = entry["target"]
    style = {"tone": "solid"} if target == "cache" else {"color": target}
    row: dict = {"sent to": {"label": target, **style}}
    if "status" not in entry:
        return {**row, "status": {"label": "…", "tone": "dashed"}}
    tone = None if entry["status"] == 200 else "bad"
    status = {"label": entry["status"], "tone": tone}
    if entry["status"] == 504:
        status["note"] = "timeout"
    return {**row, "status": status, "waited": f"{entry['ms']} ms"}


def draw_cache() -> dict:
    stored, lookups = [], []
    for path, variants in cache.items():
        for response, at in variants.values():
            end = at + SECOND_MS * directives(response)["max-age"]
            stored.append({"label": f"{path} is fresh", "from": at, "to": end})
    for entry in log:
        if entry["path"] in cache:
            point = {"label": "miss", "id": entry["number"], "from": entry["at"]}
            if entry["target"] == "cache":
                point.update({"label": "hit", "tone": "solid"})
            lookups.append(point)
    rows = {"stored": stored, "requests": lookups}
    return {"kind": "intervals", "title": "The gateway's cache", "rows": rows}


@node.view
def view() -> dict:
    requests = {
        "kind": "table",
        "title": "Requests at the gateway",
        "columns": ["sent to", "status", "waited"],
        "rows": {f"{e['number']}. {e['path']}": draw_request(e) for e in log},
    }
    return {**counts, "picture": [requests, draw_cache()] if cache else requests}
