# The requests that an adversary sends to a lock service.
from typing import Any

from lib.adversary import Callers
from lib.elected import PROGRESS_MS
from lib.habits import chance
from lib.lock_clients import LockService, acquire, release, revision_of, token_of, watch
from sim import check, random, sleep


class LockRequests:
    def __init__(self, service: LockService, has_watches: bool) -> None:
        self.service, self.has_watches, self.callers = service, has_watches, Callers()
        self.locks = ["printer", "scanner", "fax"][: random.randint(1, 3)]
        self.lease_ms, self.padding = random.choice([300, 300, 1000, 60000]), random.choice([0, 0, 1000])
        self.releases = random.choice([0, 0.3])
        self.grants: list = []
        self.revision = 0

    async def call(self, node: str, body: dict) -> Any:
        op = await self.service.call(node, body, self.callers.timeout, self.callers)
        if op.ok and body["type"] == "acquire":
            self.grants.append(op)
        self.revision = max(self.revision, revision_of(op))
        return op

    def any_acquire(self) -> dict:
        return acquire(random.choice(self.locks), f"worker-{random.randint(1, 3)}", self.lease_ms)

    def next_change(self) -> dict:
        """An owner of a recent grant acts, although its lease may have ended."""
        if not self.grants or chance(0.2):
            return self.any_acquire()
        grant = random.choice(self.grants[-3:])
        lock, token = grant.request["lock"], token_of(grant)
        if chance(self.releases):
            return release(lock, grant.request["owner"], token)
        if "fenced" in self.service.checks and chance(0.6):
            return self.service.put(random.choice([lock, None]), token, self.padding if self.revision < 30 else 0)
        return grant.request

    async def write(self, node: str) -> bool:
        return (await self.call(node, self.next_change())).ok

    async def read(self, node: str) -> None:
        await self.call(node, watch(max(1, self.revision + random.randint(-1, 1))) if self.has_watches else self.any_acquire())

    async def audit_lease(self, grant: Any) -> None:
        """An `acquire` that has timed out can still renew the lease, so the service gets time for those."""
        for _ in range(PROGRESS_MS // 500):
            if (await self.service.serve(acquire(grant.request["lock"], "auditor", self.lease_ms))).code != 22:
                return
            await sleep(500)
        await self.service.outlast(grant, "auditor")

    async def audit(self) -> None:
        for lock in self.locks:
            await self.service.serve(acquire(lock, "auditor", self.lease_ms))
        if self.grants and self.lease_ms < PROGRESS_MS:
            await self.audit_lease(self.grants[-1])
        check("expires", True)
        if self.has_watches:
            await self.service.watch_all()
        elif "events" in self.service.checks:
            await self.service.serve(self.service.put())
