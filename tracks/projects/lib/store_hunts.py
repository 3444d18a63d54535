# The hunts of the project raft-store, and the faults that its stages allow.
from typing import Any

from lib.adversary import Adversary
from lib.contracts import Contract
from lib.elected import PROGRESS_MS, SLOW_SYNC_MS, SYNC_MS, Cluster
from lib.habits import chance
from lib.kv_requests import KvRequests
from lib.outside import retry
from lib.replicated_store import Election, cas, read
from lib.store_retries import RetryStore
from sim import constant, disks, gather, net, random

SPLITS = Contract(outages=["partition", "pause"], tolerated=["partition", "down"], duplicates=(1, 1), waiting=50)
BAD_NETWORK = SPLITS.but(
    outages=["partition", "pause", "link", "one-way", "scatter", "type", "freeze"], loss=(1, 10), delays=(1, 5), late_ms=5000,
    long_streams=0.1,
)
RESTARTS = BAD_NETWORK.but(
    outages=[*BAD_NETWORK.terms["outages"], "down"], crashes=["one", "several", "all"], crashes_in_handlers=True, down_ms=1,
)
SIZES = [3] * 28 + [5] * 7 + [1, 2, 4, 4, 7]
# The probability that the audit is repeated with another leader, whose copy may differ.
SECOND_AUDIT = 0.3
# The probability that a run waits to see whether the leader stays.
STABILITY_AUDIT = 0.2


async def attack(group: Cluster, contract: Contract, write: Any, look: Any) -> None:
    if chance(0.5):
        net.latency(constant(2))
    if contract.terms["crashes"]:
        for node in group.nodes:
            disks.rules([node], sync_ms=random.choice([SYNC_MS, SYNC_MS, SLOW_SYNC_MS]))
    if len(group.nodes) == 2:
        # One of two nodes is no majority.
        contract = contract.but(tolerated=[])
    working = await Adversary(group.nodes, contract, write, look).run()
    group.note(working, f"the faults were over for {', '.join(working)}")


async def replace_leader(group: Cluster, contract: Contract) -> None:
    """Afterwards, responses come from another node's memory, or from a disk."""
    leader = await group.leader()
    await group.heal()
    if len(group.nodes) > 2:
        group.split(group.others(leader))
    if contract.terms["crashes"] and chance(0.5):
        await group.power_cut()


async def hunt_leaders(contract: Contract) -> None:
    async def is_new_leader(node: str) -> bool:
        term = group.term
        await group.ask([node])
        return group.term > term

    async with Election(random.choice([3, 3, 4, 5, 5])) as group:
        await attack(group, contract.but(waiting=10, long_streams=0), is_new_leader, is_new_leader)
        await (group.expect_stable_leader() if chance(STABILITY_AUDIT) else group.agree())


async def hunt_store(contract: Contract, has_retries: bool = False, has_large_values: bool = False) -> None:
    async def write(node: str) -> bool:
        if has_large_values and chance(0.7):
            return (await requests.call(node, store.filler())).ok
        return await requests.write(node)

    async def audit() -> None:
        # A node may have missed more writes than the brief's 5 s allow for, so the store gets extra time.
        await retry(store.caller, store.connected, read("ready"), 2 * PROGRESS_MS)
        await store.serve(store.fresh("end"))
        await gather(*[store.serve(read(key)) for key in requests.keys()])

    async with RetryStore(random.choice(SIZES)) as store:
        disks.rules(crash=random.choice(["lost", "torn"]), sector=16)
        requests = KvRequests(store.record, has_retries, has_text_keys=chance(0.5), may_have_crowd=not has_large_values)
        await attack(store, contract, write, requests.read)
        await audit()
        if chance(SECOND_AUDIT):
            await replace_leader(store, contract)
            await audit()
        await requests.audit_retries([await store.leader()], may_change_src=True)
        last = await store.serve(store.fresh("end"))
        await store.serve(cas("end", last.request["value"], store.fresh("end")["value"]))
