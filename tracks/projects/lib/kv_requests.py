# The requests that an adversary sends to a key-value store with `read`, `write` and `cas`.
from typing import Any

from lib.adversary import Callers
from lib.habits import chance, some_of
from lib.outside import FIRST_VALUE, is_served, outcome
from lib.replicated_store import cas, read, write
from sim import check, client, random, start

KEYS_MAX = 48
# The other clients of the same store count from `FIRST_VALUE`.
OWN_VALUES = FIRST_VALUE + 100_000


class RetryingCounter:
    """A client that counts up its own keys in turn, with numbered requests. A second execution would get error 22."""

    def __init__(self, keys: list[int], has_late_copies: bool) -> None:
        self.has_late_copies = has_late_copies
        self.keys, self.caller, self.seq, self.is_busy = keys, client(), 0, False
        self.confirmed: Any = None
        self.promises: dict[int, Any] = {}  # The last confirmed request for each key.

    def count(self) -> int:
        return self.confirmed.request["seq"] if self.confirmed else 0

    async def send(self, node: str, timeout: float, may_advance: bool) -> bool:
        """Sends the latest request again, or the next one."""
        if self.seq == 0 or (may_advance and self.count() == self.seq):
            self.seq += 1
        key = self.keys[(self.seq - 1) % len(self.keys)]
        old = self.seq - len(self.keys)
        body = cas(key, old, self.seq) if old > 0 else write(key, self.seq)
        if self.has_late_copies and self.seq > 1 and chance(0.1):
            # This is a late copy of the first request, so its response doesn't count.
            start(self.caller.call(node, {**write(self.keys[0], 1), "client": self.caller.name, "seq": 1}, timeout=timeout))
        self.is_busy = True
        op = await self.caller.call(node, {**body, "client": self.caller.name, "seq": self.seq}, timeout=timeout)
        self.is_busy = False
        if op.ok:
            self.confirmed = self.promises[key] = op
        elif is_served(op) and key in self.promises:
            promise = self.promises[key]
            reason = f"Only {op.client} changes this key, and {outcome(promise)}. Then {outcome(op)} "
            reason += "(expected: cas_ok). A request ran twice, or a confirmed write was lost."
            check("once", False, reason, [promise, op], promise=promise, key=key)
        return op.ok

    async def audit(self, node: str) -> None:
        """Repeats the latest request, and then sends one that needs its effect. Some clients skip the repeat."""
        for may_advance in (chance(0.5), True):
            await self.send(node, 500, may_advance)


class RefusedCas:
    """A numbered `cas` gets error 22, and then the key changes. A second execution would succeed."""

    def __init__(self, key: int) -> None:
        self.caller = client()
        self.other = client()
        self.steps = [
            {**write(key, OWN_VALUES - 3), "client": self.caller.name, "seq": 1},
            {**cas(key, OWN_VALUES - 2, OWN_VALUES - 1), "client": self.caller.name, "seq": 2},
            write(key, OWN_VALUES - 2),
        ]
        self.served: list = []
        self.is_busy = False

    def has_next_step(self) -> bool:
        return not self.is_busy and len(self.served) < len(self.steps)

    async def step(self, node: str) -> bool:
        body = self.steps[len(self.served)]
        self.is_busy = True
        op = await (self.caller if "seq" in body else self.other).call(node, body, timeout=500)
        self.is_busy = False
        if is_served(op):
            self.served.append(op)
        return op.ok

    async def audit(self, node: str) -> None:
        if len(self.served) == len(self.steps) and self.served[1].code == 22:
            _, first, change = self.served
            op = await self.caller.call(node, first.request, timeout=500)
            reason = f"{outcome(first)}. As a retry, {outcome(op)} (expected: the same result)."
            check("once", not op.ok, reason, [first, change, op], promise=first, key=first.request["key"])


class KvRequests:
    """`record` adds an operation to the history. The keys change often, so that few writes hide a lost one."""

    def __init__(self, record: Any, has_retries: bool, has_late_copies: bool = True) -> None:
        self.record, self.callers = record, Callers()
        self.writes, self.writes_per_key = 0, random.choice([1, 3, 8])
        self.latest: dict = {}
        self.last_confirmed, self.key_count, self.value = 0, 1, OWN_VALUES
        count = random.choice([0, 1, 4]) if has_retries else 0
        keys = random.sample(range(KEYS_MAX, 2 * KEYS_MAX), 2 * count + 1)
        self.refused = RefusedCas(keys.pop()) if count else None
        # With two keys, a client's requests can belong to different shards.
        self.counters = [RetryingCounter(some_of(keys[first::count]), has_late_copies) for first in range(count)]
        if has_retries:
            check("once", True)

    def key(self) -> int:
        return self.writes // self.writes_per_key % KEYS_MAX

    def keys(self) -> list[int]:
        return list(range(self.key_count))

    async def call(self, node: str, body: dict) -> Any:
        op = await self.callers.call(node, body)
        self.record(op)
        return op

    async def write(self, node: str) -> bool:
        if self.refused and self.refused.has_next_step() and chance(0.3):
            return await self.refused.step(node)
        idle = [counter for counter in self.counters if not counter.is_busy]
        if idle and chance(0.6):
            counter = max(random.sample(idle, len(idle)), key=lambda it: it.count() < it.seq)
            if await counter.send(node, random.choice([1, 10, 100, 500]), chance(0.8)):
                return True
            # The retry of an impatient client arrives while the first attempt is still under way.
            return chance(0.5) and await counter.send(node, 100, False)
        return await self.change(node, self.key(), chance(0.4))

    async def change(self, node: str, key: int, compares: bool) -> bool:
        self.value += 1
        value = self.value
        self.writes += 1
        self.key_count = max(self.key_count, key + 1)
        op = await self.call(node, cas(key, self.latest[key], value) if compares and key in self.latest else write(key, value))
        if op.code == 11 and op.took() == 0:
            self.writes -= 1
        if op.ok:
            self.latest[key], self.last_confirmed = value, key
        return op.ok

    async def read(self, node: str) -> None:
        if self.latest and chance(0.1):
            # A `cas` that is refused has read the key too.
            await self.change(node, self.last_confirmed, True)
        else:
            await self.call(node, read(self.last_confirmed if chance(0.6) else random.choice(self.keys()[-4:])))

    async def audit_retries(self, nodes: list[str]) -> None:
        if self.refused:
            await self.refused.audit(random.choice(nodes))
        for counter in self.counters:
            await counter.audit(random.choice(nodes))
