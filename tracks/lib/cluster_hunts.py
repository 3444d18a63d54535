# Hunts with the projects' adversary in a task whose given code owns the state. Invariants watch the nodes meanwhile.
from typing import Any, Callable

from lib.adversary import HUNT_WORKERS, Adversary, Callers
from lib.contracts import Contract
from lib.node_model import FOLLOWS_LESSON
from lib.raft import ELECTION_MS, Raft, state
from lib.requests import describe, text
from sim import check, disks, heal, hunt, invariants, now, random, sleep, uniform

# A task has a tenth of a project's budget, so its rounds are short.
ALL_FAULTS = Contract(
    outages=["partition", "link", "one-way", "pause", "down"], crashes=["one", "several", "all"],
    loss=(1, 10), duplicates=(1, 10), delays=(1, 10), late_ms=2000,
    outage_ms=600, recovery_ms=500, faults=6, waiting=12,
)
# The lessons set no time for a recovery. This is enough for an election, and as long again for old requests to end.
RECOVERY_MS = 2 * ELECTION_MS
RETRY_MS = 250
# The given code waits 1,000 ms for a commit.
RESPONSE_MS = 1100


class HuntedCluster:
    """A subclass names the faults that its lesson allows and its invariants. It can have the adversary's `write` and `read`."""

    contract, sizes = ALL_FAULTS, [3, 3, 3, 4, 5]
    rules, rule_names = "", None
    write: Any = None
    read: Any = None

    def __init__(self) -> None:
        invariants(self.rules, self.rule_names)
        self.raft = Raft(random.choice(self.sizes), uniform(1, 10), HUNT_WORKERS)
        self.nodes, self.callers, self.ops, self.count = self.raft.nodes, Callers(), [], 0
        disks.rules(sync_ms=random.choice([1, 1, 5]), crash=random.choice(["lost", "torn"]))

    def fresh_number(self) -> int:
        self.count += 1
        return self.count

    async def call(self, node: str, body: dict) -> Any:
        op = await self.callers.call(node, body, timeout=random.choice([200, 200, RESPONSE_MS]))
        self.ops.append(op)
        return op

    def any_leader(self) -> str:
        """A node that takes itself for the leader, or any node if there is none."""
        leaders = [name for name in self.nodes if state(name).get("role") == "leader"]
        return random.choice(leaders or self.raft.nodes)

    async def must_succeed(self, attempt: Callable, node: str | None = None) -> Any:
        """After the faults, repeats `await attempt(node)` until the operation that it returns is a success.

        Without `node`, each attempt goes to the leader. Returns the last operation.
        """
        since = now()
        while True:
            op = await attempt(node or self.any_leader())
            # A request that a shrunk run leaves out has no events.
            if op.ok or not op.events:
                return op
            if op.sent_at >= since + RECOVERY_MS:
                break
            await sleep(RETRY_MS)
        reason = f"No fault was left at {since:,.0f} ms, but clients then tried for {RECOVERY_MS // 1000} s without success. "
        reason += f"In the last attempt, {describe(op)} got {text(op.body)} (expected: {op.request['type']}_ok)."
        check(FOLLOWS_LESSON, False, reason, op)
        return op

    async def ask(self, node: str, body: dict) -> Any:
        """Waits as long as a node may take, and adds nothing to the history."""
        return await self.callers.call(node, body, timeout=RESPONSE_MS)

    async def must_serve(self, body: dict, node: str | None = None) -> Any:
        """`must_succeed` for a request that may take effect several times."""
        return await self.must_succeed(lambda target: self.ask(target, body), node)

    async def run(self) -> None:
        await Adversary(self.nodes, self.contract, self.write, self.read).run()
        await heal(0)
        await self.judge()
        await self.expect_service()
        check(FOLLOWS_LESSON, True)

    async def judge(self) -> None:
        """Checks the clients' results and the recovery. All faults have ended."""

    async def expect_service(self) -> None:
        """Checks that each kind of request succeeds again. A cluster that refuses everything breaks no other rule."""


def adversary_hunt(cluster: Callable) -> None:
    """Declares the hunt `hunt_faults`. Each run awaits `cluster().run()`."""

    async def play() -> None:
        await cluster().run()

    hunt("hunt_faults", "Faults strike at the worst moments", [FOLLOWS_LESSON], play)
