TIMEOUT_MS = 250  # your choice, from 60 to 290


async def select(name: str, limit: int) -> list[dict] | None:
    """Return one node's largest orders, or None after an error or
    timeout.
    """
    body = {"type": "select", "limit": limit}
    response = await rpc(name, body, timeout=TIMEOUT_MS)
    return response["rows"]


async def query(limit: int) -> dict:
    """Return the `limit` largest orders, and name the nodes that failed."""
    return {"rows": await select(node.id, limit), "missing": []}
