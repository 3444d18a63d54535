# The clients of a replicated counter, and the totals that their reads may return.
from typing import Any

from lib.available import RESPONSE_MS, responses, run_load
from lib.outside import require_forms
from lib.requests import ask_all, describe
from sim import check, client, now, sleep

# A total that is still changing can be right for a moment, so it must stay the same for this long.
STEADY_MS = 1200


def value_of(read: Any) -> int:
    return read.body["value"]


class Clients:
    """Everything that clients send to one cluster."""

    def __init__(self, nodes: list[str]) -> None:
        self.nodes, self.caller, self.ops = nodes, client(), []
        # The first wrong total: the last arguments of its `check`.
        self.wrong: tuple | None = None
        require_forms("answered", {"read": {"value": int}})

    async def add(self, node: str, delta: int) -> bool:
        op = await self.caller.call(node, {"type": "add", "delta": delta}, timeout=RESPONSE_MS)
        self.ops.append(op)
        return op.ok

    async def read(self, nodes: list[str]) -> list:
        """Reads these nodes at once, and returns the reads that got a number."""
        reads = await ask_all(self.caller, nodes, {"type": "read"}, timeout=RESPONSE_MS)
        self.ops += reads
        return [read for read in reads if read.ok]

    async def load(self, kind: Any, **options: Any) -> None:
        """Runs `workload.g_counter` or `workload.pn_counter`."""
        ops = await run_load(kind(timeout=RESPONSE_MS, **options))
        self.ops += ops

    def adds(self) -> list:
        return [op for op in self.ops if op.events and op.request["type"] == "add"]

    def totals(self) -> set[int]:
        """All right totals: the confirmed adds, plus any selection of the others."""
        totals = {sum([op.request["delta"] for op in self.adds() if op.ok])}
        for op in self.adds():
            if not op.ok:
                totals = totals | {total + op.request["delta"] for total in totals}
        return totals

    def explain(self, reads: list, totals: set[int], when: str) -> tuple:
        """The last arguments of a failing `check`, for reads that are wrong or disagree."""
        wrong = [read for read in reads if value_of(read) not in totals]
        if not wrong:
            first = reads[0]
            other = next(read for read in reads if value_of(read) != value_of(first))
            reason = f"{first.node} returned {value_of(first)} at {first.done_at:,.0f} ms and {other.node} returned {value_of(other)} at "
            reason += f"{other.done_at:,.0f} ms, {when}. An add without a response must count at all nodes or at none."
            return reason, [first, other]
        read, adds = wrong[0], self.adds()
        confirmed = [op for op in adds if op.ok]
        reason = f"{read.node} returned {value_of(read)} at {read.done_at:,.0f} ms, {when}. "
        reason += f"The sum of all confirmed adds is {sum([op.request['delta'] for op in confirmed])}."
        if len(totals) > 1:
            reason += f" With the adds that weren't confirmed, the total could be {min(totals)} to {max(totals)}."
            if min(totals) < read.body["value"] < max(totals):
                reason += f" But no choice of those adds gives {value_of(read)}."
        if 1 < len(reads) <= 5:
            reason += " The nodes returned " + ", ".join([f"{value_of(op)} ({op.node})" for op in reads]) + "."
        # A sum doesn't say which add is lost, unless only one has the missing amount.
        lost = [op for op in confirmed if read.body["value"] + op.request["delta"] in totals]
        return reason, [*(adds if len(adds) <= 12 else []), read], lost if len(lost) == 1 else None

    async def wait_for_total(self, within: float, when: str) -> float | None:
        """Reads all nodes until they keep returning one right total. Returns how long that took, or None if too long."""
        began, totals, steady = now(), self.totals(), None
        while True:
            asked_at = now()
            reads = await self.read(self.nodes)
            values = {value_of(read) for read in reads}
            is_late = asked_at >= began + within
            if len(values) > 1 or values - totals:
                if is_late:
                    self.wrong = self.wrong or self.explain(reads, totals, when)
                    return None
                steady = None
                # The pauses grow, so that a program that never agrees doesn't cause hundreds of reads.
                await sleep(max(0.001, min(max(200, (now() - began) / 4), began + within - now())))
            elif steady is not None and steady[0] == values:
                return steady[1]
            elif is_late:
                return asked_at - began
            else:
                steady = (values, asked_at - began)
                await sleep(STEADY_MS)

    def judge(self, bounded: bool = False) -> None:
        """Checks `answered` and `total`. With `bounded`, it also checks `reads`, for a counter that only grows."""
        served = responses(self.ops)
        check("total", self.wrong is None, *(self.wrong or ()))
        if bounded:
            problem = self.read_out_of_bounds([op for op in served if op.request["type"] == "read"])
            check("reads", problem is None, *(problem or ()))

    def read_out_of_bounds(self, reads: list) -> tuple | None:
        """The last arguments of a failing `check`, for the first read that is too low or too high."""
        adds = self.adds()
        sent = sorted(adds, key=lambda op: -op.sent_at)
        highest = 0
        for read in sorted(reads, key=lambda op: op.done_at):
            while sent and sent[-1].sent_at <= read.done_at:
                highest += sent.pop().request["delta"]
            if read.body["value"] > highest:
                reason = f"{describe(read)} returned {read.body['value']}, but all adds until then have the sum {highest}. "
                return reason + "Some add was counted more than once.", read
        waiting = sorted([op for op in adds if op.ok], key=lambda op: -op.done_at)
        lowest, confirmed = {node: 0 for node in self.nodes}, []
        for read in sorted(reads, key=lambda op: op.sent_at):
            while waiting and waiting[-1].done_at <= read.sent_at:
                confirmed.append(waiting.pop())
                lowest[confirmed[-1].node] += confirmed[-1].request["delta"]
            if read.body["value"] < lowest[read.node]:
                reason = f"{describe(read)} returned {read.body['value']}, but {read.node} itself had already confirmed adds "
                own = [op for op in confirmed if op.node == read.node]
                return reason + f"with the sum {lowest[read.node]}.", [*own[-6:], read], own[-1:]
        return None
