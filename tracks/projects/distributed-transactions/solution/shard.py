"""The state machine of one group. Both of its commands are safe to repeat."""
from raft import error


class Shard:
    def __init__(self) -> None:
        # Keys are text, because a snapshot is JSON.
        self.lists: dict[str, list] = {}
        self.locks: dict[str, str] = {}
        self.prepared: dict[str, dict] = {}
        # A real database deletes an outcome once no message about that transaction can arrive any more.
        self.outcomes: dict[str, bool] = {}

    def apply(self, command: dict) -> dict:
        if command["type"] == "prepare":
            return self.prepare(command)
        return self.decide(command["txid"], command["commit"])

    def prepare(self, command: dict) -> dict:
        """Locks the keys, also those that are only read, and returns the steps with their results."""
        txid, keys = command["txid"], [str(step[1]) for step in command["steps"]]
        if txid in self.outcomes or any(self.locks.get(key, txid) != txid for key in keys):
            return error(30)
        self.prepared[txid] = command
        for key in keys:
            self.locks[key] = txid
        return {"type": "prepare_ok", "results": self.try_out(command["steps"])}

    def try_out(self, steps: list[list]) -> list[list]:
        results, appended = [], {}
        for kind, key, number in steps:
            if kind == "append":
                appended.setdefault(key, []).append(number)
                results.append([kind, key, number])
            else:
                results.append([kind, key, self.lists.get(str(key), []) + appended.get(key, [])])
        return results

    def decide(self, txid: str, commit: bool) -> dict:
        """The first decision counts. It makes the appends visible or drops them, and releases the locks."""
        commit = self.outcomes.setdefault(txid, commit)
        steps = self.prepared.pop(txid)["steps"] if txid in self.prepared else []
        for kind, key, number in steps:
            if commit and kind == "append":
                self.lists.setdefault(str(key), []).append(number)
            self.locks.pop(str(key), None)
        return {"type": "decide_ok", "commit": commit}

    def snapshot(self) -> list:
        return [self.lists, self.locks, self.prepared, self.outcomes]

    def restore(self, state: list) -> None:
        self.lists, self.locks, self.prepared, self.outcomes = state
