# Clients of a store that keeps versions under hybrid timestamps, with a record of their writes and reads.
from typing import Any

from lib.requests import describe, text
from lib.timestamps import is_hybrid, start_nodes
from sim import check, disks

# The sum of a key's bytes selects its owner.
OWNERS = {"price": "n1", "title": "n1", "advert": "n2", "review": "n2", "stock": "n3", "label": "n3"}


class Store:
    """Three nodes. A write or read without a valid response fails `write_check` or `read_check`, unless it `may_fail`."""

    def __init__(self, latency: Any, skews: list[int], write_check: str, read_check: str, sync_ms: int = 5) -> None:
        self.nodes = start_nodes(latency, skews)
        disks.rules(sync_ms=sync_ms)
        self.write_check, self.read_check = write_check, read_check
        self.writes, self.reads, self.uncertain = [], [], []

    async def write(self, caller: Any, body: dict, may_fail: bool = False, timeout: int = 1000) -> Any:
        op = await caller.call(OWNERS[body["key"]], body, timeout=timeout)
        if op.ok and is_hybrid(op.body.get("stamp")):
            self.writes.append(op)
            return op
        self.uncertain.append(body["value"])
        reason = f"{describe(op)} got {text(op.body)}. Expected: a timestamp [ms, count]."
        check(self.write_check, may_fail and not op.ok, reason, witness=op)
        return None

    async def read(self, caller: Any, node: str, body: dict, may_fail: bool = False) -> Any:
        op = await caller.call(node, body)
        if op.ok and isinstance(op.body.get("values"), dict) and is_hybrid(op.body.get("stamp")):
            self.reads.append(op)
            return op
        reason = f"{describe(op)} got {text(op.body)}. Expected: a dict of values and a timestamp [ms, count]."
        check(self.read_check, may_fail and not op.ok, reason, witness=op)
        return None

    def newest(self, key: str, stamp: list[int]) -> Any:
        """The acknowledged write of this key with the largest timestamp up to `stamp`, or None."""
        older = [op for op in self.writes if op.request["key"] == key and op.body["stamp"] <= stamp]
        return max(older, key=lambda op: op.body["stamp"], default=None)

    def wrong_values(self) -> list[tuple]:
        """Each (read, key, value, write) in which a read didn't return the newest write at its timestamp."""
        wrong = []
        for op in self.reads:
            for key in op.request["keys"]:
                value, write = op.body["values"].get(key), self.newest(key, op.body["stamp"])
                if value != (write.request["value"] if write else None) and value not in self.uncertain:
                    wrong.append((op, key, value, write))
        return wrong
