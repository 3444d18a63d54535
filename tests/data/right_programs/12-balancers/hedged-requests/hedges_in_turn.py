# Chooses the hedge's server with `pick`, which also changes the servers of later requests.
async def forward(request: dict) -> dict:
    earn()
    first = pick(servers)
    if first is None:
        return REFUSED
    responses = mailbox()
    start_attempt(first, request, responses)
    others = [server for server in servers if server != first]
    if request["method"] != "GET" or not others:
        return await responses.take()
    try:
        return await responses.take(timeout=hedge_delay_ms)
    except TimeoutError:
        if not spend():
            return await responses.take()
    start_attempt(str(pick(others)), request, responses)
    earlier = await responses.take()
    if earlier["type"] != "error":
        return earlier
    later = await responses.take()
    return earlier if later["type"] == "error" else later
