# The clients of a store with transactions over registers, and the checks of what they read.
from typing import Any

from lib.available import RESPONSE_MS, responses, run_load
from lib.outside import FIRST_VALUE, require_forms
from sim import check, client, gather, now, sleep, workload

STEPS_MAX = 30


def steps_text(steps: list) -> str:
    """A transaction in words: "write 1 = 6, read 2"."""
    words = [f"write {key} = {value}" if kind == "w" else f"read {key}" for kind, key, value in steps]
    return ", ".join(words[:6]) + (f" and {len(words) - 6} more" if words[6:] else "")


def name(op: Any) -> str:
    return f"{op.client}'s transaction ({steps_text(op.request['txn'])}) at {op.node} at {op.sent_at:,.0f} ms"


def shown(value: Any) -> str:
    return "null" if value is None else repr(value)[:80]


def mismatch(op: Any) -> str:
    """Why the list in a successful response isn't that of the request, or "" if it is."""
    asked, found = op.request["txn"], op.body.get("txn")
    if not isinstance(found, list) or len(found) != len(asked):
        return f"`txn` must be a list of {len(asked)} reads and writes, but it is {shown(found)}."
    for step, result in zip(asked, found):
        if result == step:
            continue
        if step[0] == "w" or not isinstance(result, list) or len(result) != 3 or result[:2] != step[:2]:
            return f"The response has {shown(result)} in the place of {step}."
        if not isinstance(result[2], int):
            return f"The value of key {step[1]} must be a whole number or null, but it is {shown(result[2])}."
    return ""


def results(op: Any) -> list:
    """The reads and writes in a response, or [] if there is no successful response."""
    return op.body["txn"] if op.ok else []


def writes(op: Any) -> dict:
    return {key: value for kind, key, value in op.request["txn"] if kind == "w"}


class Clients:
    """Everything that clients send to one cluster. Each client stays with one node."""

    def __init__(self, nodes: list[str]) -> None:
        self.nodes, self.callers, self.ops = nodes, {node: client() for node in nodes}, []
        # The workload counts its keys from 0, so scripts use keys from 100.
        self.last_value = FIRST_VALUE
        require_forms("answered", {}, mismatch)

    async def run(self, node: str, steps: list) -> Any:
        op = await self.callers[node].call(node, {"type": "txn", "txn": steps}, timeout=RESPONSE_MS)
        if op.events:
            self.ops.append(op)
        return op

    async def write(self, node: str, keys: list[int]) -> Any:
        """Writes a new value to each of these keys, in one transaction."""
        first, self.last_value = self.last_value + 1, self.last_value + len(keys)
        return await self.run(node, [["w", key, first + number] for number, key in enumerate(keys)])

    async def read(self, node: str, keys: list[int]) -> dict:
        """Reads these keys, and returns for each its value and the transaction that read it."""
        state = {}
        for first in range(0, len(keys), STEPS_MAX):
            op = await self.run(node, [["r", key, None] for key in keys[first : first + STEPS_MAX]])
            state.update({key: (value, op) for _, key, value in results(op)})
        return state

    async def load(self, **options: Any) -> None:
        ops = await run_load(workload.txn_rw_register(timeout=RESPONSE_MS, distinct_values=True, **options))
        self.ops += ops

    def writers(self) -> dict:
        """The transaction that wrote each (key, value)."""
        return {(key, value): op for op in self.ops for kind, key, value in op.request["txn"] if kind == "w"}

    async def settle(self, within: float, when: str, rules: dict) -> float | None:
        """Reads all written keys at all nodes until these rules hold, and checks each rule under its name.

        A rule gets these clients and each node's state, and returns None or the last arguments of a failing `check`.
        Returns how long it took, or None if it took too long.
        """
        began, keys = now(), sorted({key for op in self.ops if op.ok for key in writes(op)})
        while True:
            is_last = now() >= began + within
            states = await gather(*[self.read(node, keys) for node in self.nodes])
            broken = next((found for found in (broken_rule(self, states, *rule) for rule in rules.items()) if found), None)
            if broken is None:
                for rule in rules:
                    check(rule, True)
                return now() - began
            if is_last:
                rule, reason, *evidence = broken
                check(rule, False, f"{reason} That was at {now():,.0f} ms, {when}.", *evidence)
                return None
            # The pauses grow, so that a program that never agrees doesn't cause hundreds of reads.
            await sleep(max(0.001, min(max(200, (now() - began) / 2), began + within - now())))

    def judge(self) -> bool:
        """Checks `answered` and `reads`, and returns whether the history is fit for further checks."""
        served, writers = responses(self.ops), self.writers()
        for op in served:
            problem = ""
            own: dict = {}
            for kind, key, value in op.body["txn"]:
                if kind == "w":
                    own[key] = value
                elif key in own and value != own[key]:
                    problem = f"(expected: its own write, {own[key]})."
                elif key not in own and value is not None and writers.get((key, value), op) is op:
                    problem = "although no transaction had written that value to the key."
                if problem:
                    return check("reads", False, f"{name(op)} read {shown(value)} from key {key} {problem}", op, value=value, key=key)
        return check("reads", True) and bool(served)


