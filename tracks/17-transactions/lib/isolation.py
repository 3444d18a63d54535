# Transactions on lists, timed so that they overlap. Key 0 is on n1, key 1 on n2, and n3 coordinates.
from typing import Any

from lib.evidence import group, happened
from lib.requests import open_loop, text
from sim import check, client, cluster, constant, disks, trace

LOST_UPDATE = [[["r", 0, None], ["append", 0, 1]], [["r", 0, None], ["append", 0, 2]]]
WRITE_SKEW = [[["r", 0, None], ["append", 1, 1]], [["r", 1, None], ["append", 0, 2]]]
DEADLOCK = [[["append", 0, 11], ["append", 1, 12]], [["append", 1, 13], ["append", 0, 14]]]
READ_BOTH = [["r", 0, None], ["r", 1, None]]


def start_shards(latency: Any = None, nodes: int = 3) -> None:
    cluster(nodes=nodes, latency=latency or constant(10))
    disks.rules(sync_ms=2, crash="lost")


def describe_attempts(op: Any) -> str:
    """What the attempts on the wire say about a transaction that didn't commit."""
    # An attempt is named "time-client/coordinator/number".
    names = list(group(trace.messages(type="lock"), lambda message: message["body"]["txn"]))
    if op.code == 30:
        return f" It gave up after {len([name for name in names if f'-{op.client}/' in name])} of 20 attempts."
    decided = {message["body"]["txn"] for message in trace.messages(type="decide")}
    for age, attempts in group(names, lambda name: name.split("/")[0]).items():
        if any(name not in decided for name in attempts[:-1]):
            return f" {age.split('-')[-1]}'s transaction began a new attempt without aborting the one before."
    return ""


async def transact(name: str, steps: list, timeout: int = 1000) -> Any:
    """Runs a transaction. The check `name` fails unless it commits in time."""
    op = await client().call("n3", {"type": "txn", "txn": steps}, timeout=timeout)
    words = ", ".join([f"read key {key}" if kind == "r" else f"append {new} to key {key}" for kind, key, new in steps])
    reason = f"{op.client}'s transaction at {op.sent_at:,.0f} ms ({words}) got {text(op.body)}"
    attempts = "" if op.ok else describe_attempts(op)
    check(name, op.ok, f"{reason} (expected: a commit within {timeout:,} ms).{attempts}", witness=op)
    return op


async def race(transactions: list, model: str, commits: str) -> None:
    """Starts transactions 2 ms apart, and reads the result. The isolation check has the name of its `model`."""
    await open_loop(len(transactions), 2, lambda index: transact(commits, transactions[index]))
    await transact(commits, READ_BOTH)
    check.list_append(model, models=[model])
    happened(operations=len(transactions) + 1)
