# Waiters look for the flight's status every 10 ms instead of using mailboxes.
from sim import sleep

outcomes: dict[str, list[int]] = {}


async def fetch(request: dict) -> dict:
    path = request["path"]
    if now() < uncacheable_until.get(path, 0):
        return await ask_origin(request)
    if path not in outcomes:
        outcomes[path] = []
        response = await ask_origin(request)
        outcomes.pop(path).append(response["status"])
        return response
    outcome = outcomes[path]
    while not outcome:
        await sleep(10)
    if outcome[0] >= 500:
        return error_response(outcome[0])
    return lookup(request) or await fetch(request)


async def ask_origin(request: dict) -> dict:
    response = await proxy("origin", request)
    if store(request, response):
        uncacheable_until.pop(request["path"], None)
    elif response["status"] < 500:
        uncacheable_until[request["path"]] = now() + HIT_FOR_MISS_MS
    return response
