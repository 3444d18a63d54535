"""The state machine of one group. Repeating a command changes nothing."""

# A group refuses a transaction that would wait for this many others, so that queues stay short.
MAX_QUEUE = 8


class Shard:
    def __init__(self) -> None:
        self.lists: dict[str, list[int]] = {}
        self.clock = 0
        # A proposal stays for good, because a late driver must get the same one. None is a refusal.
        self.proposals: dict[str, int | None] = {}
        self.pending: dict[str, dict] = {}

    def apply(self, command: dict) -> dict:
        txn_id = command["id"]
        if command["round"] == "propose":
            if txn_id not in self.proposals:
                self.proposals[txn_id] = self.propose(txn_id, command["groups"], command["steps"])
            return {"timestamp": self.proposals[txn_id]}
        if txn_id not in self.pending:
            return {}
        if command["round"] == "order":
            self.pending[txn_id]["timestamp"] = command["timestamp"]
            self.clock = max(self.clock, command["timestamp"])
            return {}
        steps = self.pending.pop(txn_id)["steps"]
        if command["commit"]:
            for kind, key, number in steps:
                if kind == "append":
                    self.lists.setdefault(str(key), []).append(number)
        return {}

    def propose(self, txn_id: str, groups: list[int], steps: list | None) -> int | None:
        # A driver that takes over has no steps. If they never arrived, the transaction aborts.
        if steps is None:
            return None
        keys = list({key for _, key, _ in steps})
        if len(self.pending_on(keys)) >= MAX_QUEUE:
            return None
        self.clock += 1
        self.pending[txn_id] = {"groups": groups, "steps": steps, "keys": keys, "timestamp": self.clock}
        return self.clock

    def pending_on(self, keys: list[int]) -> list[str]:
        wanted = set(keys)
        return [txn_id for txn_id, txn in self.pending.items() if not wanted.isdisjoint(txn["keys"])]

    def must_wait(self, txn_id: str) -> bool:
        """Whether another transaction can still come before this one, whose timestamp is final.

        Timestamps only rise, and new ones exceed the clock. So a transaction that is first stays first.
        """
        if txn_id not in self.pending:
            return False
        queue = self.pending_on(self.pending[txn_id]["keys"])
        return min([(self.pending[other]["timestamp"], other) for other in queue])[1] != txn_id

    def preview(self, txn_id: str) -> list | None:
        """Return the steps with their reads filled in, or None if the transaction is finished."""
        if txn_id not in self.pending:
            return None
        appended: dict[int, list[int]] = {}
        steps = []
        for kind, key, number in self.pending[txn_id]["steps"]:
            own = appended.setdefault(key, [])
            if kind == "append":
                own.append(number)
                steps.append([kind, key, number])
            else:
                steps.append([kind, key, self.lists.get(str(key), []) + own])
        return steps

    def snapshot(self) -> dict:
        return {"lists": self.lists, "clock": self.clock, "proposals": self.proposals, "pending": self.pending}

    def restore(self, state: dict) -> None:
        self.lists = state["lists"]
        self.clock = state["clock"]
        self.proposals = state["proposals"]
        self.pending = state["pending"]
