# The services `old-store` and `new-store`, between which a migration moves versioned values.
import hashlib

from sim import actor, actor_reply, now, sleep

PARTS = 16


class VersionedStore:
    """A write with a version applies only if that version is higher. A write without one gets the next version."""

    def __init__(self, name: str, keys: int) -> None:
        self.entries: dict[str, tuple] = {f"k{number}": (f"initial-{number}", 2) for number in range(keys)}
        self.changed_at: dict[str, float] = {}
        # How long a write that arrives now waits before it applies.
        self.write_ms = 0
        actor(name, lambda msg: self.serve(msg))

    def value(self, key: str) -> str | None:
        return self.entries.get(key, (None, 0))[0]

    def versions(self) -> list[dict[str, int]]:
        parts: list[dict[str, int]] = [{} for _ in range(PARTS)]
        for key in sorted(self.entries):
            parts[int(key[1:]) % PARTS][key] = self.entries[key][1]
        return parts

    def respond(self, request: dict) -> dict:
        kind, key = request["type"], request.get("key", "")
        value, version = self.entries.get(key, (None, 0))
        if kind == "digests":
            return {"digests": [hashlib.sha256(str(part).encode()).hexdigest()[:8] for part in self.versions()]}
        if kind == "versions":
            return {"versions": self.versions()[request["part"]]}
        if kind == "delete":
            self.entries.pop(key, None)
        elif kind == "write" and request.get("version", version + 1) > version:
            value, version = request["value"], request.get("version", version + 1)
            self.entries[key], self.changed_at[key] = (value, version), now()
        return {"value": value, "version": version} if kind == "read" else {"version": version}

    async def serve(self, msg: dict) -> None:
        if msg["body"]["type"] == "write" and self.write_ms:
            await sleep(self.write_ms)
        actor_reply(msg, {"type": f"{msg['body']['type']}_ok", **self.respond(msg["body"])})
