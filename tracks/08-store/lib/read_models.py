# Reference models of reads that don't go through the log: ReadIndex, lease reads and follower reads.
import math
from typing import Callable

from lib.node_model import NODE, one_in
from lib.raft_log_model import RESPONSE, term_at
from lib.request_models import MARGIN_MS, RequestModel, until_timeout
from lib.store_models import execute
from lib.stores import error, read
from sim import fault, now, random

ROUND_MS, LEASE_MS, READ_INDEX_MS = 150, 130, 500
# A program that polls `last_applied` can be this late.
POLL_MS = 10


class ReadIndexModel(RequestModel):
    """A round is one call of `send_heartbeats`. The given code applies entries in the background, in some runs slowly."""

    def __init__(self, focus: str = "leader") -> None:
        super().__init__(focus)
        self.rounds: list[dict] = []
        self.applied, self.applied_at = 0, now()
        self.noticed = 0  # The program must have seen that this index is applied.
        self.asks_late = False
        self.is_slow = one_in(2)
        if self.is_slow:
            fault.slow(NODE, 1)

    def variables(self) -> dict:
        given = {"last_applied": self.applied, **self.states[self.applied]}
        return {**super().variables(), **given}

    def judge(self) -> None:
        self.snapshot_index = self.found["snapshot_index"]
        if self.found["last_applied"] != self.applied:
            self.applied, self.applied_at = self.found["last_applied"], now()
        if not self.is_slow or self.has_restarted or now() >= self.applied_at + POLL_MS:
            self.noticed = self.applied
        self.story += f" It had applied {self.applied} entries by then."
        super().judge()

    def values(self, request: dict, first: int) -> list:
        """The results of a read at all applied indexes from `first` on."""
        return [execute(state["store"], request["body"]) for state in self.states[first:self.applied + 1]]

    def once_applied(self, request: dict) -> list:
        """The outcomes of a read that needs no more messages. A program may wait for a later commit index than the read's."""
        return self.values(request, request["index"]) + ([None] if self.noticed < self.commit else [])

    def usual_moves(self) -> list[Callable]:
        moves = super().usual_moves() + [self.confirm] * (70 if self.open_rounds() else 0)
        if self.role != "leader":
            return moves
        is_applying = any(it.get("is_owed") for it in self.open)
        return moves + [self.send_read] * 45 + [self.wait] * 10 + [self.send_request, self.ask_for_vote] * (20 if is_applying else 0)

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
        request["is_behind"] = self.noticed < self.commit

    async def confirm(self) -> None:
        asking = random.choice(self.open_rounds())
        peer = random.choice(list(asking["asked"]))
        term = random.choice([asking["term"]] * 5 + [self.term, asking["term"] + 1])
        body = {"type": RESPONSE, "term": term, "success": False, "conflict_index": 1, "in_reply_to": asking["asked"][peer]}
        await self.tell(peer, body, f"the term {term} in response to its heartbeat of {asking['at']:,.0f} ms")
        del asking["asked"][peer]
        if max(term, self.term) > asking["term"] and not self.is_majority(asking["confirmed"]):
            asking["is_doubted"] = True
        asking["confirmed" if term == asking["term"] else "refused"].add(peer)
        if self.found["current_term"] == term:
            self.observe_term(term)  # The given code doesn't adopt this term, but a program may.

    def judge_request(self, peer: str, request: dict) -> None:
        if "msg_id" in request:
            if peer == self.peers[0]:
                at = next(msg["at"] for msg in self.sent if msg["body"] == request)
                self.rounds.append({"at": at, "term": self.term, "index": self.commit, "asked": {}, "confirmed": {NODE}, "refused": set()})
            self.rounds[-1]["asked"][peer] = request["msg_id"]

    def outcomes(self, request: dict, age_ms: float) -> list:
        later = [it for it in self.rounds if it["at"] >= request["at"] and it["term"] == request["term"]]
        is_proven = any(self.is_majority(it["confirmed"]) for it in later)
        values = self.values(request, request["index"]) if is_proven else []
        if request["is_early"]:
            request["note"] = "The leader hadn't committed an entry of its term when this read arrived."
            first = sum([entry["term"] < request["term"] for entry in self.log]) + 1
            return [None, error(11)] + self.values(request, first)
        request["note"] = f"The heartbeats since this read were confirmed by {[sorted(it['confirmed']) for it in later]}."
        if request.get("is_owed"):
            return self.once_applied(request)
        # A program may wait for the store before it asks. Its rounds can then belong to any of the waiting reads.
        if request["is_behind"] and (self.asks_late or not any(it["at"] == request["at"] for it in later)):
            self.asks_late = True
            return values + [None] + ([error(11)] if later or self.term != request["term"] else [])
        # A node that knows of a higher term may give up.
        if self.term != request["term"] or any(it["refused"] for it in later):
            return values + [error(11)] + ([None] if age_ms <= 2 * ROUND_MS or (is_proven and self.is_slow) else [])
        if not later:
            return [None] if age_ms <= ROUND_MS else [error(11)]
        if self.is_majority(later[0]["confirmed"]):
            request["is_owed"] = True  # From now on, only the store can delay the result.
            return self.once_applied(request)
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
        await self.wait_until(max(now(), began + LEASE_MS - random.choice([0, 1])))
        await self.send_read()

    async def send_read(self) -> None:
        await super().send_read()
        request = self.open[-1]
        is_trusted = self.transfer_term != self.term and not request["is_early"]
        request["leases"] = [it for it in self.confirmed_rounds() if is_trusted and request["at"] < it["at"] + LEASE_MS]

    def outcomes(self, request: dict, age_ms: float) -> list:
        # A program may give up a lease in a new term or after a failed round.
        failed = [it for it in self.rounds if it["refused"] or (not self.is_majority(it["confirmed"]) and it["at"] + ROUND_MS <= now())]
        for lease in request["leases"]:
            is_doubted = any(it["at"] + ROUND_MS >= lease["at"] for it in failed)
            # It may also test its lease only after it has waited for the store.
            has_ended = self.transfer_term == lease["term"] or self.term != lease["term"] or now() >= lease["at"] + LEASE_MS
            if lease["term"] == request["term"] and not is_doubted and not (request["is_behind"] and has_ended):
                request["note"] = f"A majority had confirmed the heartbeats of {lease['at']:,.0f} ms, so it had a lease."
                return self.once_applied(request)
        is_covered = self.transfer_term != request["term"] and any(request["at"] < it["at"] + LEASE_MS for it in self.confirmed_rounds())
        request["was_covered"] = request.get("was_covered") or is_covered or bool(request["leases"])
        has_index = request["was_covered"] and not request["is_early"]
        return super().outcomes(request, age_ms) + (self.values(request, request["index"]) if has_index else [])


