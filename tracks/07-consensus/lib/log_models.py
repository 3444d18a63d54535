# Reference models of a Raft node that saves its log cheaply, of one that pipelines its requests, and of one whose members change.
from typing import Any, Callable

from lib.node_model import NODE, RunOver, one_in
from lib.raft import state
from lib.raft_log_model import MAX_ENTRIES, LogModel, shared_length, term_at
from sim import disks, random

MAX_INFLIGHT, MAX_LAG = 4, 10
# A record has about 65 bytes.
RECORD_BYTES_MAX = 130


class SavedLogModel(LogModel):
    async def send_request(self) -> None:
        log, before = list(self.log), disks.counters(NODE, "log")
        await super().send_request()
        count = len(self.log) - shared_length(log, self.log)
        cost = {name: value - before[name] for name, value in disks.counters(NODE, "log").items()}
        size = cost["bytes_read"] + cost["bytes_written"]
        if not self.has_restarted and (cost["syncs"] > 1 or size > count * RECORD_BYTES_MAX):
            problem = f"For {count} new entries, it read or wrote {size:,} bytes of `log`, with {cost['syncs']} syncs"
            self.fail(f"{problem} (expected: only their records, and one sync).")


class PipelineModel(LogModel):
    sizes = [3]

    def __init__(self) -> None:
        super().__init__("leader")
        self.backlog = random.choice([0, 5, 8, 12])

    def usual_moves(self) -> list[Callable]:
        return super().usual_moves() + [self.send_commands, self.send_response] * (30 if self.role == "leader" else 0)

    def situation(self) -> str:
        if self.role != "leader":
            return super().situation()
        return f"{super().situation()} It had to probe {sorted(self.probing)}, and its requests in flight ended at {self.inflight}."

    def become_leader(self) -> None:
        super().become_leader()
        self.probing, self.inflight = set(self.peers), {peer: [] for peer in self.peers}

    async def send_commands(self) -> None:
        await super().send_commands()
        for peer in self.peers:
            self.send_entries(peer)

    def sent_ranges(self, peer: str) -> list[tuple]:
        requests = [body for body in self.bodies("append_entries", peer) if body["entries"]]
        return [(body["prev_log_index"] + 1, body["prev_log_index"] + len(body["entries"])) for body in requests]

    def send_entries(self, peer: str) -> None:
        ranges = []
        while peer not in self.probing and self.next_index[peer] <= len(self.log) and len(self.inflight[peer]) < MAX_INFLIGHT:
            last = min(len(self.log), self.next_index[peer] + MAX_ENTRIES - 1)
            ranges.append((self.next_index[peer], last))
            self.inflight[peer].append(last)
            self.next_index[peer] = last + 1
        self.expect(f"the list of the ranges of entries that it sent to {peer}", self.sent_ranges(peer), ranges)

    def update_progress(self, peer: str, response: dict) -> None:
        if response["success"]:
            self.on_success(peer, response["match"])
        elif response["request_term"] == self.term and response["refused"] > self.match_index[peer]:
            if peer not in self.probing or response["refused"] == self.next_index[peer] - 1:
                self.probe(peer, max(response["conflict_index"] - 1, self.match_index[peer]))
        self.send_entries(peer)

    def on_success(self, peer: str, match: int) -> None:
        self.match_index[peer] = max(self.match_index[peer], match)
        self.inflight[peer] = [last for last in self.inflight[peer] if last > match]
        # A late success may end probing if an earlier one has confirmed the probed entry.
        covered = self.match_index[peer] if self.sent_ranges(peer) else match
        if covered >= self.next_index[peer] - 1:
            self.next_index[peer] = covered + 1
            self.probing.discard(peer)

    def probe(self, peer: str, index: int) -> None:
        self.next_index[peer], self.inflight[peer] = index + 1, []
        self.probing.add(peer)
        if index not in [body["prev_log_index"] for body in self.bodies("append_entries", peer)]:
            self.fail(f"It sent {peer} no heartbeat with prev_log_index {index} (expected: a probe at once).")

    def judge_request(self, peer: str, request: dict) -> None:
        """The given code builds the requests, and `send_entries` has judged their ranges."""


def last_change(log: list[dict]) -> int:
    return next((index for index in range(len(log), 0, -1) if isinstance(log[index - 1]["command"], dict)), 0)


def members(log: list[dict]) -> set[str]:
    index = last_change(log)
    return set(log[index - 1]["command"]["members"] if index else ["n1", "n2", "n3"])


class MembershipModel(LogModel):
    sizes = [4, 5, 6]

    def __init__(self) -> None:
        super().__init__(random.choice(["leader", "leader", "leader", "follower"]))

    def usual_moves(self) -> list[Callable]:
        return super().usual_moves() + [self.change_members] * (20 if self.role == "leader" else 0)

    def situation(self) -> str:
        return f"{super().situation()} Its log named the members {sorted(members(self.log))} from index {last_change(self.log)} on."

    def is_majority(self, names: set[str]) -> bool:
        voters = members(self.log)
        return 2 * len(names & voters) > len(voters)

    def apply(self, state: dict, command: Any) -> tuple[dict, Any]:
        return (state, None) if isinstance(command, dict) else super().apply(state, command)

    def choose_leader(self) -> tuple[str, int, list[dict]]:
        peer, term, log = super().choose_leader()
        names = members(log) ^ {random.choice(self.peers)}
        if term >= self.term and last_change(log) <= len(self.committed) and len(names) > 1 and one_in(2):
            log.append({"term": term, "command": {"members": sorted(names)}})
        return peer, term, log

    async def change_members(self) -> None:
        name, old = random.choice(self.peers * 3 + [NODE]), members(self.log)
        if len(old ^ {name}) < 2 or (name == NODE and name not in old):
            return await self.send_response()
        await self.ask({"type": "change_members", "remove" if name in old else "add": name})
        is_ready = name in old or len(self.log) - self.match_index[name] <= MAX_LAG
        is_allowed = is_ready and term_at(self.log, self.commit) == self.term and last_change(self.log) <= self.commit
        self.expect("the result of `may_change`", bool(self.bodies("change_members_ok", self.user.name)), is_allowed)
        if is_allowed:
            self.log.append({"term": self.term, "command": {"members": sorted(old ^ {name})}})

    def judge(self) -> None:
        self.expect("`members()`", state(NODE).get("members"), sorted(members(self.log)))
        if NODE not in members(self.log) and (self.found["role"] != "leader" or last_change(self.log) <= self.commit):
            raise RunOver()  # The given code decides what a removed node does.
        super().judge()
