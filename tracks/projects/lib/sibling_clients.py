# The clients of the Dynamo-style store. They know which values each put has seen, so they can tell a value that was
# replaced from one that vanished.
from typing import Any

from lib.outside import all_served, require_forms, told, well_formed, with_late_response
from sim import activity, check, client, gather, now, random

TIMEOUT_MS = 1000


class Put:
    """A put from the moment at which it is sent. `seen` lists the values of `source`, the get that gave its context."""

    def __init__(self, value: str, source: Any) -> None:
        self.value, self.source = value, source
        self.seen: list[str] = source.body["values"] if source else []
        self.op: Any = None

    def is_confirmed_by(self, time: float) -> bool:
        return self.op is not None and self.op.ok and self.op.done_at <= time


def shown(values: list) -> str:
    """Values for a message, without their padding."""
    return "[" + ", ".join([f'"{value.split(" ")[0][:20]}"' for value in values]) + "]"


def item_problem(op: Any) -> str:
    values = op.body["values"] if op.request["type"] == "get" else []
    are_texts = all([isinstance(value, str) for value in values])
    return "" if are_texts else "Each item of `values` must be the text that a client has put."


def history_of(values: list[str], puts: dict[str, Put]) -> set[str]:
    """These values, the values that their puts had seen, the values that those had seen, and so on."""
    found, pending = set(values), list(values)
    while pending:
        for value in puts[pending.pop()].seen:
            if value not in found:
                found.add(value)
                pending.append(value)
    return found


