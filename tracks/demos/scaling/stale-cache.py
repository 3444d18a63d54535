"""Cache-aside, with or without lease tokens.

Remove the line with `leases` from invalidate().
Does a lease still keep the old price out?
"""
from sim import clock

NOTES = {
    "stored": "The cache has stored the value that a reader got from the database.",
    "refused": "The reader's lease has ended, so the cache has refused its value.",
    "hit": "The cache has served its own value, without asking the database.",
}

last: str | None = None  # what the latest request did to the cache
events: list[dict] = []  # this node's row of the picture


def axis_ms() -> int:
    """Return a time that all nodes share, and that fits on an axis."""
    return clock() % 100_000


def log(label: str, tone: str | None = None) -> None:
    events[:] = [*events[-2:], {"label": label, "from": axis_ms(), "tone": tone}]


@node.on("cache_get")
def on_cache_get(msg: dict) -> None:
    global last
    key = msg["body"]["key"]
    last = "hit" if key in values else "miss"
    needs_no_token = last == "miss" and msg["body"].get("lease") is False
    found = {"token": None} if needs_no_token else lookup(key)
    if last == "hit":
        log(f"hit {values[key]}")
    else:
        log("miss, lease" if found.get("token") else "miss")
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
    if is_stored:
        log(f"stores {value}", "solid")
    else:
        log(f"refuses {value}", "marked")


@node.on("cache_delete")
def on_cache_delete(msg: dict) -> None:
    global last
    log("delete ends lease" if msg["body"]["key"] in leases else "delete")
    invalidate(msg["body"]["key"])
    last = "deleted"
    reply(msg, {"type": "cache_delete_ok"})


async def call_db(body: dict) -> dict:
    """Raises TimeoutError after 500 ms."""
    call = {"label": "no response from db", "from": axis_ms(), "tone": "bad"}
    events[:] = [{**call, "label": f"{body['type']}s db…", "tone": "dashed"}]
    try:
        response = await rpc("db", body, timeout=500)
        label = f"reads {response.get('value')}"
        if body["type"] == "write":
            label = f"writes {body['value']}"
        call.update({"label": label, "tone": None})
        return response
    finally:
        events[:] = [{**call, "to": axis_ms()}]


async def db_read(key: str) -> int:
    return (await call_db({"type": "read", "key": key}))["value"]


async def db_write(key: str, value: int) -> None:
    await call_db({"type": "write", "key": key, "value": value})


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
    title = "Calls to the database, and events at the cache"
    row = {"kind": "intervals", "title": title, "rows": {node.id: events}}
    if node.id != "cache":
        return {"role": "app", "picture": row}
    # This title joins the cache's row with that of the database.
    table = {"kind": "table", "title": "Stored values", "rows": {"cache": values}}
    table["note"] = NOTES.get(last or "")
    state = {"values": values, "leases": len(leases), "last": last}
    return {**state, "picture": [row, table]}
