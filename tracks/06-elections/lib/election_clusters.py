# The clusters that the adversary attacks in the tasks on elections.
from lib.cluster_hunts import ALL_FAULTS, RECOVERY_MS, RETRY_MS, HuntedCluster
from lib.contracts import Contract
from lib.node_model import FOLLOWS_LESSON, one_in
from lib.raft import latest_event, state
from sim import check, clock, join, now, random, sleep, start

DRIFT_PPM = 50_000
# No put during the faults has this value.
LAST_VALUE = 3


class ElectionCluster(HuntedCluster):
    rules = "lib/election_invariants.py"

    async def read(self, node: str) -> None:
        """Rival candidates are rare without an operator."""
        if one_in(12):
            self.raft.time_out(node)

    async def judge(self) -> None:
        await self.raft.expect_leader(FOLLOWS_LESSON)


class LeaseCluster(ElectionCluster):
    contract = ALL_FAULTS.but(jump_ms=60_000)

    def __init__(self) -> None:
        super().__init__()
        for name in self.nodes:
            clock.drift(name, random.choice([-DRIFT_PPM, DRIFT_PPM]))
        start(self.watch_holders())

    def holders(self) -> list[str]:
        return [name for name in self.nodes if state(name).get("lease")]

    async def expect_service(self) -> None:
        since = now()
        while not self.holders() and now() < since + RECOVERY_MS:
            await sleep(20)
        reason = f"No fault was left at {since:,.0f} ms, but no node held the lease at {now():,.0f} ms."
        check(FOLLOWS_LESSON, bool(self.holders()), reason, latest_event())

    async def watch_holders(self) -> None:
        """A lease ends without any step of its node, so this is no invariant."""
        while True:
            await sleep(20)
            holders = self.holders()
            if len(holders) > 1:
                check(FOLLOWS_LESSON, False, f"At {now():,.0f} ms, {' and '.join(holders)} both held the lease.", latest_event())


class FencedCluster(HuntedCluster):
    contract, sizes = ALL_FAULTS.but(jump_ms=60_000, entries=["n1", "n2", "n3"]), [3]
    rules = "lib/fencing_invariants.py"

    async def run(self) -> None:
        await sleep(1)  # The storage server joins later, so the voters don't count it as a peer.
        self.nodes = [*self.nodes, join("storage")]
        await super().run()

    async def write(self, node: str) -> bool:
        if one_in(8):
            self.raft.time_out(node)
        await self.callers.call(node, {"type": "put", "value": random.choice([0, 1, 2])}, timeout=20)
        return state(node).get("role") == "leader"

    async def read(self, node: str) -> None:
        await self.callers.call("storage", {"type": "read"}, timeout=20)

    async def expect_service(self) -> None:
        """A `put` gets no response, so a read must show its value."""
        since, puts = now(), []
        while now() < since + RECOVERY_MS:
            put = await self.callers.call(self.any_leader(), {"type": "put", "value": LAST_VALUE}, timeout=RETRY_MS)
            read = await self.must_serve({"type": "read"}, "storage")
            if not put.events or not read.ok or read.body.get("value") == LAST_VALUE:
                return
            puts.append(put)
        reason = f"No fault was left at {since:,.0f} ms. Clients then sent {len(puts)} puts of {LAST_VALUE}, "
        reason += f"but the storage server didn't have that value at {now():,.0f} ms."
        check(FOLLOWS_LESSON, False, reason, [puts[-1], latest_event()])


class RankedCluster(HuntedCluster):
    """Faults can leave two leaders behind. But the next election must find the highest node."""

    sizes, settle_ms = [5], 0

    async def read(self, node: str) -> None:
        if one_in(4):
            self.raft.time_out(node)

    async def judge(self) -> None:
        await sleep(self.settle_ms)
        self.raft.time_out("n1")
        await sleep(450)
        leaders = {name: state(name).get("leader") for name in self.nodes}
        reason = f"Long after all faults, n1 started an election. 450 ms later, the nodes named these leaders: {leaders} (expected: n5)."
        check(FOLLOWS_LESSON, set(leaders.values()) == {"n5"}, reason, latest_event())


class BullyCluster(RankedCluster):
    contract = Contract(outages=["down", "link", "one-way"], crashes=["one"], loss=(1, 5), victims=3, outage_ms=900, recovery_ms=500, faults=6)
    # A node notices a crash within 400 ms, and each of the five ranks can need one more round of 400 ms.
    rules, settle_ms = "lib/bully_invariants.py", 2400


class RingCluster(RankedCluster):
    contract = Contract(outages=["down"], crashes=["one", "several"], victims=4, outage_ms=1200, recovery_ms=500, faults=6)
    # The given code ends a stuck election within two seconds, and another one follows.
    rules, settle_ms = "lib/ring_invariants.py", 4500
