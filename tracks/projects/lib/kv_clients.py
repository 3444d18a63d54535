# Clients of a key-value store with `read`, `write` and `cas`, for stores that any node can serve.
#
# The checks are `responses` (form and meaning), `available`, `linearizable` and `once` (retries).
from typing import Any

from lib.outside import FIRST_VALUE, is_excused, is_served, outcome, require_forms, skipped_waits, told, well_formed
from lib.replicated_store import judge_refusal, judge_refused_changes, judge_registers
from lib.requests import describe, text
from sim import check, client, gather, net, now, random, sleep

SERVE_MS = 500
# Only the sharded store gets a `query`.
FORMS = {"read": {"value": None}, "query": {"owners": list}}
ERRORS = {"read": (0, 11, 13, 20), "write": (0, 11, 13), "cas": (0, 11, 13, 20, 22)}


def read(key: int) -> dict:
    return {"type": "read", "key": key}


def write(key: int, value: Any) -> dict:
    return {"type": "write", "key": key, "value": value}


def cas(key: int, old: Any, new: Any) -> dict:
    return {"type": "cas", "key": key, "from": old, "to": new}


class Clients:
    """Sends requests and keeps their history. Every written value is new, so a read shows which write it saw."""

    def __init__(self) -> None:
        self.history, self.idle, self.latest, self.count = [], [], {}, FIRST_VALUE
        require_forms("responses", FORMS)

    def new_value(self, size: int = 0) -> Any:
        """A number, or a text of this size that is hard to compress."""
        self.count += 1
        return random.randbytes(size // 2).hex() if size else self.count

    async def call(self, node: str, body: dict) -> Any:
        caller = self.idle.pop() if self.idle else client()
        op = await caller.call(node, body, timeout=SERVE_MS)
        self.idle.append(caller)
        self.record(op)
        return op

    def record(self, op: Any) -> None:
        self.history.append(op)
        body, kind = op.request, op.request["type"]
        if well_formed("responses", op, errors=ERRORS[kind]) and kind != "read":
            self.latest[body["key"]] = body["value" if kind == "write" else "to"]

    async def serve(self, node: str, body: dict, context: str = "") -> Any:
        """Sends a request that must be served. `context` begins the failure message."""
        op = await self.call(node, body)
        require_served(op, context)
        return op

    async def write_all(self, nodes: list[str], keys: Any, context: str | None = "", size: int = 0) -> list:
        """Writes these keys at once, each at one of the nodes. With `context=None`, the requests may fail."""
        return await self.send_all(nodes, [write(key, self.new_value(size)) for key in keys], context)

    async def read_all(self, nodes: list[str], keys: Any = None, context: str | None = "") -> list:
        """Reads these keys, or all that have a confirmed write, as `write_all` writes them."""
        return await self.send_all(nodes, [read(key) for key in (list(self.latest) if keys is None else keys)], context)

    async def cas_all(self, nodes: list[str], keys: Any, context: str | None = "") -> list:
        return await self.send_all(nodes, [cas(key, self.latest.get(key, 0), self.new_value()) for key in keys], context)

    async def send_all(self, nodes: list[str], bodies: list[dict], context: str | None) -> list:
        # A store that handles one request at a time needs up to four messages of 8 ms for each: 12 * 32 ms < 500 ms.
        ops, first = [], random.randrange(len(nodes))
        for begin in range(0, len(bodies), 12):
            part = enumerate(bodies[begin:begin + 12], first)
            ops += await gather(*[self.call(nodes[number % len(nodes)], body) for number, body in part])
        if context is not None:
            for op in ops:
                require_served(op, context)
        return ops

    async def insist(self, nodes: list[str], kind: str, keys: Any, until: float, context: str) -> None:
        """Sends this kind of request for each key until it is served. An attempt that starts after `until` must be served."""
        left = list(keys)
        while left:
            is_last = now() >= until
            send = {"read": self.read_all, "write": self.write_all, "cas": self.cas_all}[kind]
            ops = await send(nodes, left, context if is_last else None)
            if not all(op.events for op in ops):
                skipped_waits.append(until)
            left = [op.request["key"] for op in ops if op.events and not is_served(op) and not is_last]
            await sleep(200 if left else 0)
        check("available", True)

    async def expect_service(self, nodes: list[str], keys: Any, within: float, context: str) -> None:
        """The nodes share these keys, and must serve each kind of request for them. For `within` ms, they may refuse."""
        until = now() + within

        async def use(node: str, key: int) -> None:
            for kind in ("write", "cas", "read"):
                await self.insist([node], kind, [key], until, context)

        await gather(*[use(nodes[index % len(nodes)], key) for index, key in enumerate(keys)])

    async def work(self, nodes: list[str], keys: Any, ms: float, think: int = 100) -> list:
        """One client per item of `nodes` sends random requests for so many ms. Returns them when all have ended."""
        ops, end, keys = [], now() + ms, list(keys)

        async def run(node: str) -> None:
            while now() < end:
                key = random.choice(keys)
                change = cas(key, self.latest.get(key, 0), self.new_value())
                ops.append(await self.call(node, random.choice([read(key), read(key), write(key, change["to"]), change])))
                await sleep(min(random.randint(1, 2 * think), max(1, end - now())))

        await gather(*[run(node) for node in nodes])
        return ops

    def judge(self) -> None:
        """Checks that the history is linearizable. If nothing succeeded, the check `available` has failed already."""
        check("linearizable", True)
        judge_refused_changes(self.history)
        refused = [op for op in self.history if op.request["type"] == "cas" and op.code in (11, 20, 22)]
        if any(op.ok for op in self.history):
            judge_registers(self.history, [op for op in self.history if op.request["type"] != "cas" or op.code not in (11, 20, 22)])
        for op in refused:
            if op.code != 11:
                same_key = [other for other in self.history if other.request["key"] == op.request["key"]]
                judge_refusal(op, [other for other in same_key if other.events])


def require_served(op: Any, context: str) -> None:
    if is_served(op) or is_excused(op):
        check("available", True)
    else:
        check("available", False, told(context, f"{outcome(op)} (expected: {op.request['type']}_ok)."), op)


async def check_meaning(clients: Clients, nodes: list[str], key: int) -> None:
    """Checks each kind of response on one new key, with requests to random nodes."""
    first, second, third = clients.new_value(), f"tea {clients.new_value()}", clients.new_value()
    steps = [
        (read(key), 20), (cas(key, first, second), 20), (write(key, first), None), (read(key), None),
        (cas(key, second, third), 22), (read(key), None), (cas(key, first, second), None), (read(key), None),
        (write(key, 0), None), (read(key), None), (cas(key, 0, third), None),
    ]
    ops = []
    for body, code in steps:
        state = f"Key {key} held {clients.latest[key]}" if key in clients.latest else f"Nobody had written key {key}"
        op = await clients.serve(random.choice(nodes), body)
        ops.append(op)
        if not is_served(op):
            return
        expected = text({"type": "error", "code": code}) if code else f"{body['type']}_ok"
        if op.code != code:
            check("responses", False, f"{state}, but {outcome(op)} (expected: {expected}).", ops[-3:])
            return


class Retries:
    """Three requests with `client` and `seq` whose second execution would show. They use three keys of their own."""

    def __init__(self, keys: list[int]) -> None:
        self.keys, self.other, self.cases = keys, client(), []

    async def send(self, nodes: list[str]) -> None:
        """Sends the first attempts. Another client then changes the keys."""
        a, b, c = self.keys
        await gather(*[self.send_one(random.choice(nodes), body) for body in (write(a, 2), cas(b, 1, 2), cas(c, 3, 4))])

    async def send_one(self, node: str, body: dict) -> None:
        caller, key = client(), body["key"]
        ops = [await caller.call(node, {**write(key, 1), "client": caller.name, "seq": 1}, timeout=SERVE_MS)]
        ops.append(await caller.call(node, {**body, "client": caller.name, "seq": 2}, timeout=SERVE_MS))
        ops.append(await client().call(node, write(key, 3), timeout=SERVE_MS))
        for op in ops:
            require_served(op, "")
        if all(is_served(op) for op in ops):
            self.cases.append((caller, ops[1], ops[2]))

    async def repeat(self, nodes: list[str], context: str = "") -> None:
        """Sends the requests again, as if their responses had been lost."""
        check("once", True)
        for caller, first, change in self.cases:
            again = await caller.call(random.choice(nodes), first.request, timeout=SERVE_MS)
            last = await self.other.call(random.choice(nodes), read(first.request["key"]), timeout=SERVE_MS)
            require_served(again, context)
            require_served(last, context)
            if is_served(again) and again.code != first.code:
                reason = f"{outcome(first)}. " + told(context, f"The retry at {again.sent_at:,.0f} ms got")
                check("once", False, f"{reason} {text(again.body)} (expected: the same result).", [first, change, again], first)
            if last.ok and last.body.get("value") == first.request.get("value", first.request.get("to")):
                reason = f"{describe(first)} was served, and {change.client} then wrote 3. "
                reason += told(context, f"After a retry, {outcome(last)} (expected: 3, because a retry has no effect).")
                check("once", False, reason, [first, change, again, last], promise=change, key=first.request["key"])


async def send_duplicates(clients: Clients, nodes: list[str], key: int) -> None:
    """Changes a key while every message arrives twice. If a `cas` runs twice, its client may get the second result."""
    net.duplicate(1, 1)
    await clients.write_all(nodes, [key], None)
    for number in range(8):
        op = await clients.call(nodes[number % len(nodes)], cas(key, clients.latest.get(key), clients.new_value()))
        if not op.ok:
            await clients.read_all(nodes, [key], None)
    net.duplicate(0, 1)


async def check_twins(nodes: list[str], key: int) -> None:
    """Sends a `cas` and its retry at the same moment, so that the retry arrives before the first attempt is done."""
    caller = client()
    setup = await caller.call(nodes[0], write(key, 1), timeout=SERVE_MS)
    body = {**cas(key, 1, 2), "client": caller.name, "seq": 1}
    twins = await gather(*[caller.call(node, body, timeout=SERVE_MS) for node in (nodes[0], nodes[-1])])
    for op in twins:
        reason = f"Key {key} held 1, and {caller.name} sent the same request twice. {outcome(op)} (expected: cas_ok)."
        check("once", not setup.ok or op.code not in (20, 22), reason, [setup, *twins])
