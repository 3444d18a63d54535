# The budgets of the project raft-store for three nodes without faults: the checks `cost` and `speed`.
from typing import Any

from lib.outside import all_served
from lib.replicated_store import Store, noise, read, write
from lib.requests import describe
from sim import check, client, disks, figure, gather, trace


async def in_turn(store: Store, leader: str, bodies: list[dict], caller: Any = None) -> list:
    ops = []
    for body in bodies:
        ops.append(await store.call(leader, body, caller=caller))
        if not all_served("progress", ops[-1:], "Nothing failed, but"):
            break
    return ops


def check_median(ops: list, what: str, most: int) -> float:
    typical = sorted(ops, key=lambda op: op.took())[len(ops) // 2]
    reason = f"The median latency of {what} is {typical.took():,.0f} ms (at most {most}). See {describe(typical)}."
    check("speed", typical.took() <= most, reason, typical)
    return round(typical.took(), 1)


def syncs(store: Store) -> int:
    return sum(disks.counters(node)["syncs"] for node in store.nodes)


async def judge_writes(store: Store, leader: str) -> None:
    # A write needs 10 ms for a round trip, and 4 ms for two syncs. It needs 4 messages, or 6 with a notice of its
    # commit. Heartbeats of 120 messages per second add 4 in 33 ms.
    before = trace.stats()["sent"]
    ops = await in_turn(store, leader, [store.fresh("tea") for _ in range(40)])
    # The request and the response of each write don't count.
    messages = (trace.stats()["sent"] - before) / len(ops) - 2
    check("cost", messages <= 10, f"The nodes sent {messages:.1f} messages per write (at most 10).", ops[-1])
    figure("messages per operation", round(messages, 2), at_most=10)
    figure("median latency", check_median(ops, "40 writes", 33), "ms", at_most=33)


async def judge_reads(store: Store, leader: str) -> None:
    before = syncs(store)
    ops = await in_turn(store, leader, [read("tea")] * 40)
    used = syncs(store) - before
    check("cost", used <= 6, f"40 reads caused {used} syncs (at most 6).", ops[-1])
    check_median(ops, "40 reads", 33)


async def judge_large_values(store: Store, leader: str) -> None:
    # Two followers need 100,000 bytes.
    store.unjudged.append("large")
    ops = await in_turn(store, leader, [write("large", noise(5000)) for _ in range(10)])
    size = sum(sent["bytes"] for sent in store.traffic() if sent["sent_at"] >= ops[0].sent_at)
    check("cost", size <= 200000, f"The nodes sent {size:,} bytes for 10 large values (at most 200,000).", ops[-1])


async def judge_many_clients(store: Store, leader: str) -> None:
    # With one sync per write, each client waits 300 ms. A batch needs 30 ms, and may wait for two earlier ones.
    disks.rules(sync_ms=10)
    loops = [in_turn(store, leader, [store.fresh(key % 10) for _ in range(3)], client()) for key in range(30)]
    check_median([op for ops in await gather(*loops) for op in ops], "the writes of 30 clients", 150)
    await store.read_all()
