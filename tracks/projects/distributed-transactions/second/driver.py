"""Takes a transaction through its rounds. Several nodes can safely do that at once."""
from sim import node, now, reply, send

RESEND_MS = 100
GROUP_SIZE = 3 if len(node.ids) > 3 else 1
GROUPS = [node.ids[first : first + GROUP_SIZE] for first in range(0, len(node.ids), GROUP_SIZE)]

ABORTED = {"type": "error", "code": 30}
OUTCOME_UNKNOWN = {"type": "error", "code": 0}

drivers: dict[str, "Driver"] = {}
leaders: dict[int, str] = {}  # the member of each group that responded last


class Driver:
    def __init__(self, txn_id: str, groups: list[int], request: dict | None) -> None:
        """`request` is the client's message, or None if this node takes over from another."""
        self.id = txn_id
        self.groups = groups
        self.request = request
        self.round = ""
        self.sent_at = 0
        self.unanswered: dict[int, dict] = {}
        self.outcomes: dict[int, dict] = {}

    def start(self) -> None:
        if not self.groups:
            self.respond({"type": "txn_ok", "txn": []})
            return
        drivers[self.id] = self
        self.begin("propose", {group: {"groups": self.groups, "steps": self.steps_of(group)} for group in self.groups})

    def steps_of(self, group: int) -> list | None:
        if self.request is None:
            return None
        return [step for step in self.request["body"]["txn"] if step[1] % len(GROUPS) == group]

    def begin(self, round_name: str, fields: dict[int, dict]) -> None:
        self.round = round_name
        self.sent_at = now()
        self.outcomes = {}
        self.unanswered = {
            group: {"type": "command", "command": {"round": round_name, "id": self.id, **fields[group]}}
            for group in self.groups
        }
        for group, body in self.unanswered.items():
            for member in [leaders[group]] if group in leaders else GROUPS[group]:
                send(member, body)

    def resend(self) -> None:
        if now() - self.sent_at < RESEND_MS:
            return
        self.sent_at = now()
        for group, body in self.unanswered.items():
            for member in GROUPS[group]:
                send(member, body)

    def receive(self, group: int, outcome: dict) -> None:
        if outcome["round"] != self.round or group not in self.unanswered:
            return
        del self.unanswered[group]
        self.outcomes[group] = outcome
        if self.unanswered:
            return
        if self.round == "propose":
            self.after_proposals()
        elif self.round == "order":
            # The transaction is now first on all its keys at once. This is the moment at
            # which it takes effect, so no group may apply it any earlier.
            self.respond(self.assemble_response())
            self.begin("finish", {group: {"commit": True} for group in self.groups})
        else:
            del drivers[self.id]

    def after_proposals(self) -> None:
        proposals = [outcome["timestamp"] for outcome in self.outcomes.values()]
        if None in proposals:
            self.respond(ABORTED)
            self.begin("finish", {group: {"commit": False} for group in self.groups})
        else:
            self.begin("order", {group: {"timestamp": max(proposals)} for group in self.groups})

    def assemble_response(self) -> dict:
        parts = {group: outcome["steps"] for group, outcome in self.outcomes.items()}
        # If another driver has finished the transaction, its reads are gone.
        if self.request is None or None in parts.values():
            return OUTCOME_UNKNOWN
        steps = [parts[key % len(GROUPS)].pop(0) for _, key, _ in self.request["body"]["txn"]]
        return {"type": "txn_ok", "txn": steps}

    def respond(self, body: dict) -> None:
        if self.request:
            reply(self.request, body)


@node.on("outcome")
def on_outcome(msg: dict) -> None:
    group = node.ids.index(msg["src"]) // GROUP_SIZE
    leaders[group] = msg["src"]
    if msg["body"]["id"] in drivers:
        drivers[msg["body"]["id"]].receive(group, msg["body"])