def intermediate_read(clients: Clients) -> tuple | None:
    """The last arguments of a failing `check`, if a transaction read a value that its writer had overwritten itself."""
    writers = clients.writers()
    for op in clients.ops:
        for kind, key, value in results(op):
            writer = writers.get((key, value), op)
            if kind == "r" and writer is not op and writes(writer)[key] != value:
                reason = f"{name(op)} read the intermediate value {value} from key {key}. That value comes from {name(writer)}, "
                return reason + f"whose last write to the key was {writes(writer)[key]}.", [writer, op], None, value, key
    return None


def broken_rule(clients: Clients, states: list, rule: str, test: Any) -> tuple | None:
    problem = test(clients, states)
    return (rule, *problem) if problem else None


def arrived(clients: Clients, states: list) -> tuple | None:
    """Every node has some value for every key that a transaction wrote."""
    for state in states:
        for key, (value, read) in state.items():
            if value is None:
                op = next(op for op in clients.ops if op.ok and key in writes(op))
                return f"{name(op)} wrote key {key}, but {read.node} still returned null for it.", [op, read], op, writes(op)[key], key
    return None


def agree(clients: Clients, states: list) -> tuple | None:
    """All nodes have the same value for each key."""
    writers = clients.writers()
    for state in states[1:]:
        for key, (value, read) in state.items():
            first, first_read = states[0].get(key, (value, read))
            if first != value:
                reason = f"For key {key}, {first_read.node} returned {shown(first)} and {read.node} returned {shown(value)}."
                sources = [writers[key, found] for found in (first, value) if (key, found) in writers]
                newest = max(sources, key=lambda op: op.sent_at, default=None)
                written = writes(newest)[key] if newest else None
                reads = [first_read, read] if written == first else [read, first_read]
                return reason, [*sources, *reads], newest, written, key
    return arrived(clients, states)


def no_dirty_write(clients: Clients, states: list) -> tuple | None:
    """No node has two keys that two transactions both wrote, each from another of the two."""
    writers = clients.writers()
    for state in states:
        sources = {key: writers[key, value] for key, (value, _) in state.items() if (key, value) in writers}
        written = {op.events[0]: writes(op) for op in sources.values()}
        for key, winner in sources.items():
            for other_key in written[winner.events[0]]:
                other = sources.get(other_key, winner)
                if other is not winner and key in written[other.events[0]]:
                    read = state[key][1]
                    reason = f"{read.node} held key {key} from {name(winner)}, and key {other_key} from {name(other)}. "
                    return reason + "Both wrote both keys, so one of them must win both.", [winner, other, read]
    return None


def newest_wins(clients: Clients, states: list) -> tuple | None:
    """No key ends with a value that some node knew before it got another write of that key."""
    final, knew = states[0], {}
    for op in sorted(clients.ops, key=lambda op: op.sent_at):
        for kind, key, value in results(op):
            if key not in final:
                continue
            earlier = knew.get((op.node, key))
            if value == final[key][0]:
                knew[op.node, key] = earlier or op
            elif kind == "w" and earlier and (earlier is op or earlier.done_at <= op.sent_at):
                old, read = final[key]
                reason = f"{op.node} had the value {old} for key {key} in a transaction that began at {earlier.sent_at:,.0f} ms. Then it got "
                reason += f"a write of {value} at {op.sent_at:,.0f} ms, but the nodes agreed on the old value {old}."
                return reason, [earlier, op, read], op, value, key
    return None
