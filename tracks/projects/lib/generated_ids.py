# The clients of an ID service, and the checks of the IDs that they got.
from typing import Any

from lib.available import RESPONSE_MS, responses, run_load
from lib.outside import outcome, require_forms
from sim import check, client, gather, workload

ID_MAX = 2**63 - 1
CLUSTER_ORDER_MS = 1000


class Clients:
    """Everything that clients send to one cluster."""

    def __init__(self, nodes: list[str]) -> None:
        self.nodes, self.caller, self.ops = nodes, client(), []
        require_forms("answered", {"generate": {"id": None}})

    async def generate(self, nodes: list[str], timeout: float = RESPONSE_MS) -> None:
        """Sends one request to each of these nodes at the same moment. A node may appear many times."""
        ops = await gather(*[self.caller.call(node, {"type": "generate"}, timeout=timeout) for node in nodes])
        self.ops += ops

    async def one_by_one(self, node: str, count: int) -> None:
        for _ in range(count):
            await self.generate([node])

    async def load(self, **options: Any) -> None:
        ops = await run_load(workload.unique_ids(timeout=RESPONSE_MS, **options))
        self.ops += ops

    def judge(self) -> list:
        """Checks `answered` and `unique`, and returns the requests that got an ID."""
        served = responses(self.ops)
        for op in [op for op in served if op.body["id"] is None][:1]:
            check("answered", False, f"{outcome(op)}. An ID must not be null.", op)
        if served:
            check.unique_ids("unique")
        return served

    def judge_sortable(self, in_cluster: bool) -> None:
        """Checks `answered`, `unique`, `size` and `sorted`. The order across nodes counts only with `in_cluster`."""
        served = self.judge()
        for op in served:
            value = op.body["id"]
            if isinstance(value, bool) or not isinstance(value, int) or not 0 <= value <= ID_MAX:
                check("size", False, f"{outcome(op)}. An ID must be a whole number from 0 to 2**63 - 1 ({ID_MAX}).", op)
                return
        check("size", True)
        for node in self.nodes:
            check_order([op for op in served if op.node == node], 0, "One node's IDs must grow.")
        if in_cluster:
            # The extra fraction turns "at least 1 second" into "more than 1 second".
            check_order(served, CLUSTER_ORDER_MS + 0.001, "An ID must be larger than all IDs from over 1 s earlier.")


def check_order(ops: list, gap: float, rule: str) -> None:
    """Checks that each ID is at least as large as all IDs that clients had received `gap` ms before its request."""
    ended, position, largest = sorted(ops, key=lambda op: op.done_at), 0, None
    for op in sorted(ops, key=lambda op: op.sent_at):
        while position < len(ended) and ended[position].done_at + gap <= op.sent_at:
            if largest is None or ended[position].body["id"] > largest.body["id"]:
                largest = ended[position]
            position += 1
        # Two equal IDs are a matter for the check `unique`.
        if largest is not None and op.body["id"] < largest.body["id"]:
            reason = f"{largest.node} returned the ID {largest.body['id']} at {largest.done_at:,.0f} ms. A request to {op.node} "
            check("sorted", False, f"{reason}at {op.sent_at:,.0f} ms got the smaller ID {op.body['id']}. {rule}", [largest, op], largest)
            return
    check("sorted", True)