class Clients:
    """Sends requests and checks each response at once. `situation` begins the failure messages."""

    def __init__(self) -> None:
        self.callers: dict[str, Any] = {}
        self.puts: dict[str, dict[str, Put]] = {}
        self.ops: list = []
        self.value_count = 0
        self.ending = ""  # Of each new value.
        self.gets: dict[str, list] = {}
        self.situation = ""
        # A get must reflect each earlier confirmed put for which this function of both operations is true.
        self.must_reflect: Any = lambda put, get: True
        self.may_refuse: list[str] = []
        require_forms("responses", {"get": {"values": list, "context": None}}, item_problem)

    def new_keys(self, count: int) -> list[str]:
        keys = [f"cart-{len(self.puts) + index}-{random.randint(100, 999)}" for index in range(count)]
        self.puts.update({key: {} for key in keys})
        return keys

    def expect_up_to_date(self, situation: str) -> None:
        self.situation, self.must_reflect, self.may_refuse = situation, lambda put, get: True, []

    def allow_stale_gets(self, situation: str) -> None:
        self.situation, self.must_reflect, self.may_refuse = situation, lambda put, get: False, []

    def expect_within_groups(self, groups: list[list[str]]) -> None:
        """For a partition that begins now."""
        since, group_of = now(), {node: group for group in groups for node in group}
        self.situation = f"Since {since:,.0f} ms, the network is split into {' | '.join([' '.join(group) for group in groups])}."
        self.must_reflect = lambda put, get: put.sent_at >= since and put.node in group_of[get.node]
        self.may_refuse = [group[0] for group in groups if len(group) == 1]

    async def call(self, node: str, body: dict) -> Any:
        if node not in self.callers:
            self.callers[node] = client()
        op = await self.callers[node].call(node, body, timeout=TIMEOUT_MS)
        self.ops.append(op)
        if op.ok:
            check("available", True)
        elif node not in self.may_refuse:
            all_served("available", [op], self.situation)
        return op

    async def put(self, node: str, key: str, source: Any = None, size: int = 0, value: str = "") -> bool:
        """Puts a new value, with the context of the get `source`, and padded to `size` characters."""
        self.value_count += 1
        value = value or f"v{self.value_count}{self.ending}"
        put = Put(f"{value} ".ljust(size, "x") if size else value, source)
        self.puts[key][put.value] = put
        context = source.body["context"] if source else None
        put.op = await self.call(node, {"type": "put", "key": key, "value": put.value, "context": context})
        return well_formed("responses", put.op)

    async def get(self, node: str, key: str) -> Any:
        """Returns the operation if it has values that were put, and otherwise None."""
        op = await self.call(node, {"type": "get", "key": key})
        if not well_formed("responses", op):
            return None
        values, puts = op.body["values"], self.puts[key]
        unknown = [value for value in values if value not in puts]
        if unknown:
            self.fail("current", op, f"{shown(unknown)}, but no client has put that value to this key.", [])
            return None
        due = [put for put in puts.values() if put.is_confirmed_by(op.sent_at) and self.must_reflect(put.op, op)]
        self.check_kept(op, puts, due)
        self.check_current(op, puts, due)
        self.gets.setdefault(key, []).append(op)
        return op

    def some_source(self, key: str) -> Any:
        """A get whose context a put can use: usually the latest one, but also an older one or None."""
        gets = [None, *self.gets.get(key, [])]
        return gets[-1] if random.random() < 0.7 else random.choice(gets)

    async def update(self, node: str, key: str) -> None:
        """Reads a key and replaces all its values."""
        await self.put(node, key, await self.get(node, key))

    def fail(self, name: str, get: Any, problem: str, others: list, promise: Any = None, value: Any = None) -> None:
        reason = f"A get of {get.request['key']} on {get.node} at {get.sent_at:,.0f} ms returned {problem}"
        check(name, False, told(self.situation, reason), others + [get], promise, value, get.request["key"])

    def check_kept(self, get: Any, puts: dict[str, Put], due: list[Put]) -> None:
        """A confirmed value is returned, or a chain of puts that each saw the one before leads to a returned value."""
        values = get.body["values"]
        explained = history_of(values, puts)
        lost = [put for put in due if put.value not in explained]
        if not lost:
            check("kept", True)
            return
        put = lost[-1]
        problem = f"{shown(values)}, without {shown([put.value])[1:-1]}. {put.op.node} confirmed that value at "
        problem += f"{put.op.done_at:,.0f} ms, and no put that had seen it has taken its place."
        survivors = [puts[value].op for value in values[:2] if puts[value].op is not None]
        self.fail("kept", get, problem, [put.op] + survivors, put.op, put.value)

    def check_current(self, get: Any, puts: dict[str, Put], due: list[Put]) -> None:
        values = get.body["values"]
        if len(set(values)) < len(values):
            return self.fail("current", get, f"{shown(values)} (expected: each value once).", [])
        replacers = {value: put for put in reversed(due) for value in put.seen}
        for value in values:
            op = puts[value].op
            if value not in replacers and (op is None or op.ok):
                continue
            name = shown([value])[1:-1]
            if op is not None and with_late_response(op).code == 11:
                problem = f"{name}, but its put got error 11 (temporarily unavailable), which promises that it had no effect."
                return self.fail("current", get, problem, [op], with_late_response(op), value)
            if value in replacers:
                put = replacers[value]
                problem = f"{shown(values)}. But the put of {shown([put.value])[1:-1]} had seen {name}, so it replaced "
                problem += f"that value. {put.op.node} confirmed that put at {put.op.done_at:,.0f} ms."
                return self.fail("current", get, problem, [put.source, put.op], put.op, value)
        check("current", True)

    async def compare(self, nodes: list[str], key: str) -> None:
        """Checks that these nodes return the same values."""
        gets = [op for op in await gather(*[self.get(node, key) for node in nodes]) if op is not None]
        for op in gets[1:]:
            if sorted(op.body["values"]) != sorted(gets[0].body["values"]):
                problem = f"{shown(op.body['values'])}, but {gets[0].node} returned {shown(gets[0].body['values'])}."
                return self.fail("agree", op, problem, [gets[0]])
        check("agree", True)

    async def read_all(self, nodes: list[str], keys: list[str]) -> None:
        await gather(*[self.get(random.choice(nodes), key) for key in keys])

    def finish(self) -> None:
        activity(len(self.ops) >= 8, f"Clients sent only {len(self.ops)} requests.")