class FollowerReadModel(ReadIndexModel):
    """A follower refreshes with a request to its leader, and a leader with a round."""

    sizes = [3]

    def __init__(self) -> None:
        super().__init__(random.choice(["follower", "follower", "follower", "leader"]))
        self.refreshes: list[dict] = []  # Each gets an `index` with the leader's response.

    def usual_moves(self) -> list[Callable]:
        return super().usual_moves() + [self.send_read] * 20 + [self.send_index] * (15 if self.open_refreshes() else 0)

    def recover(self) -> None:
        super().recover()
        self.refreshes = []

    def open_refreshes(self) -> list[dict]:
        return [it for it in self.refreshes if "index" not in it and now() < it["at"] + READ_INDEX_MS - MARGIN_MS]

    def proofs(self, applied: int) -> list[dict]:
        """The successful refreshes that need no entry after this index."""
        return [it for it in self.refreshes + self.confirmed_rounds() if it.get("index") and it["index"] <= applied]

    def fresh_at(self) -> float:
        # The `confirm_leadership` of an earlier task may have given up at a higher term.
        return max([it["at"] for it in self.proofs(self.noticed) if not it.get("is_doubted")], default=-math.inf)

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
        indexes = [it["index"] for it in self.proofs(self.applied) if it["at"] >= request["at"] or request["at"] - it["at"] < request["limit"]]
        values = self.values(request, min(indexes)) if indexes else []
        certain = [it for it in self.confirmed_rounds() if not it.get("is_doubted")]
        own = next((it for it in self.refreshes + certain if it["at"] == request["at"]), None)
        if request["is_local"]:
            return values
        if own is None:
            # The read may wait for the refresh of another one.
            return values + [None] + ([error(11)] if request["leader"] in (None, NODE) or age_ms > 0 else [])
        if "index" not in own:
            return values + until_timeout(None, age_ms, READ_INDEX_MS, 11)
        if own["index"] is None:
            return values + [error(11)]
        return values + ([None] if own["index"] > self.noticed else [])
