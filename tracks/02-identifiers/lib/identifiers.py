# A client that requests IDs, and the checks of what it receives.
from typing import Any

from lib.requests import describe, text, wrong_type
from sim import check, client, clock, gather, now, sleep

EPOCH = 1_704_067_200_000  # 2024-01-01


def parts(id: int) -> tuple[int, int, int]:
    """The timestamp (ms since 1970), worker ID and sequence number of a Snowflake ID."""
    return (id >> 22) + EPOCH, id >> 12 & 1023, id & 4095


def set_clock(node: str, ms: float) -> None:
    clock.jump(node, ms - clock.read(node))


class IdClient:
    """Sets the date of the run, and remembers all responses. IDs are strings or, by default, Snowflake IDs."""

    def __init__(self, id_type: type = int, date: str = "2026-03-01 12:00") -> None:
        clock.date(date)
        self.caller, self.id_type, self.began = client(), id_type, int(clock.true_time())
        self.issued = []  # (operation, its IDs), in the order of the responses
        self.type_problem = ""  # Says why a response that did arrive isn't in `issued`.

    async def request(self, node: str, name: str | None = None, within: int = 10, count: int = 0, why: str = "") -> list:
        """Requests one ID, or `count` IDs, and returns them as a list. Without IDs, the check `name` fails."""
        body = {"type": "generate_many", "count": count} if count else {"type": "generate"}
        op = await self.caller.call(node, body, timeout=within)
        ids = op.body.get("ids", [op.body.get("id")]) if op.ok else []
        problem = wrong_type("`ids`", ids, list)
        if not problem and not all([isinstance(id, self.id_type) for id in ids]):
            problem = wrong_type("The ID", [id for id in ids if not isinstance(id, self.id_type)][0], self.id_type)
        if problem:
            ids, self.type_problem = [], problem
        if ids:
            self.issued.append((op, ids))
        if name:
            expected = problem or why or f"It should get {'IDs' if count else 'an ID'} within {within} ms."
            detail = f', "{op.body["text"]}"' if op.code and op.body.get("text") else ""
            if detail and op.body["text"] == "no reserved time":
                expected = "`next_ms` returned None."
            check(name, bool(ids), "" if ids else f"{describe(op)} got {text(op.body)[:80]}{detail}. {expected}", op)
        return ids

    async def request_all(self, nodes: list[str], name: str | None = None, within: int = 10, why: str = "") -> list:
        return await gather(*[self.request(node, name, within, why=why) for node in nodes])

    async def repeat(
        self, nodes: list[str], ms: int, every: int, name: str | None = None, within: int = 10, why: str = ""
    ) -> None:
        """Asks the nodes at each multiple of `every` for `ms`. A clock that is off by a multiple hits used times."""
        until = now() + ms
        while now() < until:
            await sleep(every - now() % every)
            await self.request_all(nodes, name, within, why)

    def show(self, id: int | str) -> str:
        if isinstance(id, str):
            return f'"{id}"'
        ms, worker, sequence = parts(id)
        return f"[time {ms - self.began:,} ms, worker {worker}, sequence {sequence}]"

    def check_unique(self, decoded: bool = True, explain: Any = None) -> None:
        """`explain(earlier operation, its ID, later operation)` returns the end of the failure message."""
        first = {}
        for op, ids in self.issued:
            for id in ids:
                if id in first:
                    shown, other = self.show(id) if decoded else id, first[id]
                    reason = f"{other.node} issued the ID {shown} at {other.done_at:,.0f} ms, "
                    reason += "twice." if other is op else f"and {op.node} issued it again at {op.done_at:,.0f} ms."
                    reason += f" {explain(other, id, op)}" if explain else ""
                    check("unique", False, reason, [other, op])
                    return
                first[id] = op
        check("unique", True)

    def check_increasing(self, explain: Any = None) -> None:
        """The IDs with the same worker ID must increase, whichever node issues them."""
        latest = {}
        for op, ids in self.issued:
            worker = parts(ids[0])[1]
            before, last = latest.get(worker, (op, -1))
            if ids[0] <= last:
                reason = f"{before.node} issued {self.show(last)} at {before.done_at:,.0f} ms. Then {op.node} issued "
                reason += f"{self.show(ids[0])} at {op.done_at:,.0f} ms (expected: a larger ID)."
                reason += f" {explain(before, last, op)}" if explain else ""
                check("increasing", False, reason, [before, op])
                return
            latest[worker] = op, ids[-1]
        check("increasing", True)

    def check_timestamps(self, ahead_ms: int = 0) -> int:
        """With correct clocks, no timestamp is in the past or over `ahead_ms` in the future. Returns the most ahead."""
        most = 0
        for op, ids in self.issued:
            earliest, latest = int(op.sent_at), int(op.done_at) + ahead_ms
            for id in {min(ids), max(ids)}:
                ms = parts(id)[0] - self.began
                most = max(most, ms - int(op.done_at))
                if not earliest <= ms <= latest:
                    bound = f"at least {earliest:,}" if ms < earliest else f"at most {latest:,}"
                    reason = f"{describe(op)} got {self.show(id)} (expected: a time of {bound} ms)."
                    check("timestamps", False, reason, op)
        check("timestamps", True)
        return most
