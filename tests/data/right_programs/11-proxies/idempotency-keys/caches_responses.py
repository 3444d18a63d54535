# Also keeps finished records in memory, and responds to their retries without Redis.
finished: dict[str, dict] = {}


async def post(request: dict) -> dict:
    headers = request["headers"]
    if not headers.get("idempotency-key"):
        return error_response(400)
    name = f"{headers['x-user']}:{headers['idempotency-key']}"
    record = {"fingerprint": [request["path"], request["text"]]}
    try:
        earlier = finished.get(name) or await claim(name, record)
    except TimeoutError:
        return error_response(503)
    if earlier is not None:
        if earlier["fingerprint"] != record["fingerprint"]:
            return error_response(422)
        return earlier.get("response") or error_response(409)
    response = await proxy("printer", request)
    if response["status"] == 503:
        await release(name)
    else:
        finished[name] = {**record, "response": response}
        await save(name, finished[name])
    return response
