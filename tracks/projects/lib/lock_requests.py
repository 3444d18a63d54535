# The requests that an adversary sends to a lock service.
from typing import Any

from lib.adversary import Callers
from lib.elected import PROGRESS_MS, SYNC_MS, may_have_worked
from lib.habits import chance
from lib.lock_clients import LockService, acquire, events_of, longest, release, revision_of, token_of, watch
from lib.lock_holders import judge_holders
from lib.outside import AWKWARD_TEXT, FIRST_VALUE, outcome
from sim import check, disks, gather, random, sleep, start

OWNERS = ["worker-1", "worker-2", "worker-3"]
# No audit waits for the end of this lease.
LONG_LEASE_MS = 60000
NEVER = 10**12
# A node's timer of 500 ms may run 10% too fast.
SHORTEST_POLL_MS = 450


class LockRequests:
    def __init__(self, service: LockService, has_watches: bool) -> None:
        self.service, self.has_watches, self.callers = service, has_watches, Callers()
        self.locks = [f"lock-{number}" for number in range(random.choice([1, 2, 3, 8, 24]))]
        leases = random.choice([[300], [300], [1000], [LONG_LEASE_MS], [300, 1000, 3000], [300, LONG_LEASE_MS]])
        self.leases = {owner: random.choice(leases) for owner in OWNERS}
        self.padding = random.choice([0, 0, 1000])
        self.has_odd_values = chance(0.3)
        # These are the probabilities of the kinds of requests.
        self.acquires = random.choice([0.05, 0.2, 0.7 if len(self.locks) > 3 else 0.2])
        self.releases = random.choice([0, 0.3])
        self.puts = random.choice([0.3, 0.6, 0.9])
        self.mix_ups = random.choice([0, 0, 0.15])
        self.watches = random.choice([0.3, 1]) if has_watches else 0
        self.grants: list = []
        self.revision = 0
        self.last_lock = self.locks[0]

    async def call(self, node: str, body: dict) -> Any:
        op = await self.service.call(node, body, self.callers.timeout, self.callers)
        if op.ok and body["type"] == "acquire":
            self.grants.append(op)
        if op.ok and "owner" in body:
            self.last_lock = body["lock"]
        self.revision = max(self.revision, revision_of(op))
        return op

    def any_acquire(self, lock: str | None = None) -> dict:
        owner = random.choice(OWNERS)
        return acquire(lock or random.choice(self.locks), owner, self.leases[owner])

    def put(self, lock: str | None, token: int) -> dict:
        body = self.service.put(lock, token, self.padding if self.revision < 30 else 0)
        if self.has_odd_values:
            number = self.service.values
            body["value"] = [0, ""][number - 1] if number <= 2 else random.choice([FIRST_VALUE + number, f"v{number}{AWKWARD_TEXT}"])
        return body

    def use(self, grant: Any) -> dict:
        """The owner of a grant acts, although its lease may have ended. Some requests mix up locks, owners or tokens."""
        lock = random.choice(self.locks) if chance(self.mix_ups) else grant.request["lock"]
        owner = random.choice(OWNERS) if chance(self.mix_ups) else grant.request["owner"]
        token = token_of(grant) + 1 if chance(self.mix_ups) else token_of(grant)
        if chance(self.releases):
            return release(lock, owner, token)
        if "fenced" in self.service.checks and chance(self.puts):
            return self.put(random.choice([lock, None]), token)
        return grant.request

    async def write(self, node: str) -> bool:
        if not self.grants or chance(self.acquires):
            body = self.any_acquire()
        else:
            body = self.use(random.choice(self.grants if chance(self.mix_ups) else self.grants[-3:]))
        return (await self.call(node, body)).ok

    async def read(self, node: str) -> None:
        if chance(self.watches):
            await self.call(node, watch(max(1, self.revision + random.choice([-1, 0, 1, 1, 2, -self.revision // 2]))))
        else:
            await self.call(node, self.any_acquire(self.last_lock))

    async def try_locks(self) -> list:
        """The last owners use their tokens, or somebody else asks for their locks."""
        last_grants = {grant.request["lock"]: grant for grant in self.grants}
        bodies = [self.use(grant) if chance(0.3) else acquire(lock, "auditor", 300) for lock, grant in last_grants.items()]
        return await gather(*[self.service.serve(body) for body in bodies])

    async def audit_expiry(self, lease_ms: int) -> float:
        """Waits until the leases up to this length must have ended. Returns since when one leader has served."""
        await self.service.leader()
        term = self.service.term
        first = await self.service.serve(acquire("spare", "auditor", LONG_LEASE_MS))
        await sleep(longest(lease_ms) + 1)
        refused = [op for op in await self.try_locks() if op.code == 22 and op.request.get("owner") == "auditor"]
        if refused:
            await self.audit_refusal(refused[0].request["lock"])
        await self.service.leader()
        return first.done_at if first.ok and self.service.term == term else NEVER

    async def audit_refusal(self, lock: str) -> None:
        """An `acquire` that has timed out can still renew the lease, so the service gets time for those."""
        acquires = [op for op in self.service.ops if "lease_ms" in op.request and op.request["lock"] == lock and may_have_worked(op)]
        slowest = max(reversed(acquires), key=lambda op: op.request["lease_ms"])
        if slowest.request["lease_ms"] == LONG_LEASE_MS:
            return
        for _ in range(PROGRESS_MS // 500):
            if (await self.service.serve(acquire(lock, "auditor", 300))).code != 22:
                return
            await sleep(500)
        await self.service.outlast(slowest, "inspector")

    async def audit_waiting_watches(self) -> None:
        """Without faults, watches wait at the leader while puts arrive, some of them at once."""
        service = self.service
        await service.heal()
        await service.agree()
        await sleep(1000)
        leader = await service.agree()
        term = service.term
        last = revision_of(await service.serve(service.put()))
        watches = []
        puts = []
        for _ in range(5):
            watches += [start(service.call(leader, watch(last + random.randint(1, 6)))) for _ in range(2)]
            await sleep(random.choice([1, 20, 200]))
            puts += await gather(*[service.call(leader, service.put()) for _ in range(random.randint(0, 2))])
        ops = await gather(*watches)
        if last and await service.leader() == leader and service.term == term:
            for op in ops:
                judge_wait(op, next((put for put in puts if revision_of(put) == op.request["revision"]), None))

    async def audit(self) -> None:
        service = self.service
        # A slow disk is a fault, and so may delay the end of a lease, or a watch.
        disks.rules(service.nodes, sync_ms=SYNC_MS)
        short = [lease_ms for lease_ms in self.leases.values() if lease_ms < LONG_LEASE_MS]
        if not short or chance(0.6):
            await self.try_locks()
        calm_since = await self.audit_expiry(random.choice(short)) if short else NEVER
        judge_holders(service.ops, calm_since if len(service.nodes) > 1 else 0)
        if self.has_watches:
            check("prompt", True)
            if chance(0.2):
                await self.audit_waiting_watches()
            await service.watch_all()
        elif "events" in service.checks:
            await service.serve(service.put())
        grant = await service.take("unused", "auditor")
        if grant.ok:
            await service.serve(release("unused", "auditor", token_of(grant)))


def judge_wait(op: Any, put: Any) -> None:
    """`put` has got the revision that the watch `op` asks for, or is None."""
    if not op.events:
        return
    if put and op.done_at > max(put.done_at, op.sent_at) + 50:
        check("prompt", False, f"{outcome(put)}. But {outcome(op)} (expected: that event within 50 ms).", [put, op], put)
    elif not events_of(op) and not (op.ok and SHORTEST_POLL_MS <= op.took() <= 901):
        check("prompt", False, f"{outcome(op)} (expected: an event, or none after 500 to 900 ms).", op)
