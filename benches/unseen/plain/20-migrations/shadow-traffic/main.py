async def serve(msg):
    global in_flight
    body = msg["body"]
    first = await call(PRIMARY, body)
    respond(msg, first)
    if body["method"] != "GET" or first is None:
        return
    if in_flight >= MAX_IN_FLIGHT:
        return
    in_flight += 1
    second, candidate = await gather(call(SECONDARY, body), call(CANDIDATE, body))
    in_flight -= 1
    if second is None or candidate is None:
        return
    for f in differing_fields(first, second):
        noise[(body["path"], f)] += 1
    for f in differing_fields(first, candidate):
        raw[(body["path"], f)] += 1


def differing_fields(a, b):
    fields = sorted(set(a) | set(b), reverse=True)
    return [f for f in fields if f not in a or f not in b or a[f] != b[f]]


def regressions():
    return sorted(k for k in raw if raw[k] > 2 * noise[k])
