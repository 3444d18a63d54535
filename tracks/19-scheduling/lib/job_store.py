# The service `store`: it grants a leader lease, and keeps records that only the newest term can change.
from sim import actor, actor_reply, cluster, now, uniform

LEASE_MS = 300
REFUSED = {"type": "error", "code": 22}


class JobStore:
    """Also starts the two schedulers that compete for the lease."""

    def __init__(self, records: dict) -> None:
        self.records, self.leader, self.term, self.expires_at = records, "n1", 0, 0.0
        cluster(nodes=2, latency=uniform(5, 10))
        actor("store", lambda msg: actor_reply(msg, self.respond(msg["src"], msg["body"])))

    def respond(self, sender: str, request: dict) -> dict:
        if request["type"] == "load":
            return {"type": "load_ok", "records": self.records}
        if request["type"] == "lease" and now() >= self.expires_at:
            self.leader, self.term = sender, self.term + 1
        elif request["term"] != self.term:
            return REFUSED
        if request["type"] == "lease":
            self.expires_at = now() + LEASE_MS
            return {"type": "lease_ok", "term": self.term}
        self.records[request["key"]] = request["value"]
        return {"type": "save_ok"}
