# A reference model of Raft's elections. Learners can run their functions from earlier tasks, so it accepts all choices of all lessons.
import math
from typing import Callable

from lib.node_model import NODE, STEP_MS, NodeModel, one_in
from sim import clock, fault, now, random

TIMEOUT_MIN_MS, TIMEOUT_MAX_MS = 150, 300
# Even in a range of 50 ms, a new timeout ends before the old one about ten times as often as together with it.
REPEATS_MAX = 9


class ElectionModel(NodeModel):
    def __init__(self) -> None:
        super().__init__()
        self.term, self.role = 0, "follower"
        self.vote: str | None = None
        self.leader: str | None = None
        self.voters: set[str] = set()
        self.leaders: dict[int, str] = {}  # by term
        self.campaigns: list[int] = []  # the terms in which the node has asked for votes
        self.heartbeats: dict[str, list] = {}  # by peer: the times since the node's last election
        self.started_at, self.won_at, self.deadline, self.has_restarted = 0, 0, 0, False
        self.repeats: float = 0
        self.timer = "restarted"  # or "kept", or "either": what this move must do to the election timer

    def variables(self) -> dict:
        return {"current_term": self.term, "role": self.role, "voted_for": self.vote, "leader_id": self.leader}

    def situation(self) -> str:
        return f"{NODE} was a {self.role} in term {self.term} among {len(self.cluster.nodes)} nodes, with the vote {self.vote}."

    def moves(self) -> list[Callable]:
        if not self.deadline:
            return [self.wait]
        if self.due_at() <= now() + 2 * STEP_MS:
            return [self.time_out]
        return self.usual_moves()

    def usual_moves(self) -> list[Callable]:
        moves = [self.send_request, self.ask_for_vote, self.send_vote, self.wait] * 3 + [self.force_election, self.send_late] * 2 + [self.restart]
        if self.role == "leader":
            return moves + [self.send_response, self.wait] * 8 + [self.send_late] * (4 if now() < self.deadline else 0)
        return moves + ([self.send_vote] * 20 + [self.wait, self.send_request] * 4 if self.role == "candidate" else [])

    # Time and crashes

    def due_at(self) -> float:
        """When the node must next change its role by itself."""
        return math.inf if self.role == "leader" else self.deadline

    async def wait(self) -> None:
        if one_in(8):
            clock.jump(NODE, random.choice([-5000, 5000]))
        await self.wait_until(now() + random.choice([20, 60, 140, 300]) - random.randrange(20))

    async def wait_until(self, end: float) -> None:
        await self.look(max(0, math.floor(min(end, self.due_at() - 1) - now())))
        self.story += f" It got no message until {now():,.0f} ms."

    async def send_late(self) -> None:
        """Sends a message shortly before the deadline. Earlier, a timeout that wasn't restarted can look like a new one."""
        await self.wait_until(max(now(), min(self.deadline, self.due_at()) - 3 * STEP_MS))
        await random.choice([self.send_request, self.ask_for_vote, self.send_higher_term])()

    async def time_out(self) -> None:
        self.arrived_at = self.deadline
        self.story += f" Its election timeout ended at {self.deadline:,.0f} ms."
        await self.look(max(0, math.ceil(self.deadline - now())) + STEP_MS)
        self.on_timeout()

    def on_timeout(self) -> None:
        self.start_election()

    async def restart(self) -> None:
        fault.kill(NODE)
        await self.look(1)
        await self.restart_if_down()

    async def restart_if_down(self) -> None:
        if not self.found:
            fault.restart(NODE)
            self.started_at, self.has_restarted = now(), True
            self.story += f" It crashed, and restarted at {now():,.0f} ms."
            await self.look(1)

    def recover(self) -> None:
        self.role, self.leader = "follower", None
        self.timer, self.arrived_at = "restarted", self.started_at

    async def call(self, peer: str, body: dict, response: str, summary: str = "") -> None:
        """Sends a request. Sometimes the node crashes right after its response."""
        if one_in(12):
            fault.crash(NODE, after="send", type=response)
        try:
            await self.tell(peer, body, summary)
        finally:
            fault.cancel(NODE)
        await self.restart_if_down()

    # Terms and votes

    def some_term(self) -> int:
        return max(1, self.term + random.choice([-2, -1, 0, 0, 0, 1, 1, 3]))

    def observe_term(self, term: int) -> None:
        if term > self.term:
            self.timer = "restarted" if self.role == "leader" else "either"
            self.term, self.vote = term, None
            self.role, self.leader = "follower", None

    async def force_election(self) -> None:
        await self.ask({"type": "timeout_now", "term": self.term})
        self.start_election()

    def start_election(self) -> None:
        self.observe_term(self.term + 1)
        self.role, self.timer = "candidate", "restarted"
        self.vote, self.voters = NODE, {NODE}
        self.campaigns.append(self.term)

    def vote_request(self) -> dict:
        return {"type": "request_vote", "term": self.some_term()}

    async def ask_for_vote(self) -> None:
        peer, request = random.choice(self.peers), self.vote_request()
        await self.call(peer, {**request, "candidate": peer}, "request_vote_response")
        self.on_request_vote(peer, request)

    def on_request_vote(self, peer: str, request: dict) -> None:
        self.observe_term(request["term"])
        granted = request["term"] == self.term and self.vote in (None, peer) and self.is_up_to_date(request)
        if granted:
            self.vote, self.timer = peer, "restarted"
        self.expect_response(peer, "request_vote_response", granted=granted, term=self.term)

    def is_up_to_date(self, request: dict) -> bool:
        return True

    def deserves_votes(self) -> bool:
        return True

    async def send_vote(self) -> None:
        peer = random.choice(self.peers)
        term = self.some_term() if one_in(5) else random.choice(self.campaigns[-2:] + [self.term] * 3)
        granted = term in self.campaigns and self.deserves_votes() and not one_in(8)
        await self.tell(peer, {"type": "request_vote_response", "term": term, "granted": granted})
        self.observe_term(term)
        if granted and term == self.term and self.role == "candidate":
            self.voters.add(peer)
            self.timer = "either"
            self.story += f" Its voters in this term are {sorted(self.voters)}."
            if self.is_majority(self.voters):
                self.become_leader()

    async def send_higher_term(self) -> None:
        """Unlike a request, a refusal gives the node no other reason to restart its timer."""
        await self.tell(random.choice(self.peers), {"type": "request_vote_response", "term": self.term + 1, "granted": False})
        self.observe_term(self.term + 1)

    def become_leader(self) -> None:
        self.role = self.expect("`role`", self.found.get("role"), "leader")
        self.leader = self.leaders[self.term] = NODE
        self.won_at, self.heartbeats = self.arrived_at, {peer: [] for peer in self.peers}

    # Heartbeats

    def other_leader(self, term: int) -> tuple[str, int]:
        """The leader of this term, or of a new one if the node itself has led it."""
        if self.leaders.get(term) == NODE:
            term = self.term + 1
        return self.leaders.setdefault(term, random.choice(self.peers)), term

    def heartbeat(self, peer: str, term: int) -> dict:
        return {"type": "append_entries", "term": term, "leader": peer}

    async def send_request(self) -> None:
        peer, term = self.other_leader(self.some_term())
        await self.call(peer, self.heartbeat(peer, term), "append_entries_response")
        self.expect_response(peer, "append_entries_response", success=self.accept_leader(peer, term))

    def accept_leader(self, peer: str, term: int) -> bool:
        self.observe_term(term)
        if term == self.term:
            self.role, self.leader, self.timer = "follower", peer, "restarted"
        return term == self.term

    async def send_response(self) -> None:
        peer, term = random.choice(self.peers), self.term - one_in(4)
        await self.tell(peer, {"type": "append_entries_response", "term": term, "success": True})
        if term == self.term:
            self.on_response(peer)

    def on_response(self, peer: str) -> None:
        """Plain Raft looks only at the term."""

    # Rules for every move

    def judge(self) -> None:
        if self.has_restarted:
            self.recover()
        super().judge()
        self.judge_timer()
        self.judge_messages()
        self.timer, self.has_restarted = "kept", False

    def judge_timer(self) -> None:
        before, self.deadline = self.deadline, self.started_at + self.found["deadline"]
        # A node counts whole milliseconds.
        is_new = self.arrived_at + TIMEOUT_MIN_MS - 1 <= self.deadline <= now() + TIMEOUT_MAX_MS
        if self.role != "leader" and self.timer == "restarted" and not is_new:
            self.fail(f"Then its election timeout ended at {self.deadline:,.0f} ms (expected: a new one of 150 to 300 ms).")
        if self.role != "leader" and self.timer == "kept" and self.deadline != before:
            self.fail(f"It moved the end of its election timeout from {before:,.0f} to {self.deadline:,.0f} ms (expected: no change).")
        if self.role != "leader" and self.timer == "restarted" and self.deadline <= before and not self.has_restarted:
            self.repeats = self.repeats + 1 if self.deadline == before else -math.inf
            if self.repeats == REPEATS_MAX:
                self.fail(f"Its timeout kept its end in {REPEATS_MAX} resets, and never got shorter (expected: each reset replaces it).")

    def judge_messages(self) -> None:
        for msg in self.sent:
            if msg["body"].get("type") == "append_entries":
                if self.role != "leader" and msg["at"] > self.arrived_at + 1:
                    self.fail(f"It sent {msg['dest']} a heartbeat as a {self.role} (expected: only as the leader).")
                self.heartbeats.get(msg["dest"], []).append(round(msg["at"] - self.won_at))
        if self.role == "leader":
            for peer, times in self.heartbeats.items():
                self.judge_period(peer, times)

    def judge_period(self, peer: str, times: list[int]) -> None:
        """The lesson suggests other periods. A timer that was already running can make the first gap shorter."""
        gaps = [later - earlier for earlier, later in zip(times[1:], times[2:])]
        is_regular = not gaps or max(gaps) - min(gaps) <= 2
        if not times or not is_regular or now() - self.won_at - times[-1] > max(gaps, default=TIMEOUT_MIN_MS) + STEP_MS:
            problem = f"It won at {self.won_at:,.0f} ms, and sent {peer} heartbeats {times} ms later"
            self.fail(f"{problem} (expected: one at once, and then at equal intervals).")
