"""A gateway that routes by path and caches responses.

Try to remove the test of `is_fresh` in lookup().
What does the client get while files is down?
"""
ROUTES = {"/users": "users", "/static": "files"}

counts = {"waiting": 0, "hits": 0, "timeouts": 0}


@node.on("request")
async def on_request(msg: dict) -> None:
    path = normalize(msg["body"].get("path", ""))
    reply(msg, await handle({"headers": {}, **msg["body"], "path": path}))


async def handle(request: dict) -> dict:
    """Respond from the cache, or else ask the service of this path."""
    service = route(request["path"], ROUTES)
    if service is None:
        return error_response(404)  # not found
    is_get = request.get("method") == "GET"
    if found := is_get and lookup(request):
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


@node.view
def view() -> dict:
    return counts
