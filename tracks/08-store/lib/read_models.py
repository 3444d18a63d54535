# Reference models of reads that don't go through the log: ReadIndex, lease reads and follower reads.
import math
from typing import Callable

from lib.node_model import NODE, one_in
from lib.raft_log_model import RESPONSE, term_at
from lib.request_models import MARGIN_MS, RequestModel, until_timeout
from lib.store_models import execute
from lib.stores import error, read
from sim import now, random

ROUND_MS, LEASE_MS, READ_INDEX_MS = 150, 130, 500


class ReadModel(RequestModel):
    def commit_up_to(self, index: int) -> None:
        super().commit_up_to(index)
        self.snapshot_index = self.found["snapshot_index"]

    def values(self, request: dict, first: int) -> list:
        """The results of a read at all applied indexes from `first` on."""
        return [execute(state["store"], request["body"]) for state in self.states[first:self.commit + 1]]


class ReadIndexModel(ReadModel):
    """A round is one call of `send_heartbeats`."""

    def __init__(self) -> None:
        super().__init__()
        self.rounds: list[dict] = []

    def usual_moves(self) -> list[Callable]:
        reads = [self.send_read] * 45 + [self.wait] * 10 if self.role == "leader" else []
        return super().usual_moves() + reads + [self.confirm] * (70 if self.open_rounds() else 0)

    def recover(self) -> None:
        super().recover()
        self.rounds = []

    def open_rounds(self) -> list[dict]:
        return [it for it in self.rounds if it["asked"] and now() < it["at"] + ROUND_MS - 2]

    def confirmed_rounds(self) -> list[dict]:
        return [it for it in self.rounds if self.is_majority(it["confirmed"])]

    async def send_read(self) -> None:
        request = await self.open_request(read(random.choice(["tea", "tea", "milk"])))
        request.update({"index": self.commit, "is_early": term_at(self.log, self.commit) != self.term})

    async def confirm(self) -> None:
        asking = random.choice(self.open_rounds())
        peer = random.choice(list(asking["asked"]))
        term = random.choice([asking["term"]] * 5 + [self.term, asking["term"] + 1])
        body = {"type": RESPONSE, "term": term, "success": False, "conflict_index": 1, "in_reply_to": asking["asked"][peer]}
        await self.tell(peer, body, f"the term {term} in response to its heartbeat of {asking['at']:,.0f} ms")
        del asking["asked"][peer]
        asking["confirmed" if term == asking["term"] else "refused"].add(peer)
        if self.found["current_term"] == term:
            self.observe_term(term)  # The given code doesn't adopt this term, but a program may.

    def judge_request(self, peer: str, request: dict) -> None:
        if "msg_id" in request:
            if peer == self.peers[0]:
                at = next(msg["at"] for msg in self.sent if msg["body"] == request)
                self.rounds.append({"at": at, "term": self.term, "asked": {}, "confirmed": {NODE}, "refused": set()})
            self.rounds[-1]["asked"][peer] = request["msg_id"]

    def outcomes(self, request: dict, age_ms: float) -> list:
        later = [it for it in self.rounds if it["at"] >= request["at"] and it["term"] == request["term"]]
        is_proven = any(self.is_majority(it["confirmed"]) for it in later)
        values = self.values(request, request["index"]) if is_proven else []
        if request["is_early"]:
            request["note"] = "The leader hadn't committed an entry of its term when this read arrived."
            return [None, error(11)] + (self.values(request, self.commit) if term_at(self.log, self.commit) >= request["term"] else [])
        request["note"] = f"The heartbeats since this read were confirmed by {[sorted(it['confirmed']) for it in later]}."
        # A node that knows of a higher term may give up.
        if self.term != request["term"] or any(it["refused"] for it in later):
            return values + [error(11)] + ([None] if age_ms <= 2 * ROUND_MS else [])
        if not later:
            return [None] if age_ms <= ROUND_MS else [error(11)]
        if self.is_majority(later[0]["confirmed"]):
            return values
        return values + until_timeout(None, request["at"] + age_ms - later[0]["at"], ROUND_MS, 11)


