# The actor `redis`, a key-value store that all gateways share.
from typing import Any

from sim import actor, actor_reply


class Redis:
    """`ignores` and `loses_response` get a command's body. Replace them to cause faults."""

    def __init__(self) -> None:
        self.values: dict[str, Any] = {}
        self.ignores: Any = None
        self.loses_response: Any = None
        actor("redis", lambda msg: self.receive(msg))

    def receive(self, msg: dict) -> None:
        body = msg["body"]
        if self.ignores and self.ignores(body):
            return
        value = self.run(body, str(body.get("key")))
        if not (self.loses_response and self.loses_response(body)):
            actor_reply(msg, {"type": f"{body['type']}_ok", "value": value})

    def run(self, body: dict, key: str) -> Any:
        """Returns the new value for `incrby`, and the old value for `get`, `set` and `del`."""
        old = self.values.get(key)
        if body["type"] == "incrby":
            self.values[key] = (old or 0) + body["by"]
            return self.values[key]
        if body["type"] == "set" and (old is None or not body.get("nx")):
            self.values[key] = body["value"]
        elif body["type"] == "del":
            self.values.pop(key, None)
        return old
