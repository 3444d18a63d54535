"""The one record in `lin-kv`. Compare-and-set decides between brokers that want to change it at the same time.

`epoch` grows with each new `leader`. `in_sync` lists the disks that have every committed entry.
`version` grows with each change, so a delayed compare-and-set can't match a later record.
"""

from sim import rpc

KEY = "cluster"
TIMEOUT_MS = 200
INITIAL = {"version": 0, "epoch": 0, "leader": None, "in_sync": []}


async def read() -> dict | None:
    """The current record, or None if `lin-kv` is out of reach."""
    try:
        response = await rpc("lin-kv", {"type": "read", "key": KEY}, timeout=TIMEOUT_MS)
    except TimeoutError:
        return None
    return response.get("value", INITIAL)


async def change(record: dict, changes: dict) -> dict | None:
    """Returns the changed record, or None if the change failed or its outcome is unknown."""
    changed = {**record, **changes, "version": record["version"] + 1}
    request = {"type": "cas", "key": KEY, "from": record, "to": changed, "create_if_not_exists": True}
    try:
        response = await rpc("lin-kv", request, timeout=TIMEOUT_MS)
    except TimeoutError:
        return None
    return changed if response["type"] == "cas_ok" else None
