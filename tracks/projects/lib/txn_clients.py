# Clients that send transactions of appends and reads. The checks are `responses`, `commits`, `reads` and `atomic`.
from typing import Any

from lib.outside import FIRST_VALUE, UNKNOWN, is_excused, outcome, require_forms, skipped_waits, told
from lib.outside import well_formed, with_late_response
from lib.requests import describe
from sim import check, client, now, random, sleep

COMMIT_MS = 500
# A transaction only has to commit if no other one has used its keys for 200 ms.
QUIET_MS = 210
ERRORS = (0, 11, 13, 14, 30)


def reads(keys: Any) -> list[list]:
    return [["r", key, None] for key in keys]


def matches(step: list, result: Any) -> bool:
    if not isinstance(result, list) or len(result) != 3 or result[:2] != step[:2]:
        return False
    if step[0] == "append" or result[2] is None:
        return result[2] == step[2]
    return isinstance(result[2], list) and all([isinstance(number, int) for number in result[2]])


def step_problem(op: Any) -> str:
    steps, results = op.request["txn"], op.body["txn"]
    if len(results) == len(steps) and all(matches(step, result) for step, result in zip(steps, results)):
        return ""
    return "The response must have the same steps, with a list of whole numbers or null for each read."


class Transactions:
    """Sends transactions and keeps their history. Its keys start at 600, above those of the ready-made workload."""

    def __init__(self, groups: int) -> None:
        self.groups, self.history, self.idle, self.next_key, self.number = groups, [], [], 600, FIRST_VALUE
        require_forms("responses", {"txn": {"txn": list}}, step_problem)

    def new_keys(self, *groups: int) -> list[int]:
        """An unused key for each of these groups, which are counted from 0."""
        keys = []
        for group in groups:
            keys.append(self.next_key + group)
            self.next_key += self.groups
        return keys

    def appends(self, keys: Any) -> list[list]:
        steps = [["append", key, self.number + offset] for offset, key in enumerate(keys, 1)]
        self.number += len(steps)
        return steps

    async def run(self, node: str, steps: list[list], timeout: int = COMMIT_MS) -> Any:
        """Sends a transaction. Returns the operation, whose `results` are None unless it has committed."""
        caller = self.idle.pop() if self.idle else client()
        op = await caller.call(node, {"type": "txn", "txn": steps}, timeout=timeout)
        self.idle.append(caller)
        self.history.append(op)
        op.results = op.body["txn"] if well_formed("responses", op, errors=ERRORS) else None
        return op

    async def commit(self, node: str, steps: list[list], context: str = "Nothing was in its way, but") -> Any:
        """Sends a transaction that must commit."""
        op = await self.run(node, steps)
        has_failed = not op.ok and not is_excused(op)
        check("commits", not has_failed, told(context, f"{outcome(op)} (expected: txn_ok).") if has_failed else "", op)
        return op

    async def insist(self, nodes: list[str], make_steps: Any, until: float, context: str) -> Any:
        """Tries transactions until one commits. One that starts after `until` must commit."""
        while now() < until:
            op = await self.run(random.choice(nodes), make_steps())
            if not op.events:
                skipped_waits.append(until)
            if op.ok or not op.events:
                check("commits", True)
                return op
            await sleep(QUIET_MS)
        return await self.commit(random.choice(nodes), make_steps(), context)

    async def one_at_a_time(self, nodes: list[str], keys: list[int], count: int) -> None:
        """Sends random transactions with pauses between them, and compares their reads with the expected lists."""
        lists, first = {key: [] for key in keys}, len(self.history)
        own = [*reads(keys[:1]), *self.appends(keys[:1]), *reads(keys[:1]), *self.appends(keys), *reads(keys)]
        for number in range(count):
            chosen = [random.choice(keys) for _ in range(4)]
            steps = [random.choice([reads, self.appends])([key])[0] for key in chosen]
            op = await self.commit(nodes[number % len(nodes)], own if number == 0 else steps)
            if not op.results and op.events:
                return
            for kind, key, value in op.results or []:
                if kind == "append":
                    lists[key].append(value)
                elif (value or []) != lists[key]:
                    reason = f"{describe(op)} read {value} from key {key} (expected: {lists[key]})."
                    check("reads", False, reason, self.history[first:][-3:], key=key)
            await sleep(QUIET_MS)
        check("reads", True)

    async def audit(self, nodes: list[str], until: float, context: str) -> None:
        """Reads all keys, and checks that each transaction left all its appends or none, as its response promised."""
        earlier = [with_late_response(op) for op in self.history]
        keys = sorted({step[1] for op in earlier for step in op.request["txn"]})
        last = await self.insist(nodes, lambda: reads(keys), until, context)
        lists = {key: value or [] for _, key, value in last.results or []}
        for op in earlier if lists else []:
            appends = [step for step in op.request["txn"] if step[0] == "append"]
            counts = [lists[key].count(number) for _, key, number in appends]
            allowed = [1] if op.ok else [0, 1] if op.code in UNKNOWN else [0]
            if op.events and not any(counts == [count] * len(counts) for count in allowed):
                found = ", ".join([f"{lists[key]} in key {key}" for key in sorted({step[1] for step in appends})])
                expected = " or ".join([["none of its appends", "each of its appends once"][count] for count in allowed])
                reason = f"{outcome(op)}. The read at {last.sent_at:,.0f} ms found {found} (expected: {expected})."
                _, key, number = next(step for step, count in zip(appends, counts) if count != allowed[-1])
                promise = None if op.code in UNKNOWN else op
                check("atomic", False, reason, [*op.events, *last.events], promise, number, key)
        check("atomic", True)
