# Chooses the backend by the client's name, so one client always gets the same one.
@node.on("request")
async def on_request(msg: dict) -> None:
    request = msg["body"]
    request["headers"]["x-forwarded-for"] = msg["src"]
    backend = backends[(sum(msg["src"].encode()) + 1) % len(backends)]
    try:
        response = await forward(backend, request, TIMEOUT_MS)
    except TimeoutError:
        response = error_response(504)
    reply(msg, response)
