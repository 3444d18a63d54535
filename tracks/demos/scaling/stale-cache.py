"""Cache-aside, with or without lease tokens.

Remove the line with `leases` from invalidate().
Does a lease still keep the old price out?
"""
last: str | None = None  # what the latest request did to the cache


@node.on("cache_get")
def on_cache_get(msg: dict) -> None:
    global last
    key = msg["body"]["key"]
    last = "hit" if key in values else "miss"
    needs_no_token = last == "miss" and msg["body"].get("lease") is False
    found = {"token": None} if needs_no_token else lookup(key)
    reply(msg, {"type": "cache_get_ok", **found})


@node.on("cache_set")
def on_cache_set(msg: dict) -> None:
    global last
    key, value, token = [msg["body"][n] for n in ("key", "value", "token")]
    if value is None:
        leases.pop(key, None)
        return
    had_lease = key in leases
    if token is None:
        values[key] = value
        leases.pop(key, None)
    else:
        store(key, value, token)
    is_stored = token is None or (had_lease and key not in leases)
    last = "stored" if is_stored else "refused"


@node.on("cache_delete")
def on_cache_delete(msg: dict) -> None:
    global last
    invalidate(msg["body"]["key"])
    last = "deleted"
    reply(msg, {"type": "cache_delete_ok"})


async def read_without_lease(key: str) -> int:
    body = {"type": "cache_get", "key": key, "lease": False}
    found = await rpc("cache", body, timeout=50)
    if found.get("value") is not None:
        return found["value"]
    value = await db_read(key)
    entry = {"key": key, "value": value, "token": None}
    send("cache", {"type": "cache_set", **entry})
    return value


@node.on("get")
async def on_get(msg: dict) -> None:
    get = read if msg["body"].get("lease", True) else read_without_lease
    try:
        reply(msg, {"type": "get_ok", "value": await get(msg["body"]["key"])})
    except TimeoutError:
        reply(msg, {"type": "error", "code": 11, "text": "timed out"})


@node.view
def view() -> dict:
    if node.id != "cache":
        return {"role": "app"}
    return {"values": values, "leases": len(leases), "last": last}
