"""The values, and the result of each client's latest request."""

KEY_MISSING = {"type": "error", "code": 20}
PRECONDITION_FAILED = {"type": "error", "code": 22}
SUPERSEDED = {"type": "error", "code": 0}


class Store:
    def __init__(self) -> None:
        self.values: dict[str, int | str] = {}
        self.latest: dict[str, dict] = {}

    def apply(self, request: dict) -> dict:
        if "client" not in request:
            return self.execute(request)
        client, seq = request["client"], request["seq"]
        if client not in self.latest or seq > self.latest[client]["seq"]:
            self.latest[client] = {"seq": seq, "result": self.execute(request)}
        return self.latest[client]["result"] if seq == self.latest[client]["seq"] else SUPERSEDED

    def execute(self, request: dict) -> dict:
        key = str(request["key"])
        if request["type"] == "write":
            self.values[key] = request["value"]
            return {"type": "write_ok"}
        if key not in self.values:
            return KEY_MISSING
        if request["type"] == "read":
            return {"type": "read_ok", "value": self.values[key]}
        if self.values[key] != request["from"]:
            return PRECONDITION_FAILED
        self.values[key] = request["to"]
        return {"type": "cas_ok"}

    # Both methods copy, because a snapshot waits for its acknowledgement while the store changes.

    def snapshot(self) -> dict:
        return {"values": dict(self.values), "latest": dict(self.latest)}

    def restore(self, state: dict) -> None:
        self.values = dict(state["values"])
        self.latest = dict(state["latest"])
