"""A key-value store as a state machine, with the last result of each client."""
import json

KEY_MISSING = {"type": "error", "code": 20}
PRECONDITION_FAILED = {"type": "error", "code": 22}
SUPERSEDED = {"type": "error", "code": 0}

FIELDS = ("type", "key", "value", "from", "to", "client", "seq")


def to_command(body: dict) -> dict:
    return {field: body[field] for field in FIELDS if field in body}


class Store:
    def __init__(self) -> None:
        self.values: dict[str, int | str] = {}  # by the key as JSON, so that 1 and "1" differ
        self.sessions: dict[str, dict] = {}  # by client

    def apply(self, command: dict) -> dict:
        if command["type"] == "read" or "client" not in command:
            return self.execute(command)
        session = self.sessions.get(command["client"])
        if session is None or command["seq"] > session["seq"]:
            session = {"seq": command["seq"], "result": self.execute(command)}
            self.sessions[command["client"]] = session
        return session["result"] if command["seq"] == session["seq"] else SUPERSEDED

    def execute(self, command: dict) -> dict:
        key = json.dumps(command["key"])
        if command["type"] == "write":
            self.values[key] = command["value"]
            return {"type": "write_ok"}
        if key not in self.values:
            return KEY_MISSING
        if command["type"] == "read":
            return {"type": "read_ok", "value": self.values[key]}
        if self.values[key] != command["from"]:
            return PRECONDITION_FAILED
        self.values[key] = command["to"]
        return {"type": "cas_ok"}

    def snapshot(self) -> dict:
        return {"values": self.values, "sessions": self.sessions}

    def restore(self, state: dict) -> None:
        self.values = state["values"]
        self.sessions = state["sessions"]
