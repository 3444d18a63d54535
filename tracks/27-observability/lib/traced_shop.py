# The five services of a traced shop: starting them, placing orders, and reading the spans that they export.
from typing import Any

from sim import actor, client, cluster, random, sleep, trace, uniform

NODES = {"gateway": "n1", "orders": "n2", "stock": "n3", "billing": "n4", "mail": "n5"}


def start_shop() -> Any:
    """Starts the five services and a collector, and returns a client."""
    cluster(nodes=5, latency=uniform(5, 20))
    actor("collector", lambda msg: None)
    return client()


async def place(caller: Any, number: int, item: str = "tea", header: str | None = None, within_ms: int = 0) -> Any:
    """Places an order at a random time within `within_ms`, and returns the operation."""
    await sleep(random.randint(0, within_ms))
    body = {"type": "order", "order": number, "item": item}
    return await caller.call("n1", body if header is None else {**body, "traceparent": header})


def exported() -> dict:
    """The messages to the collector, in lists by order and node: `exported()[3, "n2"]`."""
    found = {}
    for message in trace.messages(dest="collector", type="span"):
        found.setdefault((message["body"].get("order"), message["src"]), []).append(message)
    return found
