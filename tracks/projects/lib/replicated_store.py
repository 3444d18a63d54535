# The clients of the project raft-store, and the checks of its leaders and its history.
from typing import Any

from lib.elected import Cluster, may_have_worked, precedes
from lib.outside import FIRST_VALUE, is_served, outcome, with_late_response
from sim import check, client, crypto, fault, gather, measure, now, random, sleep, trace

CAS_OK = {"type": "cas_ok"}


def read(key: Any) -> dict:
    return {"type": "read", "key": key}


def write(key: Any, value: Any) -> dict:
    return {"type": "write", "key": key, "value": value}


def cas(key: Any, old: Any, new: Any) -> dict:
    return {"type": "cas", "key": key, "from": old, "to": new}


def holds(value: Any) -> dict:
    return {"type": "read_ok", "value": value}


def error(code: int) -> dict:
    return {"type": "error", "code": code}


def noise(length: int) -> str:
    """Text without repetitions, so that compression can at most halve it."""
    return crypto.hex(crypto.hkdf(str(random.random()), length=length // 2))


def value_after(op: Any) -> Any:
    """The value that the key holds right after this operation, if the operation succeeds."""
    return op.body.get("value") if op.request["type"] == "read" else op.request.get("value", op.request.get("to"))


def judge_refusal(op: Any, ops: list) -> None:
    """`check.lin_kv` ignores a failed `cas`. This finds one that had to succeed, or that missed an existing key."""
    seen = [other for other in ops if other.ok and precedes(other, op)]
    if not seen:
        return
    last = max(seen, key=lambda other: other.events[0])
    if op.code == 22:
        changes = [other for other in ops if other.request["type"] != "read" and may_have_worked(other)]
        rivals = [other for other in changes if not precedes(op, other) and not (other.ok and precedes(other, last))]
        if any(value_after(other) != op.request["from"] for other in [last, *rivals]):
            return
    state = "existed" if op.code == 20 else f"still held {op.request['from']}"
    reason = f"{outcome(last)}, so the key {state} when {outcome(op)}."
    check("linearizable", False, reason, [last, op], last, value_after(last), op.request["key"])


def judge_registers(history: list, judged: list) -> None:
    """`judged` lacks each refused `cas`, so that a pass lists no blind spot. A failure needs them: one may have taken effect."""
    check.lin_kv("linearizable", history if measure.lin_kv(judged)["valid"] is False else judged)


def judge_refused_changes(history: list) -> None:
    """Finds a read of a value that only refused requests have tried to write, even if they were refused late."""
    changes: dict = {}
    for op in history:
        if op.events and op.request["type"] != "read":
            changes.setdefault((op.request["key"], repr(value_after(op))), []).append(op)
    for op in [op for op in history if op.ok and op.request["type"] == "read"]:
        sources = [with_late_response(it) for it in changes.pop((op.request["key"], repr(value_after(op))), [])]
        if sources and all(source.code in (11, 20, 22) for source in sources):
            last = sources[-1]
            reason = f"{outcome(last)}, which promises that it has no effect. But {outcome(op)}."
            check("linearizable", False, reason, [*last.events, *op.events], last, value_after(op), op.request["key"])


class Election(Cluster):
    """Also judges the check `one-leader`."""

    def __init__(self, size: int) -> None:
        super().__init__(size)
        self.claims: dict = {}

    def on_claim(self, op: Any) -> None:
        term = op.body["term"]
        first = self.claims.setdefault(term, op)
        if first.node != op.node:
            reason = f"Term {term} has two leaders: {first.node} named itself at {first.done_at:,.0f} ms, "
            check("one-leader", False, reason + f"and {op.node} at {op.done_at:,.0f} ms. {self.context}", [first, op], first)

    def judge(self) -> None:
        check("one-leader", True)

    async def expect_stable_leader(self) -> None:
        await self.agree()
        await sleep(1000)
        before = f"{await self.agree()} led term {self.term}"
        since = now()
        await sleep(1500)
        after = f"{await self.agree()} led term {self.term}"
        check("progress", before == after, f"Nothing failed after {since:,.0f} ms, but the leader changed: first {before}, and then {after}.")

    async def stage_rivals(self, power_cut: bool) -> None:
        """Three of five nodes elect a leader, which is cut off at once. Then a node that has missed this wakes up."""
        old = await self.agree()
        sleeper, *voters = self.others(old)
        fault.pause(sleeper)
        self.split(voters)
        first = await self.leader()
        self.split(self.others(old, first))
        if power_cut:
            fault.power_cut([node for node in voters if node != first])
            await sleep(10)
            for node in voters:
                fault.restart(node)
            self.note(self.connected, f"the nodes that had chosen {first} restarted, and {first} was cut off", [old, first])
        fault.resume(sleeper)
        await self.agree()

    def traffic(self) -> list[dict]:
        return [sent for sent in trace.messages() if sent["src"] in self.nodes and sent["dest"] in self.nodes]


class Store(Election):
    """Judges the check `linearizable` instead."""

    def __init__(self, size: int) -> None:
        super().__init__(size)
        self.fields["read"] = {"value": None}
        self.keys: list = []
        self.values = 0
        # The attempts of a numbered request are one operation, and large values would flood a failure message.
        self.unjudged: list = []

    def on_claim(self, op: Any) -> None:
        pass

    def judge(self) -> None:
        history = [op for op in self.ops if op.request["key"] not in self.unjudged]
        refused = [op for op in history if op.request["type"] == "cas" and op.code in (20, 22)]
        judge_refused_changes(history)
        if any(op.ok for op in history):
            judged = [op for op in history if op.request["type"] != "cas" or op.code in (None, 0, 13)]
            if measure.lin_kv(judged)["valid"] is False:
                for op in [op for op in history if op.request["type"] == "read" and is_served(op)]:
                    self.explain_read(op, [other for other in history if other.request["key"] == op.request["key"]])
                # A refused `cas` may have taken effect, so the message and the chart need it.
                judged = history
            check.lin_kv("linearizable", judged)
        for op in refused:
            judge_refusal(op, [other for other in history if other.request["key"] == op.request["key"]])

    def explain_read(self, op: Any, ops: list) -> None:
        """Reports a stale read together with the faults around it, which `check.lin_kv` doesn't know."""
        value = op.body.get("value")
        sources = [other for other in ops if other.request["type"] != "read" and value_after(other) == value]
        seen = [other for other in ops if other.ok and precedes(other, op) and value_after(other) != value]
        if seen and (sources or not op.ok):
            last = max(seen, key=lambda other: other.events[0])
            if all(source.ok and precedes(source, last) for source in sources if may_have_worked(source)):
                faults = [entry for entry in self.faults if entry[0] <= op.sent_at]
                # The last fault before `last` decided which nodes took part in it.
                first = max(0, len([entry for entry in faults if entry[0] <= last.sent_at]) - 1)
                story = [(last.sent_at, f"{outcome(last)}."), *faults[first:][-3:]]
                reason = " ".join([entry[1] for entry in sorted(story, key=lambda entry: (entry[0], len(entry) == 2))])
                reason += f" Then {outcome(op)} (expected: {value_after(last)} or a newer value)."
                meanwhile = faults[-1:] + [entry for entry in self.faults if op.sent_at < entry[0] < op.done_at]
                if faults and all(op.node in entry[2] for entry in meanwhile):
                    reason += f" {op.node} was cut off from the majority, so it couldn't know the current value."
                check("linearizable", False, reason, [*sources[-1:], last, op], last, value_after(last), op.request["key"])

    def fresh(self, key: Any) -> dict:
        """A write of a value that no other write has, so that each read shows which write it saw."""
        self.values += 1
        if key not in self.keys:
            self.keys.append(key)
        return write(key, FIRST_VALUE + self.values)

    async def read_all(self) -> None:
        """Reads every key of `fresh`, the newest first."""
        await self.serve(read(self.keys[-1]))
        await gather(*[self.serve(read(key)) for key in self.keys[:-1]])

    async def under_load(self, faults: Any, clients: int) -> None:
        """Clients read and write at all nodes during the faults. Then all faults end, and every key is read."""
        await self.serve(self.fresh("start"))
        progress = {"count": 0, "seen": {}}
        await self.during(faults, [self.run_client(progress) for _ in range(clients)])
        await self.serve(self.fresh("end"))
        await self.read_all()

    async def run_client(self, progress: dict) -> None:
        caller, node = client(), random.choice(self.nodes)
        while self.is_loaded:
            # A new key after 20 operations keeps the search for an order small, even if most outcomes are unknown.
            key, kind = f"k{progress['count'] // 20}", random.choice(["read", "read", "write", "write", "cas"])
            body = read(key) if kind == "read" else self.fresh(key)
            if kind == "cas":
                body = cas(key, progress["seen"].get(key, 0), body["value"])
            op = await self.call(node, body, 300, caller)
            progress["count"] += op.code != 11
            if op.ok:
                progress["seen"][key] = value_after(op)
            if not is_served(op) or random.randint(1, 4) == 1:
                node = random.choice(self.nodes)
            await sleep(random.randint(10, 90))
