# The clients of the project lock-service, and the checks of their history.
from typing import Any

from lib.elected import Cluster, may_have_worked, precedes
from lib.evidence import group
from lib.outside import is_served, outcome, told
from lib.requests import describe
from sim import check, client, now, random, sleep

REFUSED = {"type": "error", "code": 22}


def acquire(lock: str, owner: str, lease_ms: int = 60000) -> dict:
    return {"type": "acquire", "lock": lock, "owner": owner, "lease_ms": lease_ms}


def release(lock: str, owner: str, token: int) -> dict:
    return {"type": "release", "lock": lock, "owner": owner, "token": token}


def watch(revision: int) -> dict:
    return {"type": "watch", "revision": revision}


def longest(lease_ms: float) -> float:
    """When a lease must have ended, in ms after the response."""
    return 1.25 * lease_ms + 300


def token_of(op: Any) -> int:
    """The token that a request carries or that its response grants, or -1."""
    token = op.request.get("token", op.body.get("token") if op.ok else None)
    return token if isinstance(token, int) else -1


async def sleep_until(at: float) -> None:
    await sleep(max(0, at - now()))


class LockService(Cluster):
    """Judges those of the checks `tokens`, `exclusive`, `fenced` and `events` that `checks` names."""

    def __init__(self, size: int, checks: list[str]) -> None:
        super().__init__(size)
        self.fields.update({"acquire": {"token": int}, "put": {"revision": int}, "watch": {"events": list}})
        self.errors = [0, 11, 13, 22]
        self.checks, self.values = checks, 0

    def put(self, lock: str | None = None, token: int = 0, padding: int = 0) -> dict:
        """A put of a value that no other put has."""
        self.values += 1
        body = {"type": "put", "key": f"key-{self.values % 3}", "value": f"v{self.values}" + "." * padding}
        return body if lock is None else {**body, "lock": lock, "token": token}

    async def take(self, lock: str, owner: str, lease_ms: int = 60000) -> Any:
        """Acquires a lock that is certainly free, or already held by this owner."""
        op = await self.serve(acquire(lock, owner, lease_ms))
        check("responses", op.ok or not op.events, f"No other owner holds the lock {lock}, but {outcome(op)}.", op)
        return op

    async def expect_free(self, grant: Any, owner: str, since: float) -> Any:
        """Waits until the lease of `grant` must have ended, counted from `since`. Then `owner` must get a new token."""
        lock, lease_ms = grant.request["lock"], grant.request["lease_ms"]
        await sleep_until(since + longest(lease_ms))
        op = await self.serve(acquire(lock, owner, lease_ms))
        reason = f"Nobody has renewed {describe(grant)}, so its lease must end by {since + longest(lease_ms):,.0f} ms. "
        is_new = not op.events or (op.ok and token_of(op) != token_of(grant))
        check("expires", is_new, f"{reason}But {outcome(op)} (expected: a new token).", [grant, op])
        return op

    async def outlast(self, grant: Any, owner: str) -> None:
        """After a fault, `owner` tries to get an abandoned lock. Each new leader may start the lease again."""
        body, term, since = acquire(grant.request["lock"], owner, grant.request["lease_ms"]), None, now()
        for _ in range(60):
            op = await self.serve(body)
            if op.ok or not op.events:
                break
            await self.leader()
            if self.term != term:
                term, since = self.term, now()
            if op.sent_at > since + longest(body["lease_ms"]):
                break
            await sleep(200)
        reason = told(self.context, f"The service worked again at {since:,.0f} ms, and nobody has renewed {describe(grant)}.")
        check("expires", op.ok or not op.events, f"{reason} But {outcome(op)} (expected: acquire_ok).", [grant, op])

    async def work(self, owner: str) -> None:
        """Takes the lock, writes with its token, and releases it. Sometimes the owner sleeps past its lease."""
        caller, node = client(), random.choice(self.nodes)
        while self.is_loaded:
            op = await self.call(node, acquire("printer", owner, 300), 300, caller)
            if op.ok:
                await sleep(random.choice([5, 20, 20, 50, 600]))
                for body in (self.put("printer", token_of(op)), release("printer", owner, token_of(op))):
                    await self.call(random.choice([node, node, *self.nodes]), body, 300, caller)
            elif not is_served(op):
                node = random.choice(self.nodes)
            await sleep(random.randint(20, 100))

    async def follow(self) -> None:
        """Watches for one revision after the other, at changing nodes."""
        caller, revision = client(), 1
        while self.is_loaded:
            op = await self.call(random.choice(self.nodes), watch(revision), 300, caller)
            revision += len(events_of(op))
            await sleep(random.randint(10, 60))

    async def watch_all(self) -> None:
        """The leader must report every revision up to a new put."""
        last, revision = await self.serve(self.put()), 1
        while last.ok and revision <= last.body["revision"]:
            op = await self.serve(watch(revision))
            if not events_of(op):
                check("events", not op.events, f"{outcome(last)}, but then {outcome(op)}.", [last, op], last)
                return
            revision += len(events_of(op))

    def judge(self) -> None:
        for ops in group([op for op in self.ops if "lock" in op.request], lambda op: op.request["lock"]).values():
            grants = [op for op in ops if op.request["type"] == "acquire" and token_of(op) >= 0]
            releases = group([op for op in ops if op.request["type"] == "release" and may_have_worked(op)], token_of)
            judge_tokens(grants, releases)
            judge_leases(grants, releases, ops)
            if "fenced" in self.checks:
                judge_fencing(grants, releases, [op for op in ops if op.request["type"] == "put" and op.ok])
        if "events" in self.checks:
            puts = [op for op in self.ops if op.request["type"] == "put"]
            judge_events(puts, [op for op in self.ops if op.request["type"] == "watch"])
        for name in ("tokens", "exclusive", "fenced", "events"):
            if name in self.checks:
                check(name, True)


