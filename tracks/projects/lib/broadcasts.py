# The clients of a broadcast system, and what their reads show: which values reached which node, and when.
from typing import Any

from lib.available import RESPONSE_MS, responses, run_load
from lib.outside import require_forms
from lib.requests import ask_all, wrong_type
from sim import check, client, now, sleep, workload


def grid_of(nodes: list[str]) -> dict:
    """Maelstrom's grid: the neighbours below, above, to the right and to the left."""
    width = next(side for side in range(1, len(nodes) + 1) if side * side >= len(nodes))
    grid = {}
    for index, node in enumerate(nodes):
        in_row = [other for other in (index + 1, index - 1) if other // width == index // width]
        grid[node] = [nodes[other] for other in [index + width, index - width, *in_row] if 0 <= other < len(nodes)]
    return grid


def item_problem(op: Any) -> str:
    values = op.body["messages"] if op.request["type"] == "read" else []
    wrong = [value for value in values if not isinstance(value, int)]
    return wrong_type("Each item of `messages`", wrong[0], int) if wrong else ""


def values_in(read: Any) -> set:
    return set(read.body["messages"])


class Clients:
    """Everything that clients send to one cluster."""

    def __init__(self, nodes: list[str]) -> None:
        self.nodes, self.caller, self.ops = nodes, client(), []
        # The first value that missed a deadline: the last arguments of its `check`.
        self.late: tuple | None = None
        require_forms("answered", {"read": {"messages": list}}, item_problem)

    async def send_grid(self, nodes: list[str] | None = None) -> None:
        ops = await ask_all(self.caller, nodes or self.nodes, {"type": "topology", "topology": grid_of(self.nodes)})
        self.ops += ops

    async def read(self, node: str) -> None:
        op = await self.caller.call(node, {"type": "read"}, timeout=RESPONSE_MS)
        self.ops.append(op)

    async def broadcast(self, node: str, value: int) -> bool:
        op = await self.caller.call(node, {"type": "broadcast", "message": value}, timeout=RESPONSE_MS)
        self.ops.append(op)
        return op.ok

    async def load(self, **options: Any) -> None:
        """Runs Maelstrom's workload, which begins with the topology."""
        ops = await run_load(workload.broadcast(timeout=RESPONSE_MS, **options))
        self.ops += ops

    def confirmed(self) -> dict:
        return {op.request["message"]: op for op in self.ops if op.ok and op.request["type"] == "broadcast"}

    async def wait_for_values(self, within: float, when: str) -> float | None:
        """Reads all nodes until they have all confirmed values. Returns how long that took, or None if it took too long."""
        began, confirmed, waiting = now(), self.confirmed(), self.nodes
        wanted = set(confirmed)
        while True:
            is_last = now() >= began + within
            reads = await ask_all(self.caller, waiting, {"type": "read"}, timeout=RESPONSE_MS)
            self.ops += reads
            behind = [read for read in reads if read.ok and wanted - values_in(read)]
            if not behind:
                return now() - began
            if is_last:
                self.late = self.late or missing(behind, confirmed, when)
                return None
            waiting = [read.node for read in behind]
            # The pauses grow, so that a program that never delivers doesn't cause hundreds of reads.
            await sleep(max(0.001, min(max(100, (now() - began) / 4), began + within - now())))

    def judge(self) -> list | None:
        """Checks `answered`, `delivered` and `exact`. Returns the reads, or None if values are missing."""
        reads = [op for op in responses(self.ops) if op.request["type"] == "read"]
        problem = self.late or vanished(reads)
        if problem:
            check("delivered", False, *problem)
            return None
        check("delivered", True)
        if self.confirmed() and reads:
            check.broadcast("exact")
        return reads

    def latencies(self, reads: list) -> list:
        """For each value, from the fastest to the slowest: (its latency, its broadcast, the last read that missed it).

        The latency ends with that read's response, so a node gains nothing if it holds reads back.
        """
        confirmed, last_miss = self.confirmed(), {}
        open_values = set(confirmed)
        for read in sorted(reads, key=lambda op: -op.done_at):
            for value in open_values - values_in(read):
                last_miss[value] = read
                open_values.remove(value)
        found = []
        for value, op in confirmed.items():
            read = last_miss.get(value)
            found.append((max(0, read.done_at - op.sent_at) if read else 0, op, read))
        return sorted(found, key=lambda item: item[0])


def missing(behind: list, confirmed: dict, when: str) -> tuple:
    """The last arguments of a failing `check`, for reads that still miss confirmed values."""
    read = behind[0]
    lacking = sorted(set(confirmed) - values_in(read))
    op = confirmed[lacking[0]]
    reason = f"{op.node} confirmed the broadcast of {lacking[0]} at {op.done_at:,.0f} ms, but a read at {read.node} didn't "
    reason += f"return that value at {read.done_at:,.0f} ms, {when}."
    if len(lacking) > 1:
        reason += f" {read.node} was missing {len(lacking)} of {len(confirmed)} values."
    if len(behind) > 1:
        reason += f" {len(behind)} nodes were missing values."
    return reason, [op, read], op, lacking[0]


def vanished(reads: list) -> tuple | None:
    """The last arguments of a failing `check`, if a node returned a value, and a later read of that node misses it."""
    latest: dict = {}
    for read in sorted(reads, key=lambda op: op.sent_at):
        earlier = latest.get(read.node)
        if earlier and earlier.done_at < read.sent_at:
            for value in values_in(earlier) - values_in(read):
                reason = f"{read.node} returned {value} at {earlier.done_at:,.0f} ms, but its read at {read.sent_at:,.0f} ms "
                return reason + "didn't return that value. A node must keep every value.", [earlier, read], earlier, value
        latest[read.node] = read
    return None
