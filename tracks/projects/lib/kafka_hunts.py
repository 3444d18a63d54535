# The hunt of the Kafka-style log, and the faults that its stages allow.
from typing import Any

from lib.adversary import HUNT_WORKERS, Adversary, Callers
from lib.contracts import Contract
from lib.habits import busiest_of, chance, some_of
from lib.kafka_clients import RECOVERY_MS
from sim import fault, heal, now, random

POWER_CUTS = Contract(crashes=["all"], crashes_in_handlers=True, recovery_ms=RECOVERY_MS, faults=4, waiting=12)
LOST_DISKS = POWER_CUTS.but(outages=["partition"], crashes=["one"], disk="erase", loses_last_messages=True, calm_ms=RECOVERY_MS)
FAILOVER = POWER_CUTS.but(outages=["down"], tolerated=["down"], crashes=["one", "several", "all"], loses_last_messages=True, faults=6)
EVERYTHING = FAILOVER.but(
    outages=["partition", "isolation", "pause", "down"], tolerated=["partition", "isolation", "down"], outage_ms=4000, loss=(1, 10),
)
# Only the first operations have large messages, so that a whole log fits into one message.
LARGE_OPS_MAX = 40


async def hunt_log(begin: Any, contract: Contract) -> None:
    clients, callers = await begin(HUNT_WORKERS), Callers()
    padding = "x" * random.choice([0, 0, 0, 4000])

    async def write(node: str) -> bool:
        key = random.choice(clients.keys)
        if key in clients.ends and chance(0.3):
            offsets = {name: clients.ends[name][0] for name in some_of(list(clients.ends))}
            body = {"type": "commit_offsets", "offsets": offsets}
            return await clients.call(node, body, callers.timeout, callers) is not None
        is_large = len(clients.ops) < LARGE_OPS_MAX
        return await clients.send(node, key, callers.timeout, callers, padding if is_large else "") is not None

    async def poll_earlier(node: str, timeout: float, caller: Any) -> None:
        sends = [op for op in clients.ops if op.ok and op.request["type"] == "send" and clients.is_well_formed]
        offsets = {op.request["key"]: op.body["offset"] for op in reversed(sends[-random.choice([10, 50]):])}
        await clients.call(node, {"type": "poll", "offsets": offsets or {clients.keys[0]: 0}}, timeout, caller)

    async def read(node: str) -> None:
        await random.choice([clients.poll_ends, clients.list_offsets, poll_earlier])(node, callers.timeout, callers)

    adversary = Adversary(clients.nodes, contract, write, read)
    await clients.expect_recovery(await adversary.run(), adversary.situation())
    if chance(0.5):
        # The messages that the brokers have just returned and repaired must be on their disks.
        await heal(contract.terms["calm_ms"])
        fault.power_cut(clients.nodes)
        await heal(0)
        await clients.expect_recovery(clients.nodes, f"All brokers have been up since {now():,.0f} ms.")
    if contract.terms["outages"] and chance(0.25):
        # By now, each message must have a second copy.
        await heal(RECOVERY_MS)
        fault.kill(busiest_of(clients.nodes), disk="erase")
        await heal(0)
        await clients.expect_recovery(clients.nodes, f"All brokers have been up since {now():,.0f} ms.")
    clients.check_history()
