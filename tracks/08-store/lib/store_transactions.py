# Transactions for the replicated store, in the form of Maelstrom's txn workloads.
from lib.evidence import happened
from lib.raft_logs import REPAIR_MS
from lib.stores import start_store
from sim import activity, check, exponential, heal, net, now, sleep, workload


def txn(*steps: list) -> dict:
    return {"type": "txn", "txn": list(steps)}


def txn_ok(*results: list) -> dict:
    return {"type": "txn_ok", "txn": list(results)}


def get(key: str, value: object = None) -> list:
    """A step that reads a key. With a value, it is the result of that step."""
    return ["r", key, value]


async def judge_list_append(name: str) -> None:
    """Runs txn-list-append while the leader is cut off once, and until five more transactions have succeeded."""
    await start_store()
    net.latency(exponential(5))
    load = workload.txn_list_append(clients=6, rate=50, key_count=3, until=60000)
    await sleep(300)
    net.isolate("n1")
    await sleep(400)
    await heal(0)
    healed, count = now(), 0
    while count < 5 and now() < healed + REPAIR_MS:
        await sleep(200)
        count = len([op for op in load.ops() if op["ok"] and op["invoked"] >= healed])
    load.stop()
    await load.run()
    check.txn_list_append(name, load)
    activity(count >= 5, f"Only {count} transactions succeeded after the partition (expected: at least 5).")
    happened(cuts=1)
