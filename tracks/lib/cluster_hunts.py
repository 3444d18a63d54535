# Hunts with the projects' adversary in a task whose given code owns the state. Invariants watch the nodes meanwhile.
from typing import Any, Callable

from lib.adversary import HUNT_WORKERS, Adversary, Callers
from lib.contracts import Contract
from lib.node_model import FOLLOWS_LESSON
from lib.raft import Raft
from sim import check, disks, heal, hunt, invariants, random, uniform

# A task has a tenth of a project's budget, so its rounds are short.
ALL_FAULTS = Contract(
    outages=["partition", "link", "one-way", "pause", "down"], crashes=["one", "several", "all"],
    loss=(1, 10), duplicates=(1, 10), delays=(1, 10), late_ms=2000,
    outage_ms=600, recovery_ms=500, faults=6, waiting=12,
)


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
        op = await self.callers.call(node, body, timeout=random.choice([200, 200, 1100]))
        self.ops.append(op)
        return op

    async def run(self) -> None:
        await Adversary(self.nodes, self.contract, self.write, self.read).run()
        await heal(0)
        await self.judge()
        check(FOLLOWS_LESSON, True)

    async def judge(self) -> None:
        """Checks the clients' results and the recovery. All faults have ended."""


def adversary_hunt(cluster: Callable) -> None:
    """Declares the hunt `hunt_faults`. Each run awaits `cluster().run()`."""

    async def play() -> None:
        await cluster().run()

    hunt("hunt_faults", "Faults strike at the worst moments", [FOLLOWS_LESSON], play)
