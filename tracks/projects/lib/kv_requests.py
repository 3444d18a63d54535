# The requests that an adversary sends to a key-value store with `read`, `write` and `cas`.
from typing import Any

from lib.adversary import Callers
from lib.habits import chance, some_of
from lib.outside import AWKWARD_TEXT, FIRST_VALUE, is_served, outcome
from lib.replicated_store import cas, read, write
from sim import check, client, random, start

KEYS_MAX = 48
# In some runs, so many further clients send one numbered request each. The store must remember them all.
CROWD = 70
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


class OvertakenRequest:
    """A numbered request is served, and then another client changes its key. A second execution would write `own`."""

    def __init__(self, key: int) -> None:
        self.caller = client()
        self.other = client()
        self.key = key
        self.own = OWN_VALUES - 1
        later = OWN_VALUES - 2
        change = cas(key, later, self.own)
        # The last request gets write_ok, cas_ok, error 20 (key does not exist) or error 22 (precondition failed).
        bodies = random.choice([[write(key, self.own)], [write(key, later), change], [change], [write(key, later - 1), change]])
        numbered = [{**body, "client": self.caller.name, "seq": seq} for seq, body in enumerate(bodies, 1)]
        self.steps = [*numbered, write(key, later)]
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

    async def audit(self, node: str, changes_src: bool) -> None:
        if len(self.served) < len(self.steps):
            return
        first, change = self.served[-2:]
        retry = await (self.other if changes_src else self.caller).call(node, first.request, timeout=500)
        if is_served(retry) and retry.code != first.code:
            reason = f"{outcome(first)}. As a retry, {outcome(retry)} (expected: the same result)."
            check("once", False, reason, [first, change, retry], promise=first, key=self.key)
        last = await self.other.call(node, read(self.key), timeout=500)
        if last.ok and last.body.get("value") == self.own:
            reason = f"{outcome(first)}, and then {outcome(change)}. But {outcome(last)}. "
            reason += "A request ran twice, or a confirmed write was lost."
            check("once", False, reason, [first, change, retry, last], promise=change, key=self.key)


class KvRequests:
    """`record` adds an operation to the history. The keys change often, so that few writes hide a lost one."""

    def __init__(
        self, record: Any, has_retries: bool, has_late_copies: bool = True, has_text_keys: bool = False, may_have_crowd: bool = False
    ) -> None:
        self.record, self.callers = record, Callers()
        self.writes, self.writes_per_key = 0, random.choice([1, 3, 8])
        self.latest: dict = {}
        # The keys 1 and "1" are different.
        self.all_keys = [str(index // 2) if index % 2 else index // 2 for index in range(KEYS_MAX)] if has_text_keys else list(range(KEYS_MAX))
        self.written: list = [0]
        self.last_confirmed: Any = 0
        self.value = OWN_VALUES
        self.has_odd_values = chance(0.3)
        count = random.choice([0, 1, 4]) if has_retries else 0
        keys = random.sample(range(KEYS_MAX, 2 * KEYS_MAX), 2 * count + 1)
        self.overtaken = OvertakenRequest(keys.pop()) if count else None
        self.crowd = CROWD if count and may_have_crowd and chance(0.3) else 0
        # With two keys, a client's requests can belong to different shards.
        self.counters = [RetryingCounter(some_of(keys[first::count]), has_late_copies) for first in range(count)]
        if has_retries:
            check("once", True)

    def key(self) -> Any:
        return self.all_keys[self.writes // self.writes_per_key % KEYS_MAX]

    def keys(self) -> list:
        return list(self.written)

    def new_value(self, key: Any) -> Any:
        """No key gets a value twice. A careless test takes 0 or an empty text for a missing value."""
        self.value += 1
        if not self.has_odd_values:
            return self.value
        if key not in self.written:
            return random.choice([0, ""])
        return random.choice([str(self.value), f"{self.value}{AWKWARD_TEXT}"])

    async def call(self, node: str, body: dict) -> Any:
        op = await self.callers.call(node, body)
        self.record(op)
        return op

    async def write(self, node: str) -> bool:
        if self.overtaken and self.overtaken.has_next_step() and chance(0.3):
            return await self.overtaken.step(node)
        idle = [counter for counter in self.counters if not counter.is_busy]
        if idle and chance(0.6):
            counter = max(random.sample(idle, len(idle)), key=lambda it: it.count() < it.seq)
            if await counter.send(node, random.choice([1, 10, 100, 500]), chance(0.8)):
                return True
            # The retry of an impatient client arrives while the first attempt is still under way.
            return chance(0.5) and await counter.send(node, 100, False)
        return await self.change(node, self.key(), chance(0.4))

    async def change(self, node: str, key: Any, compares: bool) -> bool:
        value = self.new_value(key)
        self.writes += 1
        if key not in self.written:
            self.written.append(key)
        body = cas(key, self.latest[key], value) if compares and key in self.latest else write(key, value)
        if self.crowd:
            self.crowd -= 1
            body = {**body, "client": f"guest-{self.crowd}", "seq": 1}
        op = await self.call(node, body)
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
            await self.call(node, read(self.last_confirmed if chance(0.6) else random.choice(self.written[-4:])))

    async def audit_retries(self, nodes: list[str], may_change_src: bool = False) -> None:
        if self.overtaken:
            await self.overtaken.audit(random.choice(nodes), may_change_src and chance(0.5))
        for counter in self.counters:
            await counter.audit(random.choice(nodes))
