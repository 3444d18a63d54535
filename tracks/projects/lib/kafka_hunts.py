# The hunt of the Kafka-style log, and the faults that its stages allow.
from typing import Any

from lib.adversary import HUNT_WORKERS, Adversary, Callers
from lib.contracts import Contract
from lib.habits import busiest_of, chance, some_of
from lib.kafka_clients import POLL_LAG_MS, RECOVERY_MS, TIMEOUT_MS, Clients
from lib.outside import AWKWARD_TEXT
from sim import fault, gather, heal, now, random, sleep

# The brief has four clients for its highest load.
NO_FAULTS = Contract(faults=3, waiting=4, long_streams=0.4)
POWER_CUTS = Contract(crashes=["all"], crashes_in_handlers=True, recovery_ms=RECOVERY_MS, faults=4, waiting=12, long_streams=0.1)
LOST_DISKS = POWER_CUTS.but(outages=["partition"], crashes=["one"], disk="erase", loses_last_messages=True, calm_ms=RECOVERY_MS)
FAILOVER = POWER_CUTS.but(outages=["down"], tolerated=["down"], crashes=["one", "several", "all"], loses_last_messages=True, faults=12)
EVERYTHING = FAILOVER.but(
    outages=["partition", "isolation", "pause", "down"], tolerated=["partition", "isolation", "down"], outage_ms=4000, loss=(1, 10),
)
# Only the first operations have large messages, so that a whole log fits into one message.
LARGE_OPS_MAX = 40


class LogRequests:
    def __init__(self, clients: Clients) -> None:
        self.clients = clients
        self.callers = Callers()
        # Some of these names begin with others.
        self.keys = random.choice([clients.keys[:1], clients.keys, clients.keys, [str(number) for number in range(14)]])
        self.padding = random.choice(["", "", AWKWARD_TEXT, "x" * 4000])
        # These are the probabilities that a write is a commit, and that a commit has an old offset for a key.
        self.commits = random.choice([0.1, 0.3, 0.7])
        self.rewinds = random.choice([0, 0, 0.3])
        self.sent: dict[str, list[int]] = {}

    async def call(self, node: str, body: dict) -> Any:
        return await self.clients.call(node, body, self.callers.timeout, self.callers)

    def earlier_offsets(self) -> dict:
        return {key: random.choice(self.sent[key]) for key in some_of(list(self.sent))}

    async def write(self, node: str) -> bool:
        if self.sent and chance(self.commits):
            offsets = {key: old if chance(self.rewinds) else self.clients.ends[key][0] for key, old in self.earlier_offsets().items()}
            return await self.call(node, {"type": "commit_offsets", "offsets": offsets}) is not None
        key = random.choice(self.keys)
        padding = self.padding if len(self.clients.ops) < LARGE_OPS_MAX else ""
        op = await self.clients.send(node, key, self.callers.timeout, self.callers, padding)
        if op:
            self.sent.setdefault(key, []).append(op.body["offset"])
        return op is not None

    async def read(self, node: str) -> None:
        if chance(max(0.3, self.commits)):
            await self.call(node, {"type": "list_committed_offsets", "keys": random.sample(self.keys, len(self.keys))})
        elif self.sent and chance(0.3):
            await self.call(node, {"type": "poll", "offsets": self.earlier_offsets()})
        else:
            ends = self.clients.ends
            offsets = {key: ends[key][0] + random.choice([0, 0, 1]) if key in ends else 0 for key in self.keys}
            await self.call(node, {"type": "poll", "offsets": offsets})

    async def audit(self, nodes: list[str], context: str) -> None:
        """In some runs, the polls come first, so that no new message helps a broker to catch up."""
        clients = self.clients
        since = now()
        if chance(0.3):
            await gather(*[clients.read_back(node, since + RECOVERY_MS, context) for node in nodes])
        await clients.expect_recovery(nodes, context, since)
        if len(self.keys) > len(clients.keys):
            await self.call(random.choice(nodes), {"type": "list_committed_offsets", "keys": self.keys})


async def hunt_without_faults(begin: Any) -> None:
    clients = await begin(random.choice([1, 1, 2, 2, 3]))
    requests = LogRequests(clients)
    requests.callers.timeout = TIMEOUT_MS
    await clients.use(clients.nodes[0])
    await Adversary(clients.nodes, NO_FAULTS, requests.write, requests.read).run()
    await sleep(POLL_LAG_MS)
    for node in clients.nodes:
        await clients.read_back(node, offsets=requests.earlier_offsets())
        await requests.call(node, {"type": "list_committed_offsets", "keys": requests.keys})
    await clients.judge()


async def hunt_log(begin: Any, contract: Contract) -> None:
    clients = await begin(HUNT_WORKERS)
    requests = LogRequests(clients)
    if not contract.terms["calm_ms"] and chance(0.4):
        contract = contract.but(down_ms=1, loses_last_messages=False)
    adversary = Adversary(clients.nodes, contract, requests.write, requests.read)
    await requests.audit(await adversary.run(), adversary.situation())
    if chance(0.5):
        # The messages that the brokers have just returned and repaired must be on their disks.
        await heal(contract.terms["calm_ms"])
        fault.power_cut(clients.nodes)
        await heal(0)
        await requests.audit(clients.nodes, f"All brokers have been up since {now():,.0f} ms.")
    if contract.terms["outages"] and chance(0.25):
        # By now, each message must have a second copy.
        await heal(RECOVERY_MS)
        fault.kill(busiest_of(clients.nodes), disk="erase")
        await heal(0)
        await requests.audit(clients.nodes, f"All brokers have been up since {now():,.0f} ms.")
    clients.check_history()
