# Nodes with signing keys, and the channels between them.
from typing import Any

from lib.security import configure, public_key, secret
from sim import cluster, view

signing_keys: dict[str, bytes] = {}


async def start_peers(count: int, latency: Any, others: list[str]) -> list[str]:
    """Starts nodes that know each other's public keys, and those of the processes in `others`."""
    nodes = cluster(nodes=count, latency=latency)
    signing_keys.update({name: secret() for name in nodes + others})
    identities = {name: public_key(seed) for name, seed in signing_keys.items()}
    for node in nodes:
        await configure([node], signing_key=signing_keys[node].hex(), identities=identities)
    return nodes


def channels_of(node: str) -> dict[str, dict]:
    """A node's open channels by ID, each with `peer`, `send_key` and `receive_key`."""
    return (view(node) or {}).get("channels", {})


def payload(msg: dict) -> dict:
    """A message's body without the IDs that tie a response to its request."""
    return {name: value for name, value in msg["body"].items() if name not in ("msg_id", "in_reply_to")}
