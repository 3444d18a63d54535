"""Locks and fenced puts as a state machine, with leases that end on demand.

No timer frees a lock. Each replica notes when it applied the latest grant of a
lock, which is always after the owner sent its request. If a request names a lock
whose lease has run out, the leader adds the number of that grant to the command.
The command then frees the lock first, unless a renewal came before it in the log.
"""
from sim import now

# The clock can run 10% too fast, so a node waits longer than the lease.
LEASE_FACTOR = 1.15

PRECONDITION_FAILED = {"type": "error", "code": 22}


class Locks:
    def __init__(self) -> None:
        self.grants = 0  # counts acquisitions and renewals
        self.held: dict[str, dict] = {}  # by lock
        self.events: list[dict] = []
        # Each replica has its own times, so `apply` never reads them.
        self.granted_at: dict[str, int] = {}

    def expired_grant(self, name: str) -> int | None:
        lock = self.held.get(name)
        if lock and now() - self.granted_at[name] > lock["lease_ms"] * LEASE_FACTOR:
            return lock["grant"]
        return None

    def apply(self, command: dict) -> dict:
        name = command.get("lock")
        if name is None:
            return self.put(command)
        if name in self.held and self.held[name]["grant"] == command["expired_grant"]:
            self.free(name)
        if command["type"] == "acquire":
            return self.acquire(name, command["owner"], command["lease_ms"])
        lock = self.held.get(name)
        if lock is None or lock["token"] != command.get("token"):
            return PRECONDITION_FAILED
        if command["type"] == "put":
            return self.put(command)
        if lock["owner"] != command["owner"]:
            return PRECONDITION_FAILED
        self.free(name)
        return {"type": "release_ok"}

    def acquire(self, name: str, owner: str, lease_ms: int) -> dict:
        lock = self.held.get(name)
        if lock and lock["owner"] != owner:
            return PRECONDITION_FAILED
        self.grants += 1
        token = lock["token"] if lock else self.grants
        self.held[name] = {"owner": owner, "token": token, "grant": self.grants, "lease_ms": lease_ms}
        self.granted_at[name] = now()
        return {"type": "acquire_ok", "token": token}

    def free(self, name: str) -> None:
        del self.held[name]
        del self.granted_at[name]

    def put(self, command: dict) -> dict:
        revision = len(self.events) + 1
        self.events.append({"revision": revision, "key": command["key"], "value": command["value"]})
        return {"type": "put_ok", "revision": revision}

    def snapshot(self) -> dict:
        return {"grants": self.grants, "held": self.held, "events": self.events}

    def restore(self, state: dict) -> None:
        self.grants = state["grants"]
        self.held = state["held"]
        self.events = state["events"]
        self.granted_at = dict.fromkeys(self.held, now())
