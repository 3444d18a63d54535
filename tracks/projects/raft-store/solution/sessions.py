"""Client sessions: a command with the fields `client` and `seq` takes effect once, however often it is in the log."""
from typing import Any

from raft import error


class Sessions:
    """Wraps a state machine. The sessions are part of its state, so every node has them, even after a snapshot."""

    def __init__(self, machine: Any) -> None:
        self.machine = machine
        # A client works on one request at a time, so only its last seq and response matter.
        self.last: dict = {}

    def apply(self, command: dict) -> dict:
        if "client" not in command:
            return self.machine.apply(command)
        client, seq = command["client"], command["seq"]
        if client not in self.last or seq > self.last[client]["seq"]:
            self.last[client] = {"seq": seq, "response": self.machine.apply(command)}
        session = self.last[client]
        return session["response"] if seq == session["seq"] else error(11)

    def query(self, request: dict) -> dict:
        return self.machine.query(request)

    def snapshot(self) -> dict:
        return {"machine": self.machine.snapshot(), "sessions": self.last}

    def restore(self, state: dict) -> None:
        self.machine.restore(state["machine"])
        self.last = state["sessions"]