class LeaseReadModel(ReadIndexModel):
    transfer_term = 0

    def usual_moves(self) -> list[Callable]:
        leading = [self.transfer] * 3 + [self.read_near_end] * 25 + [self.force_election] * 3
        return super().usual_moves() + (leading if self.role == "leader" else [])

    def vote_request(self) -> dict:
        return {**super().vote_request(), "transfer": True}

    async def transfer(self) -> None:
        target = random.choice(self.peers)
        await self.ask({"type": "transfer", "target": target})
        self.transfer_term = self.term
        self.expect_response(target, "timeout_now")

    async def read_near_end(self) -> None:
        began = max([it["at"] for it in self.confirmed_rounds()], default=-math.inf)
        await self.wait_until(max(now(), began + LEASE_MS - random.choice([0, 4])))
        await self.send_read()

    async def send_read(self) -> None:
        await super().send_read()
        request = self.open[-1]
        is_trusted = self.transfer_term != self.term and not request["is_early"]
        request["leases"] = [it for it in self.confirmed_rounds() if is_trusted and request["at"] < it["at"] + LEASE_MS]

    def outcomes(self, request: dict, age_ms: float) -> list:
        # A program may give up a lease in a new term or after a failed round, and may end it slightly early.
        failed = [it for it in self.rounds if it["refused"] or (not self.is_majority(it["confirmed"]) and it["at"] + ROUND_MS <= now())]
        for lease in request["leases"]:
            is_doubted = any(it["at"] + ROUND_MS >= lease["at"] for it in failed)
            if lease["term"] == request["term"] and not is_doubted and request["at"] + 4 <= lease["at"] + LEASE_MS:
                request["note"] = f"A majority had confirmed the heartbeats of {lease['at']:,.0f} ms, so it had a lease."
                return self.values(request, request["index"])
        is_covered = self.transfer_term != request["term"] and any(now() < it["at"] + LEASE_MS for it in self.confirmed_rounds())
        return super().outcomes(request, age_ms) + (self.values(request, request["index"]) if request["leases"] or is_covered else [])


class FollowerReadModel(ReadModel):
    """While the node leads, no peer confirms it, so its refreshes fail."""

    sizes = [3]

    def __init__(self) -> None:
        super().__init__("follower")
        self.refreshes: list[dict] = []  # Each gets an `index` with the leader's response.

    def usual_moves(self) -> list[Callable]:
        return super().usual_moves() + [self.send_read] * 20 + [self.send_index] * (15 if self.open_refreshes() else 0)

    def recover(self) -> None:
        super().recover()
        self.refreshes = []

    def open_refreshes(self) -> list[dict]:
        return [it for it in self.refreshes if "index" not in it and now() < it["at"] + READ_INDEX_MS - MARGIN_MS]

    def fresh_at(self) -> float:
        return max([it["at"] for it in self.refreshes if it.get("index") and it["index"] <= self.commit], default=-math.inf)

    async def send_read(self) -> None:
        age_ms = round(min(5000, now() - self.fresh_at()))
        limit = random.choice([0, 0, age_ms // 2, age_ms, age_ms + 1, 10_000])
        command = read(random.choice(["tea", "tea", "milk"]))
        request = await self.open_request({**command, "max_staleness": limit} if limit or one_in(2) else command)
        request.update({"limit": limit, "is_local": request["at"] - self.fresh_at() < limit, "leader": self.leader})

    async def send_index(self) -> None:
        refresh = random.choice(self.open_refreshes())
        index = None if one_in(4) else random.choice([refresh["committed"], len(self.committed)]) or None
        body = {"type": "read_index_ok", "index": index, "in_reply_to": refresh["body"]["msg_id"]}
        await self.tell(refresh["dest"], body, f"the read index {index} for its refresh of {refresh['at']:,.0f} ms")
        refresh["index"] = index

    def judge(self) -> None:
        self.refreshes += [{**msg, "committed": len(self.committed)} for msg in self.sent if msg["body"].get("type") == "read_index"]
        super().judge()

    def outcomes(self, request: dict, age_ms: float) -> list:
        fresh_at = self.fresh_at()
        request["note"] = f"The store was proven complete for {fresh_at:,.0f} ms." if fresh_at >= 0 else "No refresh had succeeded."
        is_fresh = fresh_at >= request["at"] or request["at"] - fresh_at < request["limit"]
        values = self.values(request, self.commit) if is_fresh else []
        own = next((it for it in self.refreshes if it["at"] == request["at"]), None)
        if request["is_local"]:
            return values
        if own is None:
            # The read may wait for the refresh of another one.
            return values + [None] + ([error(11)] if request["leader"] in (None, NODE) or age_ms > 0 else [])
        if "index" not in own:
            return values + until_timeout(None, age_ms, READ_INDEX_MS, 11)
        if own["index"] is None:
            return values + [error(11)]
        return values + ([None] if own["index"] > self.commit else [])
