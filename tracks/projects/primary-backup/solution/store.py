"""The state that the primary and the backup keep equal."""


def error(code: int) -> dict:
    return {"type": "error", "code": code}


class Store:
    def __init__(self) -> None:
        # Keys are text, because the state travels as JSON.
        self.values: dict[str, object] = {}
        # The latest `seq` of each client, and its result.
        self.sessions: dict[str, list] = {}

    def apply(self, request: dict) -> dict:
        """Runs a request, unless it has run before."""
        if request["type"] == "read":
            return self.run(request)
        seq, result = self.sessions.get(request["client"], [0, None])
        if request["seq"] < seq:
            return error(0)
        if request["seq"] != seq:
            result = self.run(request)
            self.sessions[request["client"]] = [request["seq"], result]
        return result

    def run(self, request: dict) -> dict:
        kind, key = request["type"], str(request["key"])
        if kind == "write":
            self.values[key] = request["value"]
        elif key not in self.values:
            return error(20)
        elif kind == "read":
            return {"type": "read_ok", "value": self.values[key]}
        elif self.values[key] != request["from"]:
            return error(22)
        else:
            self.values[key] = request["to"]
        return {"type": f"{kind}_ok"}

    def dump(self) -> dict:
        return {"values": self.values, "sessions": self.sessions}

    def load(self, state: dict) -> None:
        self.values, self.sessions = state["values"], state["sessions"]
