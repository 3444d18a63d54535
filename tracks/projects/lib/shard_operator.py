# The operator of a sharded store, who adds and removes groups. The checks are `changes`, `balanced` and `sharded`.
from typing import Any

from lib.kv_clients import Clients, require_served
from lib.outside import outcome, retry, told, well_formed
from lib.requests import describe
from lib.traffic import bytes_to
from sim import check, client, disks, gather, now, sleep

SHARDS = range(12)
CHANGE_MS = 3000
LARGE = 6000


def group_of(node: str) -> str:
    """The group of a node that is a group of its own."""
    return f"g{node[1:]}"


def groups_of(nodes: list[str]) -> list[str]:
    return [group_of(node) for node in nodes]


def shards_of(node: str, owners: list[str]) -> list[int]:
    return [shard for shard in SHARDS if owners[shard] == group_of(node)]


async def change(nodes: list[str], kind: str, group: str, within: int = CHANGE_MS, context: str = "") -> bool:
    """Repeats a `join` or `leave` until it succeeds, and checks that this takes at most `within` ms."""
    since = now()
    attempts = await retry(client(), nodes, {"type": kind, "group": group}, within, timeout=within, pause=100)
    last = attempts[-1]
    is_done = well_formed("responses", last) and now() - since <= within
    reason = told(context, f"The operator began at {since:,.0f} ms, and {outcome(last)}")
    check("changes", is_done or not last.events, f"{reason} (expected: {kind}_ok within {within:,} ms).".strip(), attempts[-3:])
    return is_done


async def query_owners(nodes: list[str], members: list[str], before: list | None = None) -> list | None:
    """Checks that all nodes name the same owners, with equal shares and few moves. Returns the owners if they do."""
    ops = await gather(*[client().call(node, {"type": "query"}, timeout=500) for node in nodes])
    for op in ops:
        require_served(op, "")
    ops = [op for op in ops if well_formed("responses", op, errors=(0, 11, 13))]
    if not ops:
        return None
    owners, share, problem = ops[0].body["owners"], len(SHARDS) // len(members), ""
    different = [op for op in ops if op.body["owners"] != owners]
    if different:
        problem = f"But {different[0].node} named {different[0].body['owners']} (expected: the same owners)."
    elif len(owners) != len(SHARDS) or any(owners.count(group) != share for group in members):
        problem = f"Expected: {share} shards for each of the members {', '.join(members)}."
    elif before is not None:
        moved = len([shard for shard in SHARDS if owners[shard] != before[shard]])
        least = len(SHARDS) - sum([min(share, before.count(group)) for group in members])
        problem = f"The owners were {before}, so {moved} shards have moved (expected: {least})." if moved > least else ""
    check("balanced", not problem, f"{describe(ops[0])} returned the owners {owners}. {problem}", [ops[0], *different[:1]])
    return None if problem else owners


async def write_large_values(clients: Clients, nodes: list[str], owners: list[str]) -> None:
    """Sends a large value for each shard to its owner, and checks that the values stay there."""
    since = now()
    await gather(*[clients.write_all([f"n{owners[shard][1:]}"], [shard], None, LARGE) for shard in SHARDS])
    await sleep(100)
    ops = clients.history[-len(SHARDS):]
    # Only the bytes beyond those of the clients have traveled on. Half of the values leaves room for heartbeats.
    written = LARGE * len([op for op in ops if op.events])
    extra = bytes_to([*nodes, "lin-kv"], since) - written
    reason = f"At {since:,.0f} ms, clients sent {written:,} bytes of values directly to their owners. The nodes then sent"
    reason += f" {extra:,} bytes to each other and to lin-kv (expected: less than half as many)."
    check("sharded", extra < LARGE * len(SHARDS) / 2, reason, ops[:3])


def disk_bytes(node: str) -> int:
    return sum([len(content) for content in disks.files(node).values()])


async def check_disk_freed(node: str, shards: int) -> None:
    """Checks that a node that has just left deletes the large values of its shards."""
    since, most = now(), shards * LARGE // 2
    while disk_bytes(node) >= most and now() < since + CHANGE_MS:
        await sleep(250)
    reason = f"{group_of(node)} left at {since:,.0f} ms, but 3 s later the files of {node} still have {disk_bytes(node):,} bytes"
    check("sharded", disk_bytes(node) < most, f"{reason} (expected: less than {most:,}).")


async def work_during(clients: Clients, nodes: list[str], keys: Any, task: Any) -> tuple[Any, list]:
    """Keeps clients busy until a task ends. Returns its result and their operations."""
    results, ops = [], []

    async def run() -> None:
        await sleep(20)
        results.append(await task)

    async def work(node: str) -> None:
        # Most changes take a few round trips. The clients slow down if one takes longer, to keep the run short.
        since = now()
        while not results:
            pause = 5 if now() < since + 200 else 100
            ops.extend(await clients.work([node], keys, 2 * pause, think=pause))

    await gather(run(), *[work(node) for node in nodes])
    return results[0], ops


class Operator:
    """Moves one group out and in. It repeats a change until that is confirmed, so it has only one under way."""

    def __init__(self, group: str) -> None:
        self.group, self.kind, self.caller, self.is_busy = group, "leave", client(), False
        self.is_certain = True  # No request of this operator can still take effect.

    async def send(self, node: str) -> bool:
        self.is_busy = True
        op = await self.caller.call(node, {"type": self.kind, "group": self.group}, timeout=CHANGE_MS)
        self.is_busy = False
        self.is_certain = self.is_certain and (op.ok or op.code == 11 or not op.events)
        if op.ok:
            self.kind = "join" if self.kind == "leave" else "leave"
        return op.ok


async def audit_changes(nodes: list[str], groups: list[str], operators: list[Operator]) -> None:
    """After the faults, no confirmed change is lost, and one more change succeeds."""
    if all(operator.is_certain for operator in operators):
        await sleep(CHANGE_MS)
        absent = [operator.group for operator in operators if operator.kind == "join"]
        await query_owners(nodes, [group for group in groups if group not in absent])
    await change(nodes, operators[0].kind, operators[0].group, 3 * CHANGE_MS)
