"""The order of all batches: a list of IDs in lin-kv that only grows.

The list is split into pages, one per key, so that each request stays small.
"""
import asyncio

from sim import rpc

PAGE_SIZE = 8
TIMEOUT_MS = 100

ids: list[str] = []


async def read_page(number: int) -> list[str]:
    request = {"type": "read", "key": f"page-{number}"}
    response = await rpc("lin-kv", request, timeout=TIMEOUT_MS)
    return response.get("value", [])


async def refresh() -> None:
    """Read up to the end of the list, with more pages at once the longer it takes."""
    rounds = 0
    while True:
        first = len(ids) // PAGE_SIZE
        numbers = range(first, first + max(1, rounds * rounds))
        for page in await asyncio.gather(*[read_page(n) for n in numbers]):
            ids.extend(page[len(ids) % PAGE_SIZE :])
            if len(page) < PAGE_SIZE:
                return
        rounds += 1


async def append(batch_id: str) -> None:
    """Afterwards, `ids` ends with this batch. A timeout leaves the outcome unknown."""
    while True:
        await refresh()
        number = len(ids) // PAGE_SIZE
        page = ids[number * PAGE_SIZE :]
        request = {
            "type": "cas",
            "key": f"page-{number}",
            "from": page,
            "to": [*page, batch_id],
            "create_if_not_exists": True,
        }
        response = await rpc("lin-kv", request, timeout=TIMEOUT_MS)
        if response["type"] == "cas_ok":
            ids.append(batch_id)
            return