def judge_tokens(grants: list, releases: dict) -> None:
    # The first grant of each token and owner stands for its renewals.
    by_holder = group(sorted(grants, key=lambda op: op.events[-1]), lambda op: (token_of(op), op.request["owner"]))
    firsts = [(key[0], same[0]) for key, same in by_holder.items()]
    for op in grants:
        token = token_of(op)
        for other in [first for first_token, first in firsts if first_token >= token]:
            if token_of(other) > token and precedes(other, op):
                check("tokens", False, f"{outcome(other)}. Later, {outcome(op)}, which is lower.", [other, op], other)
                return
            if token_of(other) == token and other.request["owner"] != op.request["owner"]:
                check("tokens", False, f"Two owners got the same token: {outcome(op)}, and {outcome(other)}.", [op, other], op)
                return
        for ended in releases.get(token, []):
            if ended.ok and precedes(ended, op):
                check("tokens", False, f"{outcome(ended)}. Later, {outcome(op)} (expected: a higher token).", [ended, op], ended)
                return


def contradicts(op: Any, token: int, owner: str) -> bool:
    """Whether the response says that this owner doesn't hold the lock with this token."""
    if op.ok:
        return op.request["type"] == "acquire" and token_of(op) > token
    return op.code == 22 and op.request.get("owner", owner) == owner and op.request.get("token", token) == token


def judge_leases(grants: list, releases: dict, ops: list) -> None:
    """While a lease certainly lasts, nobody gets a new token, and its owner isn't refused."""
    suspects: dict = {}
    for grant in grants:
        token, owner = token_of(grant), grant.request["owner"]
        ends = grant.sent_at + grant.request["lease_ms"]
        given_back = [op for op in releases.get(token, []) if op.request["owner"] == owner]
        if (token, owner) not in suspects:
            suspects[token, owner] = [op for op in ops if contradicts(op, token, owner)]
        # Nodes count whole milliseconds.
        for op in [op for op in suspects[token, owner] if grant.sent_at <= op.done_at < ends - 1]:
            is_within = not precedes(op, grant) if op.ok else precedes(grant, op)
            if is_within and all(precedes(op, ended) for ended in given_back):
                reason = f"{outcome(grant)}, so {owner} holds the lock until {ends:,.0f} ms. But {outcome(op)}."
                check("exclusive", False, reason, [grant, op], promise=grant, key=grant.request["lock"])
                return


def judge_fencing(grants: list, releases: dict, puts: list) -> None:
    by_token = group(puts, token_of)
    ends = {token: [op for op in grants if token_of(op) > token] + [op for op in releases.get(token, []) if op.ok] for token in by_token}
    numbered = [(token, revision_of(op), op) for token, same in by_token.items() for op in same]
    for op in puts:
        token = token_of(op)
        revision = revision_of(op)
        earlier = [other for other in ends[token] if precedes(other, op)]
        earlier += [other for other_token, other_revision, other in numbered if other_token > token and 0 < other_revision < revision]
        if earlier:
            reason = f"{outcome(earlier[0])}, so token {token} was no longer valid. But {outcome(op)}."
            check("fenced", False, reason, [earlier[0], op], promise=earlier[0], key=op.request["lock"])
            return


def revision_of(op: Any) -> int:
    return op.body["revision"] if op.ok and op.request["type"] == "put" else 0


def events_of(op: Any) -> list:
    return op.body["events"] if op.ok else []


def judge_events(puts: list, watches: list) -> None:
    """Puts and watches agree on one put for each revision."""
    confirmed = sorted([op for op in puts if revision_of(op)], key=revision_of)
    for lower, higher in zip(confirmed, confirmed[1:]):
        if revision_of(lower) == revision_of(higher) or precedes(higher, lower):
            reason = f"{outcome(higher)}, and {outcome(lower)}. A later put must get a higher revision."
            first, second = sorted([lower, higher], key=lambda op: op.events[-1])
            check("events", False, reason, [first, second], first, first.request["value"], first.request["key"])
            return
    sources = {revision_of(op): (op, op.request["key"], op.request["value"]) for op in confirmed}
    attempts = group(puts, lambda op: str(op.request["value"]))
    for op in watches:
        for offset, event in enumerate(events_of(op)):
            revision = op.request["revision"] + offset
            if not isinstance(event, dict) or event.get("revision") != revision:
                reason = f"Event {offset + 1} of {describe(op)} must be a dict with revision {revision}, but it is "
                check("events", False, reason + f"{str(event)[:100]}.", op)
                return
            source, key, value = sources.setdefault(revision, (op, event.get("key"), event.get("value")))
            if (key, value) != (event.get("key"), event.get("value")):
                reason = f"{describe(op)} reports {str(event)[:100]}. But according to {describe(source)}, "
                reason += f"revision {revision} sets {key} to {str(value)[:20]}."
                check("events", False, reason, [source, op], source, value, key)
                return
    for value, found in group(list(sources.values()), lambda source: str(source[2])).items():
        sent = [op for op in attempts.get(value, []) if may_have_worked(op) and op.request["key"] == found[0][1]]
        if len(found) > len(sent):
            reason = f"{len(found)} of the revisions set {found[0][1]} to {value[:20]}, but only {len(sent)} of the puts "
            witness = [source[0] for source in found] + attempts.get(value, [])
            check("events", False, reason + f"can have done that. See {describe(found[-1][0])}.", witness)
            return
