# Reference models of a voter that crashes while it saves, and of PreVote, CheckQuorum and the leader lease.
import math
from typing import Callable

from lib.node_model import NODE, STEP_MS, one_in
from lib.raft import state
from lib.raft_model import TIMEOUT_MIN_MS, ElectionModel
from sim import disks, fault, now, random, trace

QUORUM_MS, CHECK_EVERY_MS = 300, 10
PROMISE_MS, LEASE_MS = 150, 130


def majority_time(times: dict[str, float]) -> float:
    """The latest time that enough of these peers have reached to form a majority with the leader."""
    return sorted(times.values(), reverse=True)[(len(times) - 1) // 2]


class SavedVoteModel(ElectionModel):
    moves_per_run = 30

    def usual_moves(self) -> list[Callable]:
        return super().usual_moves() + [self.crash_while_saving] * 10

    async def crash_while_saving(self) -> None:
        peer, request = random.choice(self.peers), {"type": "request_vote", "term": self.term + random.choice([1, 90])}
        disks.rules(sector=1, crash=random.choice(["torn", "torn", "lost", "kept"]))
        fault.crash(NODE, after="disk", nth=random.randint(1, 6))
        await self.call(peer, {**request, "candidate": peer}, "request_vote_response")
        for error in trace.errors():
            self.fail(f"It raised an exception: {error['message']}")
        if not self.has_restarted or self.bodies("request_vote_response", peer):
            return self.on_request_vote(peer, request)
        allowed = [(self.term, self.vote), (request["term"], None), (request["term"], peer)]
        self.term, self.vote = self.expect("(term, vote)", (self.found["current_term"], self.found["voted_for"]), *allowed)


class PreVoteModel(ElectionModel):
    def __init__(self) -> None:
        super().__init__()
        self.heard_at = 0
        self.rounds: list[int] = []  # the `next_term` of each

    def usual_moves(self) -> list[Callable]:
        answers = [self.send_pre_vote] * (25 if self.role == "pre-candidate" else 3 * bool(self.rounds))
        return super().usual_moves() + [self.ask_for_pre_vote, self.wait] * 7 + answers

    def on_timeout(self) -> None:
        self.role, self.leader = "pre-candidate", None
        self.voters, self.timer = {NODE}, "restarted"
        self.rounds.append(self.term + 1)
        for peer in self.peers:
            self.expect_response(peer, "pre_vote", next_term=self.term + 1)

    def accept_leader(self, peer: str, term: int) -> bool:
        if term >= self.term:
            self.heard_at = self.arrived_at
        return super().accept_leader(peer, term)

    async def ask_for_pre_vote(self) -> None:
        peer, next_term = random.choice(self.peers), self.some_term() + random.randint(0, 1)
        # This request then arrives in the last millisecond of the leader's protection, or in the next one.
        border = max(self.heard_at, self.started_at) + TIMEOUT_MIN_MS - random.choice([1, 2])
        if one_in(4) and now() < border < self.due_at() - 2 * STEP_MS:
            await self.wait_until(border)
        await self.tell(peer, {"type": "pre_vote", "next_term": next_term})
        silence = self.arrived_at - max(self.heard_at, self.started_at)
        self.story += f" Its last heartbeat or start was {silence:,.0f} ms old."
        is_possible = next_term > self.term and self.role != "leader"
        is_open = is_possible and silence < TIMEOUT_MIN_MS and self.leader is None
        if not is_open:
            self.expect_response(peer, "pre_vote_response", granted=is_possible and silence >= TIMEOUT_MIN_MS)

    async def send_pre_vote(self) -> None:
        peer, next_term = random.choice(self.peers), random.choice(self.rounds[-3:] + self.rounds[-1:] * 3)
        await self.tell(peer, {"type": "pre_vote_response", "term": next_term - 1, "next_term": next_term, "granted": True})
        if self.role == "pre-candidate" and next_term == self.term + 1:
            self.voters.add(peer)
            self.story += f" In this round, {sorted(self.voters)} have agreed."
            if self.is_majority(self.voters):
                self.start_election()


class CheckQuorumModel(PreVoteModel):
    def usual_moves(self) -> list[Callable]:
        if self.role == "leader":
            return super().usual_moves() + [self.send_response] * 50 + [self.wait] * 15
        return super().usual_moves() + [self.send_vote if self.role == "candidate" else self.force_election] * 40

    def become_leader(self) -> None:
        super().become_leader()
        self.active_at: dict[str, float] = {peer: round(self.arrived_at) for peer in self.peers}

    def on_response(self, peer: str) -> None:
        self.active_at[peer] = round(self.arrived_at)

    def situation(self) -> str:
        peers = f" Its peers count as active from these times on: {self.active_at}." if self.role == "leader" else ""
        return super().situation() + peers

    def due_at(self) -> float:
        return majority_time(self.active_at) + QUORUM_MS if self.role == "leader" else self.deadline

    async def time_out(self) -> None:
        if self.role != "leader":
            return await super().time_out()
        self.arrived_at = self.due_at()
        next_check = self.arrived_at + (round(self.started_at) - self.arrived_at) % CHECK_EVERY_MS
        await self.look(next_check + 2 - now())
        self.story += f" It got no message until {now():,.0f} ms."
        self.role, self.leader, self.timer = "follower", None, "restarted"
        self.sent = []  # It may send heartbeats until its next check.


class LeaseModel(ElectionModel):
    heard_at = 0

    def promise_end(self) -> float:
        return max(self.heard_at, self.started_at) + PROMISE_MS

    def usual_moves(self) -> list[Callable]:
        if self.term == 0:
            return [self.send_request]  # A node that has never had a term can't have promised anything.
        return super().usual_moves() + ([self.send_response] * 25 if self.role == "leader" else []) + [self.near_end] * 6

    def situation(self) -> str:
        self.promised_until = self.promise_end()
        return f"{super().situation()} Its latest promise had to last until {self.promised_until:,.0f} ms."

    async def near_end(self) -> None:
        end = majority_time(self.confirmed) + LEASE_MS if self.role == "leader" else self.promise_end()
        await self.wait_until(max(now(), end - random.randint(0, 2)))

    def heartbeat(self, peer: str, term: int) -> dict:
        return {**super().heartbeat(peer, term), "sent_at": 0}

    def accept_leader(self, peer: str, term: int) -> bool:
        if term >= self.term:
            self.heard_at = self.arrived_at
        return super().accept_leader(peer, term)

    def start_election(self) -> None:
        self.timer = "restarted"
        if self.arrived_at >= self.promised_until:
            super().start_election()

    def on_request_vote(self, peer: str, request: dict) -> None:
        if self.arrived_at >= self.promised_until:
            super().on_request_vote(peer, request)
        else:
            self.expect("the number of its responses", len(self.bodies("request_vote_response", peer)), 0)

    def become_leader(self) -> None:
        super().become_leader()
        self.confirmed = dict.fromkeys(self.peers, -math.inf)
        self.stamps: list[int] = []  # `sent_at` of its heartbeats

    async def send_response(self) -> None:
        peer, sent_at = random.choice(self.peers), random.choice(self.stamps[-4:] if one_in(2) else self.stamps[-1:])
        await self.tell(peer, {"type": "append_entries_response", "term": self.term, "success": True, "sent_at": sent_at})
        self.confirmed[peer] = max(self.confirmed[peer], round(self.started_at + sent_at))

    def judge(self) -> None:
        super().judge()
        if self.role == "leader":
            self.stamps += [body["sent_at"] for body in self.bodies("append_entries", self.peers[0])]
            known = {peer: at for peer, at in self.confirmed.items() if at >= 0}
            self.story += f" By {now():,.0f} ms, its peers had confirmed the heartbeats of these times: {known}."
        holds = self.role == "leader" and now() < majority_time(self.confirmed) + LEASE_MS
        self.expect("`holds_lease()`", state(NODE).get("lease"), holds)
