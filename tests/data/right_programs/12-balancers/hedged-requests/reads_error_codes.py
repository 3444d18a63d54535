# Reads the codes of the errors, to prefer error 0 (outcome unknown) if both attempts fail.
async def forward(request: dict) -> dict:
    earn()
    first = pick(servers)
    if first is None:
        return REFUSED
    responses = mailbox()
    start_attempt(first, request, responses)
    if request["method"] == "GET":
        after(hedge_delay_ms, lambda: responses.put(None))
    attempts, errors = 1, []
    while len(errors) < attempts:
        response = await responses.take()
        if response is None:
            others = [name for name in servers if name != first]
            if others and spend():
                start_attempt(pick(others[::-1]), request, responses)
                attempts += 1
        elif response["type"] == "error":
            errors.append(response)
        else:
            return response
    return min(errors, key=lambda error: error["code"])
