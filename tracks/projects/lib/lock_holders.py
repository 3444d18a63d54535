# Some responses of a lock service are right only if somebody holds the lock. This finds those for which nobody can.
from typing import Any

from lib.elected import may_have_worked, precedes
from lib.evidence import group
from lib.lock_clients import longest, token_of
from lib.outside import outcome
from sim import check


class LockHistory:
    """The operations on one lock. From `calm_since` on, no fault and no new leader can make a lease longer."""

    def __init__(self, ops: list, calm_since: float) -> None:
        self.calm_since = calm_since
        self.acquires = [op for op in ops if op.request["type"] == "acquire" and may_have_worked(op)]
        # For each token: its first grant, and the first response that shows that it is no longer valid.
        self.firsts: dict[int, Any] = {}
        self.ends: dict[int, Any] = {}
        for op in [op for op in ops if op.ok]:
            token = token_of(op)
            if op.request["type"] == "release":
                self.ends.setdefault(token, op)
            elif op.request["type"] == "acquire" and token not in self.firsts:
                self.ends.update({old: op for old in self.firsts if old < token and old not in self.ends})
                self.firsts[token] = op

    def needs_holder(self, op: Any) -> bool:
        if op.request["type"] != "acquire":
            return op.ok
        return precedes(self.firsts[token_of(op)], op) if op.ok else op.code == 22

    def deadline(self, grant: Any) -> float:
        return max(grant.done_at, self.calm_since) + longest(grant.request["lease_ms"])

    def judge(self, op: Any) -> None:
        expired = None
        ending = None
        for acquire in reversed([it for it in self.acquires if it.events[0] < op.events[-1] and it is not op]):
            if not could_explain(acquire, op):
                continue
            end = self.ends.get(token_of(acquire)) if acquire.ok else None
            if end and precedes(end, op):
                ending = ending or end
            elif acquire.ok and op.sent_at > self.deadline(acquire):
                expired = expired or acquire
            else:
                return
        self.fail(op, expired, ending)

    def fail(self, op: Any, expired: Any, ending: Any) -> None:
        lock = op.request["lock"]
        if expired:
            reason = f"{outcome(expired)}. Nobody renewed that lease, so it had to end by {self.deadline(expired):,.0f} ms. "
            check("expires", False, f"{reason}But {outcome(op)}.", [expired, op], key=lock)
            return
        cause = f"{outcome(ending)}. " if ending else ""
        holder = "No other owner" if not op.ok else "No owner with that name and token" if "owner" in op.request else "No owner with that token"
        name = "fenced" if op.request["type"] == "put" else "responses"
        check(name, False, f"{cause}{holder} held the lock {lock}, but {outcome(op)}.", [ending, op], promise=ending, key=lock)


def could_explain(acquire: Any, op: Any) -> bool:
    """Whether the response to `op` is right as long as the lease of this `acquire` lasts."""
    owner = acquire.request["owner"]
    if not op.ok:
        return op.request["owner"] != owner
    return op.request.get("owner", owner) == owner and (not acquire.ok or token_of(acquire) == token_of(op))


def judge_holders(ops: list, calm_since: float) -> None:
    """`ops` are in the order in which they have ended."""
    for same_lock in group([op for op in ops if "lock" in op.request], lambda op: op.request["lock"]).values():
        history = LockHistory(same_lock, calm_since)
        for op in same_lock:
            if history.needs_holder(op):
                history.judge(op)
    check("expires", True)
